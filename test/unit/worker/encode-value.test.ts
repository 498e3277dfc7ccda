import { describe, expect, test } from 'vitest';
import { EncodeError, encodeValue } from '#worker/tasks/values/encode-value.ts';
import { decodeValue } from '#worker/tasks/values/typed-value.ts';

const circle: { self?: unknown } = {};
circle.self = { back: circle };

class Point {
  readonly x = 1;
  readonly move = (): number => this.x;
}

const png = [137, 80, 78, 71];

describe('the return value of a task', () => {
  test.each<{ what: string; value: unknown; text: string }>([
    { what: 'bytes', value: Uint8Array.from(png), text: '{"__type__":"base64","__value__":"iVBORw=="}' },
    { what: 'a Buffer', value: Buffer.from(png), text: '{"__type__":"base64","__value__":"iVBORw=="}' },
    { what: 'bytes that are text', value: Buffer.from('é'), text: '{"__type__":"bytes","__value__":"é"}' },
    { what: 'an ArrayBuffer', value: Uint8Array.of(97).buffer, text: '{"__type__":"bytes","__value__":"a"}' },
    {
      what: 'a part of a buffer',
      value: new DataView(Uint8Array.of(97, 98).buffer, 1),
      text: '{"__type__":"bytes","__value__":"b"}',
    },
    { what: 'a typed array', value: Float32Array.of(0.5, 2), text: '[0.5,2]' },
    {
      what: 'a date',
      value: [{ at: new Date('2026-01-02T03:04:05.678Z') }],
      text: '[{"at":{"__type__":"datetime","__value__":"2026-01-02T03:04:05.678000+00:00"}}]',
    },
    {
      what: 'numbers that JSON lacks',
      value: [10 / 0, -10 / 0, { x: Number.NaN }],
      text: '[Infinity,-Infinity,{"x":NaN}]',
    },
    { what: 'text that looks like such numbers', value: ['1e999', Infinity], text: '["1e999",Infinity]' },
    { what: 'a long integer', value: { n: 2n ** 70n }, text: '{"n":1180591620717411303424}' },
    { what: 'a Map', value: new Map<unknown, unknown>([['a', new Map([[1, 2]])]]), text: '{"a":{"1":2}}' },
    { what: 'a Set', value: { seen: new Set(['a', 'b']) }, text: '{"seen":["a","b"]}' },
    { what: 'nothing', value: undefined, text: 'null' },
    { what: 'nothing in a list', value: [undefined, 1], text: '[null,1]' },
    { what: 'nothing in an object', value: { a: undefined, b: 1 }, text: '{"b":1}' },
    { what: 'the data of an object of a class', value: new Point(), text: '{"x":1}' },
    { what: 'an object with its own JSON encoding', value: new URL('http://a.b/'), text: '"http://a.b/"' },
    {
      what: 'an error, as Promise.allSettled has it',
      value: { status: 'rejected', reason: Object.assign(new TypeError('no'), { code: 'E1' }) },
      text: '{"status":"rejected","reason":{"name":"TypeError","message":"no","code":"E1"}}',
    },
    {
      what: 'an object with a key that means something to JavaScript',
      value: JSON.parse('{"__proto__":1}'),
      text: '{"__proto__":1}',
    },
  ])('is encoded as Celery-compatible JSON if it is $what', ({ value, text }) => {
    expect(encodeValue(value)).toBe(text);
  });

  test.each<{ what: string; value: unknown; why: string }>([
    { what: 'a function', value: () => 1, why: 'the value is a function' },
    { what: 'a function in a list', value: [() => 1], why: '"0" is a function' },
    {
      what: 'a promise that was not awaited',
      value: { image: Promise.resolve(1) },
      why: '"image" is a Promise, which would be serialized as an empty object; await it',
    },
    { what: 'a response', value: new Response('x'), why: 'the value is a Response' },
    { what: 'an iterator', value: { keys: new Map().keys() }, why: '"keys" is a Map Iterator' },
    { what: 'an invalid date', value: { at: new Date('soon') }, why: '"at" is an invalid date' },
    {
      what: 'a date that Python cannot read',
      value: new Date('+010000-01-01T00:00:00Z'),
      why: "a date outside the range of Python's datetime",
    },
    { what: 'a Map by objects', value: new Map([[{}, 1]]), why: 'keys are objects' },
    {
      what: 'a value that contains itself',
      value: circle,
      why: "the value has a circular reference: property 'back' closes the circle",
    },
    {
      what: 'a Map within itself',
      value: ((map) => map.set('a', map))(new Map<string, unknown>()),
      why: 'a circular reference',
    },
  ])('is rejected with an error that names the value if it is $what', ({ value, why }) => {
    expect(() => encodeValue(value)).toThrow(EncodeError);
    expect(() => encodeValue(value)).toThrow(why);
  });

  test('arrives unchanged at the next task', () => {
    const value = { image: Uint8Array.from(png), at: new Date(1_767_323_045_678), sizes: [Infinity, 0.5] };
    expect(decodeValue(encodeValue(value))).toEqual(value);
  });
});
