// Gives each diagnosed problem a root cause key, so that `kubectl arpeggio doctor` and the dashboard report one finding
// for all objects that are affected by the same thing, such as a broken connection or an invalid template.
import type { CauseName, Trouble, Why, CauseReport } from '../why.ts';

const deliberateCauses: ReadonlySet<CauseName | undefined> = new Set([
  'QueuePaused',
  'QueueCancelled',
  'PoolPaused',
  'PoolScaledToZero',
  'MaxRunning',
]);

/**
 * By default the root cause key is the sentence. It must then name the cause and nothing else, so that it is equal for
 * all affected objects.
 */
export function troubleOf(why: Why, root: string = why.sentence): Trouble {
  return { why, root, ...(deliberateCauses.has(why.cause) ? { level: 'Chosen' } : {}) };
}

export const connectionRoot = (name: string): string => `connection ${name}`;
export const templateRoot = (name: string): string => `template ${name}`;

/** Returns the key of the connection or template that a condition blames, if it blames one. */
export function blamedRootOf(condition: Pick<CauseReport, 'causes'> | undefined): string | undefined {
  const { connection, template } = { ...condition?.causes?.[0] };
  if (connection !== undefined) return connectionRoot(connection);
  return template === undefined ? undefined : templateRoot(template);
}
