import type { SmallRecord } from '#io/objectless/small-run-store.ts';

/** The texts of a record. They are JSON or base64, so none has a control character. */
export type RecordTexts = Pick<SmallRecord, 'head' | 'spec' | 'apart' | 'state'>;

/** What nearly every record has. Each phrase becomes one control character. The packed form stays in this process. */
const phrases = [
  '{"apiVersion":"arpeggio.dev/v1alpha1","kind":"Workflow","metadata":{"name":"canvas-',
  '","annotations":{"arpeggio.dev/celery-task-id":"',
  '","arpeggio.dev/celery-task-queue":"',
  '","arpeggio.dev/celery-ignore-result":"true',
  '","arpeggio.dev/celery-result-expires":"',
  '","resourceVersion":"1","generation":1,"creationTimestamp":"',
  '"},"objectless":{"connection":"',
  '","notes":[],"bytes":',
  ',"isWanted":false,',
  '{"ttlAfterFinished":"',
  '"workflowAfterMs":',
  '","namespace":"',
  '"immutable":true',
  '"},"uid":"',
  '{"task":"',
  '"queue":"',
  '"args":[',
  '0000000000000000',
  ',"slots":"',
  '"queues":[[',
  ',"waits":{"tasks":[["',
];
const [idMark, uidMark, divider] = ['\x1d', '\x1e', '\x1f'];
const marks = new Map(phrases.map((phrase, at) => [phrase, String.fromCodePoint(at)]));
const anyPhrase = new RegExp(phrases.map((phrase) => phrase.replaceAll(/[{}[\].]/g, '\\$&')).join('|'), 'g');
const anyMark = new RegExp(`[${[...marks.values()].join('')}]`, 'g');

/** The last field of a spec. As bytes it takes a quarter less. */
const canvasKey = ',"celeryCanvas":"';
const prefixOfName = 'canvas-'.length;

/**
 * Packs a record into a third of its size, as a text with one character for each byte. zlib gains no more, and takes ten times
 * as long, which a new leader would spend on each run.
 */
export function packTexts({ name, uid, head, spec, apart, state }: SmallRecord): string {
  const at = spec.lastIndexOf(canvasKey);
  const base64 = spec.slice(at + canvasKey.length, -2);
  const canvas = Buffer.from(base64, 'base64');
  const isPlain = at !== -1 && canvas.length > 0 && spec.endsWith('"}') && canvas.toString('base64') === base64;
  const marked = head.replaceAll(name.slice(prefixOfName), idMark).replace(uid, uidMark);
  const texts = [marked, isPlain ? spec.slice(0, at) : spec, apart, state, ''].join(divider);
  const short = Buffer.from(texts.replaceAll(anyPhrase, (phrase) => marks.get(phrase) ?? phrase));
  return (isPlain ? Buffer.concat([short, canvas]) : short).toString('latin1');
}

export function unpackTexts({ name, uid }: Pick<SmallRecord, 'name' | 'uid'>, packed: string): RecordTexts {
  const parts = packed.split(divider, 4);
  const canvas = packed.slice(parts.reduce((length, part) => length + part.length + 1, 0));
  const [head = '', spec = '', apart = '', state = ''] = parts.map((part) =>
    Buffer.from(part, 'latin1')
      .toString()
      .replaceAll(anyMark, (mark) => phrases[mark.codePointAt(0) ?? 0] ?? mark),
  );
  return {
    head: head.replaceAll(idMark, () => name.slice(prefixOfName)).replace(uidMark, () => uid),
    spec: canvas === '' ? spec : `${spec}${canvasKey}${Buffer.from(canvas, 'latin1').toString('base64')}"}`,
    apart,
    state,
  };
}
