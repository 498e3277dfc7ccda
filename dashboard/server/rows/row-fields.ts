// Helpers for converting Kubernetes objects to the rows of the dashboard's lists: the common metadata fields, short
// messages and conditions.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import type { ObservedQueue } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';

/** The fields that every row has. */
export interface RowMetadata {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  readonly createdAt: string;
}

export function rowMetadataOf({ metadata }: KubeObject): RowMetadata {
  const { uid = '', namespace = '', name, creationTimestamp: createdAt = '' } = metadata;
  return { uid, namespace, name, createdAt };
}

export function identityOf({ name, namespace, deletionTimestamp }: ObjectMetadata): ObservedQueue['metadata'] {
  return { name, namespace, ...defined({ deletionTimestamp }) };
}

const maxCharacters = 400;

/** Reduces a text to one line that is short enough for a row. Undefined if it is empty. */
export function rowSentenceOf(text: string | undefined): string | undefined {
  return text === undefined || text === '' ? undefined : truncateText(plainLine(text), maxCharacters);
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string | undefined;
}

/** Whether the condition of this type is `True`. An absent condition counts as false. */
export function isConditionTrue(conditions: readonly Condition[] | undefined, type: string): boolean {
  return conditions?.some((each) => each.type === type && each.status === 'True') === true;
}

/** The message of the first condition that is `False`. `types` restricts which conditions count. */
export function falseConditionMessage(
  conditions: readonly Condition[] | undefined,
  types?: readonly string[],
): string | undefined {
  const isIncluded = ({ type }: Condition): boolean => types?.includes(type) ?? true;
  return conditions?.find((each) => isIncluded(each) && each.status === 'False')?.message;
}
