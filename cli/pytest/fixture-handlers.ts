// Handles the requests that Arpeggio's pytest fixture sends from Python to the engine process: start a workflow run,
// apply an action to it, read its state, and clean up after the test.
import { errorText } from '#core/base/error-text.ts';
import { emptyCache, type LocalCache } from '../local/local-cache.ts';
import type { RequestHandlers } from '../local/python/link-server.ts';
import { FixtureRun, type RunAction, type StartRunRequest } from './fixture-run.ts';

interface RunReference {
  readonly run: number;
}

/**
 * Returns the request handlers, which keep the runs of the current test. Requests from tasks go to the run that got the
 * latest action, because pytest drives one run at a time.
 */
export function createFixtureHandlers(): RequestHandlers {
  const runs: FixtureRun[] = [];
  const caches = new Map<string, LocalCache>();
  let activeRun: FixtureRun | undefined;
  const cacheOf = (name: string | null): LocalCache => {
    const cache = (name === null ? undefined : caches.get(name)) ?? emptyCache();
    if (name !== null) caches.set(name, cache);
    return cache;
  };
  const handlers: RequestHandlers = {
    start: async ({ order }: { readonly order: StartRunRequest & { readonly cache: string | null } }) => {
      try {
        return { run: runs.push(await FixtureRun.begin(order, { nth: runs.length, cache: cacheOf(order.cache) })) - 1 };
      } catch (error) {
        return { refusal: errorText(error) };
      }
    },
    move: ({ run, ...move }: RunReference & RunAction) => {
      activeRun = runs[run];
      activeRun?.applyAction(move);
    },
    look: ({ run }: RunReference) => runs[run]?.snapshot(),
    forgetRuns: () => {
      for (const run of runs.splice(0)) run.close();
      caches.clear();
      activeRun = undefined;
    },
  };
  return new Proxy(handlers, { get: (_, name: string) => handlers[name] ?? activeRun?.answers[name] });
}
