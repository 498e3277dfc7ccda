// The section of a pool's page about predictive scaling. It lists the predicted work for which `startAhead` has started
// or kept pods.
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import { guessText } from '#core/scaling/ahead/guess-text.ts';
import { useNow } from '../connection/use-now.ts';
import { Ago } from '../parts/ago.tsx';

/** Renders nothing for a pool without `startAhead`. */
export function PoolAhead({ pool: { spec, status } }: { readonly pool: WorkerPool }) {
  const nowMs = useNow();
  const limit = spec.autoscaling?.startAhead;
  if (limit === undefined) return null;
  const guesses = status?.ahead?.guesses.filter(({ pods }) => pods > 0) ?? [];
  return (
    <>
      <h2>Pods ahead of their work</h2>
      <p className="faint">
        {guesses.length === 0 ? 'None now. ' : ''}A pod waits for {limit} at most.
      </p>
      <ul className="lines" aria-label="Expected work">
        {guesses.map((guess) => (
          <li key={guess.id}>
            <span className="faint">
              <Ago time={guess.since ?? guess.expectedAt} />
            </span>
            <span>{guessText(guess, nowMs)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
