// Makes small simulated runs behave like runs with many large results. For such a run, the run store returns only the
// length of a result, and the operator has to fetch its text when it needs it.
import type { StoredRun } from '#core/workflow/state/advance.ts';
import { slotStateAt } from '#core/workflow/state/slots.ts';
import type { RunStore } from '#io/runs/run-store.ts';

/** Wraps a store, so that its responses have lengths in place of the results that are longer than `maxLength`. */
export function leavingStore(store: RunStore, maxLength = 0): RunStore {
  return new Proxy(store, {
    get: (target, name) => {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]): unknown => {
        const answer: unknown = Reflect.apply(member, target, args);
        return answer instanceof Promise ? answer.then((value: unknown) => withLengths(value, maxLength)) : answer;
      };
    },
  });
}

/** Replaces long results by their lengths in any response: a run, or an object that has one as `stored`. */
export function withLengths(answer: unknown, maxLength = 0): unknown {
  if (typeof answer !== 'object' || answer === null) return answer;
  if ('stored' in answer) return { ...answer, stored: withLengths(answer.stored, maxLength) };
  return 'kept' in answer ? leftRun(answer as StoredRun, maxLength) : answer;
}

function leftRun(run: StoredRun, maxLength: number): StoredRun {
  const kept = [...run.kept].map(([at, text]) => {
    const isLeft = typeof text === 'string' && text.length > maxLength;
    return [at, isLeft && slotStateAt(run.slots, at) === 'Succeeded' ? text.length : text] as const;
  });
  return { ...run, kept: new Map(kept) };
}
