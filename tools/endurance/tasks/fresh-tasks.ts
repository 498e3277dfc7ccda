/**
 * The task that only the second release of the endurance test's image has. It tests a rollout in which pods of the old
 * release receive a task that they do not know.
 */
export function fresh(item: number): number {
  return item;
}
