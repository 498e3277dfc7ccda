import { describe, expect, test } from 'vitest';
import { RoundRobin } from '#operator/engine/backpressure/round-robin.ts';

function ringOf(...all: readonly string[]): RoundRobin<string> {
  const ring = new RoundRobin<string>();
  for (const one of all) ring.join(one);
  return ring;
}

/** Serves so many, one at a time, as they come. */
function served(ring: RoundRobin<string>, times: number): string {
  return Array.from({ length: times }, () => {
    const [one = '-'] = ring.first(1);
    ring.serve(one);
    return one;
  }).join('');
}

describe('the round-robin scheduler that shares capacity fairly', () => {
  test('serves each participant once in a cycle, in order of arrival', () => {
    expect(served(ringOf('a', 'b', 'c'), 7)).toBe('abcabca');
  });

  test('serves a new participant before those that were already served', () => {
    const ring = ringOf('a');
    expect(served(ring, 3)).toBe('aaa');
    ring.join('b');
    expect(served(ring, 3)).toBe('bab');
  });

  test('does not let a constant stream of new participants delay an older one for long', () => {
    const ring = ringOf('a');
    served(ring, 1);
    let waited = 0;
    for (let at = 0; at < 20; at += 1) {
      ring.join(`newcomer ${at}`);
      const [one = ''] = ring.first(1);
      ring.serve(one);
      if (one === 'a') break;
      ring.leave(one);
      waited += 1;
    }
    expect(waited).toBeLessThanOrEqual(3);
  });

  test('skips a participant that left, and serves one that was added twice only once', () => {
    const ring = ringOf('a', 'b', 'b', 'c');
    ring.leave('a');
    expect(ring.size).toBe(2);
    expect(ring.first(9)).toEqual(['b', 'c']);
  });
});
