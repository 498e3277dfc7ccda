import { plainLine } from '#core/base/plain-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { yamlText } from '../../manifest/yaml-text.ts';

const widestComment = 116;

/** Fields of a spec, and the sentences that stand above them. */
export interface Passage {
  readonly comments?: readonly string[];
  readonly fields?: object;
  /** Fields that are printed as comments, for a person to turn on. */
  readonly suggested?: object;
}

/** Sentences as lines of comment. Text from the image cannot end a comment. */
export function commentText(sentences: readonly string[], indent = ''): string {
  const line = new RegExp(`\\S.{0,${widestComment}}(?=\\s|$)|\\S+`, 'g');
  return sentences
    .flatMap((each) => plainLine(each).match(line) ?? [])
    .map((text) => `${indent}# ${text}\n`)
    .join('');
}

export function objectText(kind: string, name: string, passages: readonly Passage[]): string {
  const body = passages.map(
    ({ comments = [], fields = {}, suggested = {} }) =>
      commentText(comments, '  ') + fieldsText(fields) + fieldsText(suggested).replaceAll(/^ {2}/gm, '  # '),
  );
  const isEmpty = passages.every(({ fields = {} }) => fieldsText(fields) === '');
  return `${yamlText({ apiVersion, kind, metadata: { name } })}spec:${isEmpty ? ' {}' : ''}\n${body.join('')}`;
}

/** Without the line `spec:`. */
function fieldsText(fields: object): string {
  const text = yamlText({ spec: fields });
  return Object.values(fields).some((value) => value !== undefined) ? text.slice(text.indexOf('\n') + 1) : '';
}
