// Classifies how two outcomes of the same canvas differ, for the tests that compare Arpeggio with native Celery.
import type { Json } from './canvas.ts';
import type { CanvasCall, CanvasOutcome } from './reference.ts';

/** A way in which one outcome of a canvas differs from another. */
export type Difference =
  /** Celery's client refused to apply the canvas. */
  | 'Refused'
  /** The canvas never ended. */
  | 'NeverEnds'
  /** The canvas succeeded where it should have failed, or failed where it should have succeeded. */
  | 'OtherEnd'
  /** The result has a different value. */
  | 'OtherValue'
  /** A task was called that should not have been, or was called too often. */
  | 'ExtraCall'
  /** A task was not called, or not often enough. */
  | 'MissingCall'
  /** The same tasks were called, with different arguments. */
  | 'OtherArguments'
  /** An errback was called for a different failed task. */
  | 'OtherFailureTold'
  /** The tasks were called as expected, but ended differently. */
  | 'OtherState';

/** How `outcome` differs from `expected`: result, states, and the multiset of calls with their arguments. */
export function differences(outcome: CanvasOutcome, expected: CanvasOutcome): ReadonlySet<Difference> {
  const found = new Set<Difference>();
  if (outcome.state === 'Pending') found.add('NeverEnds');
  else if (outcome.state !== expected.state) found.add('OtherEnd');
  else if (text(outcome.value) !== text(expected.value)) found.add('OtherValue');
  for (const each of callDifferences(outcome.calls, expected.calls)) found.add(each);
  const names = new Set(expected.calls.map(({ at }) => at));
  const wereCalled = new Set(outcome.calls.map(({ at }) => at));
  for (const [at, state] of expected.states) {
    // A task that only one side called is a difference in calls already.
    if (names.has(at) === wereCalled.has(at) && outcome.states.get(at) !== state) found.add('OtherState');
  }
  return found;
}

function callDifferences(calls: readonly CanvasCall[], expected: readonly CanvasCall[]): readonly Difference[] {
  const found: Difference[] = [];
  for (const at of new Set([...calls, ...expected].map((each) => each.at))) {
    const actual = calls.filter((each) => each.at === at);
    const wanted = expected.filter((each) => each.at === at);
    if (actual.length > wanted.length) found.push('ExtraCall');
    if (actual.length < wanted.length) found.push('MissingCall');
    if (actual.length === 0 || wanted.length === 0) continue;
    if (!isSubMultiset(actual.map(argumentsOf), wanted.map(argumentsOf))) found.push('OtherArguments');
    if (!isSubMultiset(actual.map(failedTaskOf), wanted.map(failedTaskOf))) found.push('OtherFailureTold');
  }
  return found;
}

function argumentsOf({ args }: CanvasCall): string {
  return text(args);
}

function failedTaskOf({ failed }: CanvasCall): string {
  return text(failed ?? null);
}

/** Whether the longer list contains all entries of the shorter one. */
function isSubMultiset(one: readonly string[], other: readonly string[]): boolean {
  const [few, many] = one.length <= other.length ? [one, [...other]] : [other, [...one]];
  return few.every((each) => {
    const at = many.indexOf(each);
    if (at >= 0) many.splice(at, 1);
    return at >= 0;
  });
}

function text(value: Json | readonly Json[]): string {
  return JSON.stringify(value);
}
