/** Arpeggio's priorities range from 0 to 9 on every broker, and 9 is the most urgent. */
const HIGHEST_PRIORITY = 9;

/**
 * Converts a priority to the number in a message on Redis, where 0 is the most urgent. A message without a priority has
 * 0, as Celery sends it, and is served with the most urgent ones.
 */
export function celeryPriority(priority: number | undefined): number {
  return priority === undefined ? 0 : HIGHEST_PRIORITY - Math.min(Math.max(Math.trunc(priority), 0), HIGHEST_PRIORITY);
}
