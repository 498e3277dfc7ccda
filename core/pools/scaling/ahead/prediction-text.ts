// Describes in words the predictions for which `startAhead` has started or kept pods. The dashboard's page imports this
// file, so it must not load a schema.

/** The wording for each source of expected work. */
import { msOf } from '#core/base/iso-date.ts';
import type { PredictionStatus } from '#core/resources/worker-pool/start-ahead.ts';
import type { WorkSource } from './expected-work.ts';

const sourceTexts: Readonly<Record<string, string | undefined>> = {
  Timer: 'due',
  DelayedMessage: 'due',
  Schedule: 'scheduled',
  Beat: 'scheduled',
  History: 'expected from earlier runs',
} satisfies Record<WorkSource, string>;

/**
 * Returns a sentence such as `1 pod was started in advance for step train of Workflow a, due at …`, or undefined if no
 * prediction has pods.
 */
export function describePredictions(predictions: readonly PredictionStatus[], nowMs?: number): string | undefined {
  const [first, ...others] = predictions.filter(({ pods }) => pods > 0);
  if (first === undefined) return undefined;
  const more = others.reduce((sum, { pods }) => sum + pods, 0);
  return describePrediction(first, nowMs) + (more === 0 ? '' : `, and ${more} more for other work`);
}

/**
 * Mentions the expected time only while it is in the future. Omit `nowMs` for a text that is stored, because that may
 * be read at any time.
 */
export function describePrediction({ pods, kept, work, source, expectedAt }: PredictionStatus, nowMs?: number): string {
  const podCount = pods === 1 ? '1 pod' : `${pods} pods`;
  const verb =
    kept === true ? `${pods === 1 ? 'is' : 'are'} kept running` : `${pods === 1 ? 'was' : 'were'} started in advance`;
  const fact = `${podCount} ${verb} for ${work}`;
  const how = sourceTexts[source] ?? 'expected';
  if (nowMs === undefined) return source === 'History' ? `${fact}, ${how}` : fact;
  return `${fact}, ${how} at ${msOf(expectedAt) > nowMs ? expectedAt : 'any moment'}`;
}
