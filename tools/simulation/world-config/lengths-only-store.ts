// Makes small simulated runs behave like runs with many large results. For such a run, the run store returns only the
// length of a result, and the operator has to fetch its text when it needs it.
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { RunStore } from '#io/runs/run-store.ts';

/** Wraps a store, so that its responses have lengths in place of the results that are longer than `maxLength`. */
export function lengthsOnlyStore(store: RunStore, maxLength = 0): RunStore {
  return new Proxy(store, {
    get: (target, name) => {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return (...args: unknown[]): unknown => {
        const response: unknown = Reflect.apply(member, target, args);
        return response instanceof Promise
          ? response.then((value: unknown) => withLengths(value, maxLength))
          : response;
      };
    },
  });
}

/** Replaces long results by their lengths in any response: a run, or an object that has one as `stored`. */
export function withLengths(response: unknown, maxLength = 0): unknown {
  if (typeof response !== 'object' || response === null) return response;
  if ('stored' in response) return { ...response, stored: withLengths(response.stored, maxLength) };
  return 'kept' in response ? runWithLengths(response as StoredRun, maxLength) : response;
}

function runWithLengths(run: StoredRun, maxLength: number): StoredRun {
  const kept = [...run.kept].map(([at, text]) => {
    const isTooLong = typeof text === 'string' && text.length > maxLength;
    return [at, isTooLong && slotStateAt(run.slots, at) === 'Succeeded' ? text.length : text] as const;
  });
  return { ...run, kept: new Map(kept) };
}
