import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { SmallRecord } from '#io/objectless/small-run-store.ts';

/** The texts of a record that never change. None has a line break. */
export type FixedTexts = Pick<SmallRecord, 'head' | 'spec' | 'apart'>;

/** What nearly every record has. The packed form stays in this process, so this may change. */
const dictionary = Buffer.from(
  '{"apiVersion":"arpeggio.dev/v1alpha1","kind":"Workflow","metadata":{"name":"canvas-","namespace":"default",' +
    '"annotations":{"arpeggio.dev/celery-task-id":"","arpeggio.dev/celery-task-queue":"workflows",' +
    '"arpeggio.dev/celery-ignore-result":"true","arpeggio.dev/celery-result-expires":"86400 86400"},"uid":"",' +
    '"resourceVersion":"1","generation":1,"creationTimestamp":"20"},"spec":{"ttlAfterFinished":"24h"},' +
    '"objectless":{"connection":"arpeggio","notes":[],"bytes":,"isWanted":false,"isOwed":true,"workflowAfterMs":10000}}\n' +
    '{"ttlAfterFinished":"24h","chain":[{"task":"","args":[],"kwargs":{},"immutable":true,"queue":"default"}],"celeryCanvas":"',
);
const settings = { dictionary, windowBits: 12, memLevel: 3, chunkSize: 2_048 } as const;

/** A text with one character for each byte, which takes less memory than a Buffer. */
export function packTexts({ head, spec, apart }: FixedTexts): string {
  return deflateRawSync(`${head}\n${spec}\n${apart}`, settings).toString('latin1');
}

export function unpackTexts(packed: string): FixedTexts {
  const text = inflateRawSync(Buffer.from(packed, 'latin1'), settings).toString();
  const [head = '', spec = '', apart = ''] = text.split('\n');
  return { head, spec, apart };
}
