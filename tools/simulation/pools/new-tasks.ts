/**
 * In a simulated rollout, whether only the new image of a pool has this task. That is true of tasks whose name ends in
 * an odd number.
 */
export function isNewTask(name: string): boolean {
  return Number(/\d+$/.exec(name)?.[0] ?? 0) % 2 === 1;
}
