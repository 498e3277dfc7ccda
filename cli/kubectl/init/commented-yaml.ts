// Writes Kubernetes objects as YAML with comments between the fields of their spec, for `kubectl arpeggio init`.
import { plainLine } from '#core/base/plain-text.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { yamlText } from '../../manifest/yaml-text.ts';

const widestComment = 116;

/** Some fields of a spec, and the comments printed above them. */
export interface Passage {
  readonly comments?: readonly string[];
  readonly fields?: object;
  /** Fields that are printed commented out, for the user to enable. */
  readonly suggested?: object;
}

/**
 * Wraps sentences into YAML comment lines. They are sanitised, so that text from the image cannot break out of a
 * comment.
 */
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

/** Returns the fields as indented YAML, without the `spec:` line. */
function fieldsText(fields: object): string {
  const text = yamlText({ spec: fields });
  return Object.values(fields).some((value) => value !== undefined) ? text.slice(text.indexOf('\n') + 1) : '';
}
