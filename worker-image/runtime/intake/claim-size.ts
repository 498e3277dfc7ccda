// Limits how many messages the worker claims from the broker at once, so that large messages cannot exhaust its memory.
import type { Delivery } from '#io/brokers/broker.ts';
import { delayedLimits } from './delay-buffer.ts';

/** Maximum number of messages in one claim. */
export const MAX_CLAIM_SIZE = 500;

/**
 * The size of the next claim, assuming messages of the same average length as these. It keeps a claim from bringing
 * more text than `delayedLimits` allows.
 */
export function claimSizeFor(deliveries: readonly Delivery[]): number {
  const length = deliveries.reduce((sum, { text }) => sum + text.length, 0) / deliveries.length;
  return Math.min(Math.max(Math.floor(delayedLimits.maxTextLength / length), 1), MAX_CLAIM_SIZE);
}
