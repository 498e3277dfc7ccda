import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeJsonBase64 } from '#core/celery/base64.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { emptyEmbedText } from '#core/celery/embed.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';

interface Envelope {
  body: string;
  headers: Record<string, unknown>;
  properties: Record<string, unknown>;
  'content-type': string;
}

const draft: TaskMessageDraft = {
  id: 'i1',
  task: 'demo.add',
  argsText: '[1.0, 12345678901234567890, 1e3]' as JsonText,
  kwargsText: '{"name": "größe \u{1f600}", "nan": NaN}' as JsonText,
  queue: 'celery',
  deliveryTag: 't1',
};

function decoded(raw: string) {
  const result = decodeTaskMessage(raw);
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

function changed(change: (envelope: Partial<Envelope>) => unknown): string {
  const envelope = JSON.parse(encodeTaskMessage({ ...draft, kwargsText: '{}' as JsonText })) as Partial<Envelope>;
  change(envelope);
  return JSON.stringify(envelope);
}

describe('a Celery task message that Arpeggio encodes', () => {
  test('keeps numbers in its arguments exactly as written', () =>
    expect(decoded(encodeTaskMessage(draft)).argsText).toBe(draft.argsText));

  test('keeps numbers in its stamps exactly as written', () => {
    const stamps = '{"order":[1234567890123456789,1.0]}' as JsonText;
    expect(decoded(encodeTaskMessage({ ...draft, stamps })).stamps).toBe(stamps);
  });

  test('keeps non-ASCII characters in its arguments', () => {
    const { kwargsText } = decoded(encodeTaskMessage(draft));
    expect(JSON.parse(kwargsText.replace('NaN', '0'))).toEqual({ name: 'größe \u{1f600}', nan: 0 });
  });

  test('keeps numbers in custom headers exactly as written', () => {
    const raw = encodeTaskMessage({ ...draft, headers: new Map([['x', '{"ratio": 1.0}' as JsonText]]) });
    expect(decoded(raw).headers.get('x')).toBe('{"ratio": 1.0}');
  });

  test('does not reveal its arguments in the headers that workers log', () => {
    const { headers } = JSON.parse(encodeTaskMessage(draft)) as { headers: Record<string, unknown> };
    expect([headers['argsrepr'], headers['kwargsrepr']]).toEqual(['(...)', '{...}']);
  });
});

describe('a Celery task message from another producer', () => {
  test.each([
    {
      why: 'a body without base64',
      raw: changed((m) => {
        m.body = '[[1], {}, {}]';
        delete m.properties!['body_encoding'];
      }),
    },
    { why: 'no embed at all', raw: changed((m) => (m.body = encodeJsonBase64('[[1], {}, null]'))) },
    { why: 'only task and id as headers', raw: changed((m) => (m.headers = { task: 't', id: 'i' })) },
    { why: 'no properties but the encoding', raw: changed((m) => (m.properties = { body_encoding: 'base64' })) },
    { why: 'an eta with Z and fractions', raw: changed((m) => (m.headers!['eta'] = '2026-01-02T03:04:05.678Z')) },
  ])('is decoded even in an unusual but valid form: $why', ({ raw }) => expect(decodeTaskMessage(raw).ok).toBe(true));

  test.each([
    { why: 'no JSON', raw: 'hello', code: 'NotJson' },
    { why: 'an array', raw: '[]', code: 'NotJson' },
    { why: 'no content type', raw: changed((m) => delete m['content-type']), code: 'UnsupportedContentType' },
    {
      why: 'pickle',
      raw: changed((m) => (m['content-type'] = 'application/x-python-serialize')),
      code: 'UnsupportedContentType',
    },
    { why: 'no headers', raw: changed((m) => delete m.headers), code: 'MissingHeader' },
    { why: 'no id', raw: changed((m) => delete m.headers!['id']), code: 'MissingHeader' },
    { why: 'no task', raw: changed((m) => delete m.headers!['task']), code: 'MissingHeader' },
    { why: 'an invalid eta', raw: changed((m) => (m.headers!['eta'] = 'garbage')), code: 'MalformedHeader' },
    { why: 'a body that is no base64', raw: changed((m) => (m.body = '%%%')), code: 'MalformedBody' },
    {
      why: 'a body that is no JSON',
      raw: changed((m) => (m.body = encodeJsonBase64('[[1], {}, {]'))),
      code: 'MalformedBody',
    },
    ...['[[1x], {}', '[[1], 2', '[{}, {}', '[[], {}, "', '[[], [{}'].map((start) => ({
      why: `${start} before the usual embed`,
      raw: changed((m) => (m.body = encodeJsonBase64(`${start},${emptyEmbedText}]`))),
      code: 'MalformedBody',
    })),
    {
      why: 'a body without kwargs',
      raw: changed((m) => (m.body = encodeJsonBase64('[[1]]'))),
      code: 'MalformedBody',
    },
    {
      why: 'args that are no array',
      raw: changed((m) => (m.body = encodeJsonBase64('[{}, {}, {}]'))),
      code: 'MalformedBody',
    },
    {
      why: 'callbacks that are no list',
      raw: changed((m) => (m.body = encodeJsonBase64('[[], {}, {"callbacks": 1}]'))),
      code: 'MalformedBody',
    },
    {
      why: 'a compressed body',
      raw: changed((m) => (m.headers!['compression'] = 'application/x-gzip')),
      code: 'UnsupportedCompression',
    },
  ])('is rejected with an error code if it is malformed or unsupported: $why', ({ raw, code }) => {
    expect(decodeTaskMessage(raw)).toMatchObject({ ok: false, error: { code } });
  });
});

test.for(['{"a":["b",true]}', '{"a":[1.0]}', '{"b":"x","1":"y"}', '{"a":{"b":{"c":1.50}}}'])(
  'a custom header of a task message keeps its number spelling and key order through encoding and decoding: %s',
  (text) => {
    const draft = { id: 'a', task: 'add', queue: 'q', deliveryTag: 't', argsText: '[]', kwargsText: '{}' };
    const raw = encodeTaskMessage({ ...draft, headers: new Map([['own', text]]) } as never);
    const decoded = decodeTaskMessage(raw);
    expect(decoded.ok && decoded.value.headers.get('own')).toBe(text);
  },
);

test.for([
  { argsText: '[1]', chain: ['{"task":"a"}', '{"task":"b"}'] },
  { argsText: '[1,{"callbacks":null,"errbacks":null,"chain":[2],"chord":null}]', chain: ['{"task":"a"}'] },
])(
  "a task message's embedded chain is decoded correctly even if the task's arguments look like an embedded chain: $argsText",
  ({ argsText, chain }) => {
    const embed = { callbacks: [], errbacks: [], chain, chord: undefined };
    const draft = { id: 'a', task: 'add', queue: 'q', deliveryTag: 't', argsText, kwargsText: '{}', embed };
    expect(decoded(encodeTaskMessage(draft as never))).toMatchObject({ argsText, kwargsText: '{}', embed });
  },
);
