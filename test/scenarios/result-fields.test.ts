import { describe, expect, test } from 'vitest';
import { runWorkflow } from '#cli/testing/testing-api.ts';

const of = (name: string) => ({ $result: name });
const data = { task: 'load', name: 'data' };
const told = (...args: unknown[]) => ({ task: 'tell', immutable: true, args });

const tasks = {
  load: () => ({ first: { rows: 'inner' }, rows: [1, 2, 3], 'the-source': { url: 'u', none: null } }),
  tell: (...args: unknown[]) => args,
  same: (value: unknown) => value,
  double: (value: number) => value * 2,
  doubleAll: (values: number[]) => values.map((value) => value * 2),
  boom: () => {
    throw new Error('boom');
  },
};

const ran = (...chain: object[]) => runWorkflow({ chain }, { tasks });

describe("a reference to a field of an earlier step's result, such as `data.rows`,", () => {
  test("is replaced by the field's value at any depth of a task's arguments", async () => {
    const run = await ran(data, told(of('data.rows'), { at: [of('data.the-source.url')] }, of('data.the-source.none')));
    expect(run.result).toEqual([[1, 2, 3], { at: ['u'] }, null]);
  });

  test("reads the current item's result when used inside a map", async () => {
    const each = { chain: [{ task: 'same', name: 'mine' }, told(of('mine.id'))] };
    const run = await ran({ map: { each, over: [{ id: 1 }, { other: 0, id: 22 }] } });
    expect(run.result).toEqual([[1], [22]]);
  });

  test.each([
    { why: 'was allowed to fail', element: { task: 'boom', onFailure: 'Continue' } },
    { why: 'ends with such a step', element: { chain: [{ task: 'boom', onFailure: 'Continue' }] } },
    { why: 'was passed over without an input', element: { task: 'load', when: 'false' } },
  ])('is null if the referenced step has no result because it $why', async ({ element }) => {
    expect((await ran({ ...element, name: 'it' }, told(of('it.a.b')))).result).toEqual([null]);
  });

  test.each([
    { element: data, name: 'data.row', says: 'the result of data has no field row' },
    { element: data, name: 'data.first.row', says: 'data.first has no field row' },
    { element: data, name: 'data.rows.0', says: 'data.rows is a list, and only an object has fields' },
    { element: { group: [{ task: 'load' }], name: 'all' }, name: 'all.rows', says: 'the result of all is a list' },
    { element: { task: 'same', args: [null], name: 'it' }, name: 'it.rows', says: 'the result of it is null' },
  ])(
    'fails the referring step with NoSuchField if the field does not exist: $says',
    async ({ element, name, says }) => {
      const run = await ran(element, told(of(name)));
      expect(run.failures).toMatchObject([{ path: 'spec.chain[1]', type: 'NoSuchField' }]);
      expect(run.message).toContain(`{$result: ${name}} cannot be resolved: ${says}`);
      expect(run.callsOf('tell')).toEqual([]);
    },
  );
});

describe("a map whose input refers to an earlier step's result by name", () => {
  const doubled = (name: string, more = {}) => ({ map: { task: 'double', over: of(name), ...more } });

  test.each([
    { why: 'a field', chain: [data, told('between'), doubled('data.rows')], result: [2, 4, 6] },
    { why: 'a whole result', chain: [{ ...told(4, 5), name: 'it' }, told(), doubled('it')], result: [8, 10] },
    { why: 'batches', chain: [data, doubled('data.rows', { task: 'doubleAll', batch: 2 })], result: [2, 4, 6] },
    {
      why: 'the list of another map',
      chain: [data, { ...doubled('data.rows', { chunk: 2 }), name: 'it' }, told(), doubled('it')],
      result: [4, 8, 12],
    },
    {
      why: 'a step of the outer item',
      chain: [
        {
          map: { over: [{ a: [1] }, { a: [2, 3] }], each: { chain: [{ task: 'same', name: 'it' }, doubled('it.a')] } },
        },
      ],
      result: [[2], [4, 6]],
    },
    {
      why: 'its own input as its result if its condition is false',
      chain: [data, told('input'), { ...doubled('data.rows'), when: 'result[0] != "input"' }],
      result: ['input'],
    },
  ])(
    "takes its items from the referenced list instead of from the previous step's result (case: $why)",
    async ({ chain, result }) => {
      expect((await ran(...chain)).result).toEqual(result);
    },
  );

  test.each([
    { before: data, name: 'data.first', type: 'NotAList' },
    { before: data, name: 'data.columns', type: 'NoSuchField' },
    {
      before: { chain: [{ group: [{ task: 'boom' }], name: 'it' }], onFailure: 'Continue' },
      name: 'it',
      type: 'NotAList',
    },
  ])('fails with $type if the reference `$name` does not give a list', async ({ before, name, type }) => {
    const run = await ran(before, doubled(name));
    expect(run.failures).toContainEqual(expect.objectContaining({ path: 'spec.chain[1]', type }));
  });
});
