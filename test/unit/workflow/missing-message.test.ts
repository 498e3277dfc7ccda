import { describe, expect, test } from 'vitest';
import {
  classifyMissingMessage,
  type UnheldMessage,
  type MissingMessageVerdict,
} from '#core/runs/workflow/decide/missing-message.ts';

interface Row {
  readonly why: string;
  readonly absent: Partial<UnheldMessage>;
  /** When each living worker began. */
  readonly started?: Readonly<Record<string, number>>;
  /** When each leaving worker said so. */
  readonly left?: Readonly<Record<string, number>>;
  /** Who left before this was not heard. */
  readonly unheardUntil?: number;
  /** Since when they are the same. */
  readonly sameSince?: number;
  readonly fate: MissingMessageVerdict;
}

const heldByA = { holder: { nodename: 'a', atMs: 100 } };

const rows: readonly Row[] = [
  { why: 'its worker is unknown', absent: {}, started: { a: 0 }, fate: 'Lost' },
  { why: 'its worker is alive', absent: heldByA, started: { a: 0, b: 0 }, fate: 'NoResult' },
  { why: 'its worker started at that very moment', absent: heldByA, started: { a: 100 }, fate: 'NoResult' },
  { why: 'its worker is gone', absent: heldByA, started: { b: 0 }, fate: 'Lost' },
  { why: 'another process has the name of its worker', absent: heldByA, started: { a: 101 }, fate: 'Lost' },
  { why: 'its worker is stopping', absent: heldByA, left: { a: 200 }, fate: 'Unknown' },
  { why: 'another worker is stopping', absent: heldByA, started: { a: 0 }, left: { b: 200 }, fate: 'NoResult' },
  { why: 'a worker that may have it is stopping', absent: { notStartedAtMs: 50 }, left: { b: 50 }, fate: 'Unknown' },
  { why: 'a worker stopped before it was sent', absent: { notStartedAtMs: 50 }, left: { b: 49 }, fate: 'Lost' },
  {
    why: 'a worker that has it may have stopped unnoticed',
    absent: { notStartedAtMs: 50 },
    unheardUntil: 51,
    fate: 'Unknown',
  },
  { why: 'any unnoticed stop was before it was sent', absent: { notStartedAtMs: 50 }, unheardUntil: 50, fate: 'Lost' },
  { why: 'its worker may have stopped unnoticed', absent: heldByA, unheardUntil: 101, fate: 'Unknown' },
  { why: 'a stop of its worker would have been noticed', absent: heldByA, unheardUntil: 100, fate: 'Lost' },
  {
    why: 'its worker is alive, whichever stopped unnoticed',
    absent: heldByA,
    started: { a: 0 },
    unheardUntil: 101,
    fate: 'NoResult',
  },
  {
    why: 'another process has its worker’s name, whichever stopped unnoticed',
    absent: heldByA,
    started: { a: 101 },
    unheardUntil: 101,
    fate: 'Lost',
  },
  {
    why: 'it vanished again, and all workers that there were live',
    absent: { notStartedAtMs: 50, wasLost: true },
    started: { a: 0 },
    sameSince: 50,
    fate: 'NoResult',
  },
  {
    why: 'it vanished for the first time',
    absent: { notStartedAtMs: 50 },
    started: { a: 0 },
    sameSince: 0,
    fate: 'Lost',
  },
  { why: 'another worker came since', absent: { notStartedAtMs: 50, wasLost: true }, sameSince: 51, fate: 'Lost' },
];

describe("a task's message that is neither in its queue nor held by a worker", () => {
  test.each(rows)(
    'is classified as lost, ended without a result, or undecided, by whether its worker is alive ($fate when $why)',
    ({ absent, started = {}, left = {}, unheardUntil, sameSince = 99, fate }) => {
      const startedAtMs = new Map(Object.entries(started));
      const leftAtMs = new Map(Object.entries(left));
      const seen = { holder: undefined, notStartedAtMs: 0, wasLost: false, ...absent };
      expect(
        classifyMissingMessage(seen, {
          startedAtMs,
          leftAtMs,
          noticesMissedUntilMs: unheardUntil,
          sameSinceMs: sameSince,
        }),
      ).toBe(fate);
    },
  );
});
