import { describe, expect, test } from 'vitest';
import { isFinalResult, explainUnreadableResult } from '#core/celery/results/result-meta.ts';

/** The first bytes, as Celery 5.4 and 5.7 wrote them. */
const pickle =
  '\x80\x04\x95X\x00\x00\x00\x00\x00\x00\x00}\x94(\x8c\x06status\x94\x8c\x07STATE\x94\x8c\x06result\x94K\x03';
const pickle2 =
  '\x80\x02}q\x00(X\x06\x00\x00\x00statusq\x01X\x07\x00\x00\x00STATEq\x02X\x06\x00\x00\x00resultq\x03K\x03';
const msgpack = '\x86\xa6status\xa7STATE\xa6result\x03\xa9traceback\xc0';
const yaml = 'children: []\ndate_done: null\nresult:\n  exc_message:\n  - SUCCESS is not\nstatus: STATE\ntask_id: t\n';
const compressed = '\0celery-compressed\0application/x-bz2';

describe('a Celery result in a format that Arpeggio cannot read', () => {
  test.each([
    { how: 'pickle', text: pickle, says: "written as pickle: set result_serializer='json'" },
    { how: 'pickle of protocol 2', text: pickle2, says: "written as pickle: set result_serializer='json'" },
    { how: 'msgpack', text: msgpack, says: "written as msgpack: set result_serializer='json'" },
    { how: 'YAML', text: yaml, says: "written as YAML: set result_serializer='json'" },
    {
      how: 'bzip2',
      text: compressed,
      says: 'compressed as application/x-bz2, and cannot be decompressed: set result_compr',
    },
    { how: 'a signed text', text: 'eyJzdGF0dXMi', says: "not JSON: set result_serializer='json'" },
    {
      how: 'another object',
      text: '{"result": 1}',
      says: 'not a Celery result: it is invalid JSON, or has no',
    },
  ])('gives an error that names the format: $how', ({ text, says }) =>
    expect(explainUnreadableResult(text)).toContain(says),
  );

  test.each([pickle, pickle2, msgpack, yaml])('still shows whether its task has ended: %j', (text) => {
    const states = ['SUCCESS', 'FAILURE', 'REVOKED', 'STARTED', 'PROGRESS'];
    const ended = states.filter((state) => isFinalResult(text.replace('STATE', state)));
    expect(ended).toEqual(['SUCCESS', 'FAILURE', 'REVOKED']);
  });

  test('is assumed to mean that the task has ended if even its state cannot be read', () =>
    expect(isFinalResult(compressed)).toBe(true));
});
