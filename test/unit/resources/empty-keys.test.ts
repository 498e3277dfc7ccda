import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import { lostNullPattern } from '#core/resources/workflow/lost-nulls.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';

describe('in a Workflow spec', () => {
  test('a null field is ignored at every depth, except in the arguments of tasks', () => {
    const deep = {
      chain: [{ task: 'b', args: [null, { x: null }], retry: { backoff: null }, when: null }],
      link: null,
    };
    const spec = { chain: [{ group: [deep], map: null }], deadline: null, finally: null };
    const parsed = parseWorkflowSpec(spec);
    expect(parsed).toEqual({
      ok: true,
      value: { chain: [{ group: [{ chain: [{ task: 'b', args: [null, { x: null }], retry: {} }] }] }] },
    });
    expect(parseWorkflowSpec({ map: { task: 'a', over: [null, 1], range: null, args: null } })).toMatchObject({
      value: { map: { task: 'a', over: [null, 1] } },
    });
  });

  test('removing null fields returns the same object, not a copy, if there is nothing to remove', () => {
    const spec = { chain: [{ task: 'a', kwargs: { x: null } }] };
    expect(withoutEmptyKeys(spec)).toBe(spec);
  });

  test.each([
    [{ task: 'a', finaly: null }, 'spec.finaly'],
    [{ chain: [{ chain: [{ chain: [{ task: 'a', agrs: null }] }] }] }, 'spec.chain[0].chain[0].chain[0].agrs'],
    [{ task: 'a', retry: { delay: null } }, 'spec.retry.delay'],
    [{ map: { task: 'a', over: [1], onFailure: null } }, 'spec.map.onFailure'],
    [{ map: { task: 'a', over: [1], immutable: null } }, 'spec.map.immutable'],
    [{ task: 'a', link: [{ task: 'b', when: null }] }, 'spec.link[0].when'],
    [{ task: null }, 'spec'],
    [{ chain: [null] }, 'spec.chain[0]'],
  ])('an unknown field is rejected even if its value is null: %j', (spec, path) => {
    expect(parseWorkflowSpec(spec)).toMatchObject({ ok: false, error: [{ path }] });
  });
});

describe("the last-applied annotation reveals whether `kubectl apply` dropped a null from a task's arguments", () => {
  const pattern = new RegExp(lostNullPattern);
  const isFound = (spec: unknown): boolean =>
    pattern.test(JSON.stringify({ spec }).replaceAll('\\\\', '').replaceAll('\\"', ''));

  test.each([
    { spec: { kwargs: { a: null } }, lost: true },
    { spec: { args: [1, { a: { b: null } }], task: 'a' }, lost: true },
    { spec: { chain: [{ map: { over: [{ a: [[1]], b: null }] } }] }, lost: true },
    { spec: { kwargs: { queue: null } }, lost: true },
    { spec: { kwargs: { 'a\\': null } }, lost: true },
    { spec: { args: [null], deadline: null }, lost: false },
    { spec: { args: null, kwargs: { a: 1 }, queue: null }, lost: false },
    { spec: { args: ['say ":null', '{'], queue: null }, lost: false },
    { spec: { kwargs: { a: { b: [1] } }, retry: { backoff: null } }, lost: false },
  ])('for the spec $spec (dropped: $lost)', ({ spec, lost }) => {
    expect(isFound(spec)).toBe(lost);
  });

  test('for randomly generated arguments', async () => {
    const { json } = fc.letrec((tie) => ({
      json: fc.oneof(
        { maxDepth: 2 },
        fc.constantFrom('{', '":null', '\\', 'args', 1, true),
        tie('list'),
        tie('object'),
      ),
      list: fc.array(tie('json'), { maxLength: 3 }),
      object: fc.dictionary(fc.constantFrom('a', '"', 'args', '}'), tie('json'), { maxKeys: 3 }),
    }));
    await fc.assert(
      fc.property(json, json, fc.boolean(), (before, after, hasNull) => {
        const kwargs = { before, ...(hasNull ? { empty: null } : {}), zz: after };
        expect(isFound({ kwargs, queue: null, retry: { backoff: null } })).toBe(hasNull);
      }),
      { numRuns: 500 },
    );
  });
});
