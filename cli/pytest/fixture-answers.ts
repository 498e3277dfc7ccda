// Handles the requests that Arpeggio's pytest fixture sends from Python to the engine process: start a workflow run,
// apply an action to it, read its state, and clean up after the test.
import { errorText } from '#core/base/error-text.ts';
import { emptyCache, type LocalCache } from '../local/local-cache.ts';
import type { Answers } from '../local/python/link-server.ts';
import { FixtureRun, type Move, type RunOrder } from './fixture-run.ts';

interface OfRun {
  readonly run: number;
}

/**
 * Returns the request handlers, which keep the runs of the current test. Requests from tasks go to the run that got the
 * latest action, because pytest drives one run at a time.
 */
export function fixtureAnswers(): Answers {
  const runs: FixtureRun[] = [];
  const caches = new Map<string, LocalCache>();
  let moved: FixtureRun | undefined;
  const cacheOf = (name: string | null): LocalCache => {
    const cache = (name === null ? undefined : caches.get(name)) ?? emptyCache();
    if (name !== null) caches.set(name, cache);
    return cache;
  };
  const own: Answers = {
    start: async ({ order }: { readonly order: RunOrder & { readonly cache: string | null } }) => {
      try {
        return { run: runs.push(await FixtureRun.begin(order, { nth: runs.length, cache: cacheOf(order.cache) })) - 1 };
      } catch (error) {
        return { refusal: errorText(error) };
      }
    },
    move: ({ run, ...move }: OfRun & Move) => {
      moved = runs[run];
      moved?.move(move);
    },
    look: ({ run }: OfRun) => runs[run]?.snapshot(),
    forgetRuns: () => {
      for (const run of runs.splice(0)) run.close();
      caches.clear();
      moved = undefined;
    },
  };
  return new Proxy(own, { get: (_, name: string) => own[name] ?? moved?.answers[name] });
}
