// The section of a pool's page about predictive scaling. It lists the predicted work for which `startAhead` has started
// or kept pods.
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describePrediction } from '#core/pools/scaling/ahead/prediction-text.ts';
import { useNow } from '../connection/use-now.ts';
import { RelativeTime } from '../parts/relative-time.tsx';

/** Renders nothing for a pool without `startAhead`. */
export function PoolPredictions({ pool: { spec, status } }: { readonly pool: WorkerPool }) {
  const nowMs = useNow();
  const limit = spec.autoscaling?.startAhead;
  if (limit === undefined) return null;
  const predictions = status?.ahead?.guesses.filter(({ pods }) => pods > 0) ?? [];
  return (
    <>
      <h2>Pods started for predicted work</h2>
      <p className="faint">
        {predictions.length === 0 ? 'None now. ' : ''}A pod that was started early waits for its work for {limit} at
        most.
      </p>
      <ul className="lines" aria-label="Expected work">
        {predictions.map((prediction) => (
          <li key={prediction.id}>
            <span className="faint">
              <RelativeTime time={prediction.since ?? prediction.expectedAt} />
            </span>
            <span>{describePrediction(prediction, nowMs)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
