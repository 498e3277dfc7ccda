import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseJson } from '#core/base/json-text.ts';
import { isLongerThan, utf8Length } from '#core/base/utf8-length.ts';
import { frozenSpecText } from '#core/runs/workflow/publish/digest.ts';
import {
  encodeSlot,
  hasEnded,
  isInFlight,
  readSlot,
  slotStates,
  tickMs,
  ticksAfter,
  withSlots,
  type SlotState,
} from '#core/runs/workflow/state/slots.ts';

const states = Object.keys(slotStates) as SlotState[];
const anySlot = fc.record({
  state: fc.constantFrom(...states),
  lost: fc.nat({ max: 15 }),
  carried: fc.boolean(),
  attempt: fc.nat({ max: 0xffff }),
  atTicks: fc.nat({ max: 0xffffffff }),
});

describe('the 8-byte records in which a run stores the states of its tasks', () => {
  test('read back what was written, at any position', async () => {
    await fc.assert(
      fc.property(anySlot, fc.nat({ max: 50 }), (slot, step) => {
        const slots = withSlots(new Uint8Array(0), [[step, slot]]);
        expect(slots.length).toBe((step + 1) * 8);
        expect(readSlot(slots, step)).toEqual(slot);
      }),
    );
  });

  test('keep the byte layout that existing runs in Redis use', () => {
    const slot = { state: 'Retrying', lost: 3, carried: true, attempt: 0x1234, atTicks: 0x6553f100 } as const;
    expect(Buffer.from(encodeSlot(slot)).toString('hex')).toBe('051312346553f100');
    expect(slotStates).toEqual({
      Waiting: 0,
      Published: 2,
      Running: 3,
      Scheduled: 4,
      Retrying: 5,
      Succeeded: 16,
      PassedOver: 17,
      Failed: 18,
      Continued: 19,
      Cancelled: 20,
      Lost: 21,
    });
  });

  test('read as Waiting beyond the end of the string that Redis has stored', () => {
    const nothing = { state: 'Waiting', lost: 0, carried: false, attempt: 0, atTicks: 0 };
    expect(readSlot(new Uint8Array(3), 0)).toEqual(nothing);
    expect(readSlot(new Uint8Array(8), 7)).toEqual(nothing);
  });

  test('are refused if they have a state that this version does not know', () => {
    expect(() => readSlot(Uint8Array.of(99), 0)).toThrow('slot 0: state 99 is not known to this version');
  });

  test('are copied on a write, not changed in place', () => {
    const slots = new Uint8Array(8);
    withSlots(slots, [[0, { state: 'Lost', lost: 1, carried: false, attempt: 1, atTicks: 1 }]]);
    expect(slots).toEqual(new Uint8Array(8));
  });

  test('treat only the final states as ended, and only Published, Running and Retrying as in flight', () => {
    expect(states.filter(hasEnded)).toEqual(states.slice(5));
    expect(states.filter(isInFlight)).toEqual(['Published', 'Running', 'Retrying']);
  });
});

test("a delay that is rounded to the run's clock resolution never ends early, and is late by less than that resolution", async () => {
  await fc.assert(
    fc.property(fc.nat(100_000), fc.nat(10_000), (nowMs, waitMs) => {
      const nowTicks = Math.floor(nowMs / tickMs);
      const endMs = ticksAfter({ nowTicks, msSince: nowMs - nowTicks * tickMs }, waitMs) * tickMs;
      expect(endMs - (nowMs + waitMs)).toBeGreaterThanOrEqual(0);
      expect(endMs - (nowMs + waitMs)).toBeLessThan(tickMs);
    }),
  );
});

describe("the digest that identifies a Workflow's spec", () => {
  test.each([
    {
      why: 'does not depend on the order of keys',
      a: '{"task":"t","kwargs":{"a":1,"b":2}}',
      b: '{"kwargs":{"b":2,"a":1},"task":"t"}',
      same: true,
    },
    { why: 'depends on the order of lists', a: '{"args":[1,2]}', b: '{"args":[2,1]}', same: false },
    { why: 'depends on how numbers are written', a: '{"args":[1.0]}', b: '{"args":[1]}', same: false },
    { why: 'depends on every value', a: '{"task":"t"}', b: '{"task":"t","immutable":false}', same: false },
  ])('changes with any value in the spec, but not with the order of keys: it $why', ({ a, b, same }) => {
    expect(frozenSpecText(parseJson(a) as object) === frozenSpecText(parseJson(b) as object)).toBe(same);
  });
});

describe('the computed byte length of a string', () => {
  test('equals the length of its UTF-8 encoding', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), fc.nat({ max: 40 }), (text, bytes) => {
        expect(utf8Length(text)).toBe(Buffer.byteLength(text));
        expect(isLongerThan(text, bytes)).toBe(Buffer.byteLength(text) > bytes);
      }),
    );
    expect(utf8Length('\ud83d x')).toBe(Buffer.byteLength('\ud83d x'));
  });
});
