// Reads Arpeggio's custom resources from a test cluster, and waits for their status conditions.
import type { ResourceKind } from '#core/resources/api-group.ts';
import type { Condition } from '#core/resources/condition.ts';
import { until, type KubeApi } from '../../../tools/cluster/kube-api.ts';

export type ObservedObject = {
  readonly metadata: { readonly uid: string; readonly generation: number; readonly resourceVersion: string };
  readonly spec: Record<string, unknown>;
  readonly status?: Record<string, unknown> & { readonly conditions?: readonly Condition[] };
};

export function objectPath(kind: ResourceKind, namespace: string, name: string): string {
  return `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/${kind.toLowerCase()}s/${name}`;
}

/** Reads the current version of an object. */
export async function readObject(
  api: KubeApi,
  kind: ResourceKind,
  namespace: string,
  name: string,
): Promise<ObservedObject> {
  return (await api.expect('GET', objectPath(kind, namespace, name))) as ObservedObject;
}

export type ExpectedCondition = {
  readonly kind: ResourceKind;
  readonly namespace: string;
  readonly name: string;
  /** Default: Ready. */
  readonly type?: string;
  readonly reason: string;
  readonly withinMs?: number;
};

/**
 * Waits until a condition has this reason and resolves to the condition. The error after a timeout shows the conditions
 * at that time.
 */
export async function untilCondition(api: KubeApi, wanted: ExpectedCondition): Promise<Condition> {
  const { kind, namespace, name, type = 'Ready', reason, withinMs = 90_000 } = wanted;
  let conditions: readonly Condition[] = [];
  let found: Condition | undefined;
  const what = `condition ${type} of ${kind} ${namespace}/${name} has the reason ${reason}`;
  try {
    await until(what, withinMs, async () => {
      const { status } = await readObject(api, kind, namespace, name);
      conditions = status?.conditions ?? [];
      found = conditions.find((condition) => condition.type === type && condition.reason === reason);
      return found !== undefined;
    });
  } catch (error) {
    throw new Error(`${String(error)}; conditions: ${JSON.stringify(conditions)}`, { cause: error });
  }
  return found!;
}
