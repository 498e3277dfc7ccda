// Part of `kubectl arpeggio why`: mentions the pods that `startAhead` has started or kept for expected work in the
// explanation of a WorkerPool or a Workflow.
import { describePredictions } from '#core/pools/scaling/ahead/prediction-text.ts';
import type { ObservedPool, WhyContext, Why } from '../why.ts';

/** Appends the predictions for which a pool has pods. */
export function withPredictions(why: Why, { status }: ObservedPool, { nowMs }: WhyContext): Why {
  const text = describePredictions(status?.ahead?.guesses ?? [], nowMs);
  return text === undefined ? why : { ...why, sentence: `${why.sentence}; ${text}` };
}

/** Appends the pods that pools have for later steps of a Workflow. */
export function withPodsAhead(why: Why, workflow: string, { pools = [], nowMs }: WhyContext): Why {
  const texts = pools.flatMap(({ metadata, status }) => {
    const text = describePredictions(
      status?.ahead?.guesses.filter((prediction) => prediction.workflow === workflow) ?? [],
      nowMs,
    );
    return text === undefined ? [] : [`in WorkerPool ${metadata.name}, ${text}`];
  });
  return { ...why, sentence: [why.sentence, ...texts].join('; ') };
}
