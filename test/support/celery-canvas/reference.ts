// The reference model of the differential tests: a small interpreter that computes what a canvas should do according to
// Celery's user guide. Native Celery and Arpeggio are both compared with it.
import { tasksOf, type Canvas, type CanvasTask, type Json } from './canvas.ts';

/** One call of a task, as `recording.py` records it. */
export interface CanvasCall {
  readonly at: string;
  readonly args: readonly Json[];
  /** For an errback: the name of the failed task that it was called with; null if that has none. */
  readonly failed?: string | null;
}

/** `Skipped`: never called. `Pending`: expected to run, but no result is known. */
export type CanvasState = 'Succeeded' | 'Failed' | 'Skipped' | 'Pending';

/** The outcome of a canvas: in native Celery, as a Workflow, or by the user guide. */
export interface CanvasOutcome {
  readonly state: CanvasState;
  /** Null unless the state is Succeeded. */
  readonly value: Json;
  readonly calls: readonly CanvasCall[];
  /** The state of each task, by its `at`. */
  readonly states: ReadonlyMap<string, CanvasState>;
}

/** The input of an element: one value, or none. */
type Input = readonly [] | readonly [Json];

type Ended = { readonly value: Json } | { readonly failed: string };

/**
 * Computes the outcome that Celery's user guide specifies (userguide/canvas and userguide/calling, "Linking"). A chain
 * passes each result to the next step, and ends at the first failure. All members of a group or a header run, and their
 * results form a list in written order. A body runs after a header that succeeded. A callback receives the result of
 * the element that it is linked to. An errback is called once for the element that it is linked to.
 */
export function referenceOutcome(canvas: Canvas): CanvasOutcome {
  const calls: CanvasCall[] = [];
  const states = new Map<string, CanvasState>(tasksOf(canvas).map(({ kwargs }) => [kwargs.at, 'Skipped']));

  function call({ task, args = [], kwargs, immutable }: CanvasTask, input: Input): Ended {
    calls.push({ at: kwargs.at, args: [...(immutable === true ? [] : input), ...args] });
    states.set(kwargs.at, task === 'fail' ? 'Failed' : 'Succeeded');
    return task === 'fail'
      ? { failed: kwargs.at }
      : { value: kwargs.gives === undefined ? kwargs.at : kwargs.gives.value };
  }

  function run(element: Canvas, input: Input): Ended {
    const ended = inner(element, input);
    if ('value' in ended) for (const each of element.link ?? []) call(each, [ended.value]);
    else {
      for (const { kwargs, args = [] } of element.linkError ?? []) {
        calls.push({ at: kwargs.at, args, failed: ended.failed });
        states.set(kwargs.at, 'Succeeded');
      }
    }
    return ended;
  }

  function inner(element: Canvas, input: Input): Ended {
    if ('chain' in element) return runInSequence(element.chain, input);
    if ('group' in element) return runInParallel(element.group, input);
    if ('chord' in element) {
      const header = runInParallel(element.chord.header, input);
      return 'failed' in header ? header : run(element.chord.body, [header.value]);
    }
    return call(element, input);
  }

  function runInSequence(members: readonly Canvas[], input: Input): Ended {
    let next = input;
    let last: Ended = { value: null };
    for (const member of members) {
      last = run(member, next);
      if ('failed' in last) return last;
      next = [last.value];
    }
    return last;
  }

  function runInParallel(members: readonly Canvas[], input: Input): Ended {
    const ended = members.map((member) => run(member, input));
    const failed = ended.find((each) => 'failed' in each);
    return failed ?? { value: ended.map((each) => ('value' in each ? each.value : null)) };
  }

  const ended = run(canvas, []);
  const hasSucceeded = 'value' in ended;
  return { state: hasSucceeded ? 'Succeeded' : 'Failed', value: hasSucceeded ? ended.value : null, calls, states };
}
