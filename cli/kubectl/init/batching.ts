// Sizes a generated WorkerPool for the tasks of celery-batches that it serves.
import { tasksOfQueues, type AppDescription } from './app-description.ts';
import type { SpecSection } from '../../manifest/commented-yaml.ts';

/** The section with `prefetch`, and the value of `autoscaling.tasksPerSlot`. Empty for a pool without such tasks. */
export type Batching = SpecSection & { readonly tasksPerSlot?: number };

const maxPrefetch = 1_000;

/** `queues` are the pool's queues, by their names in the broker. */
export function batchingOf(app: AppDescription, queues: readonly (string | undefined)[]): Batching {
  const served = tasksOfQueues(app, queues);
  const batched = Object.entries(app.batchSizes).filter(([task]) => served.includes(task));
  if (batched.length === 0) return {};
  const sizes = batched.map(([, size]) => size);
  const fields = { prefetch: Math.min(maxPrefetch, 2 * sizes.reduce((sum, size) => sum + size)) };
  const about = `For celery-batches (${batched.map(([task]) => task).join(', ')}): one batch fills while another runs.`;
  if (batched.length === served.length)
    return { comments: [about], fields, tasksPerSlot: Math.min(maxPrefetch, ...sizes) };
  const advice =
    'CHOOSE: this pool also prefetches its other tasks, and scales as if each batched call needed a slot. Route ' +
    'the batched tasks to a queue of their own, and use --pool-per-queue.';
  return { comments: [about, advice], fields };
}

/** The app's problematic settings, without the batches for which the generated pool prefetches enough. */
export function withoutSizedBatches({ settings, batchSizes }: AppDescription): AppDescription['settings'] {
  const tooLarge = (settings['OwnStrategy'] ?? []).filter((task) => (batchSizes[task] ?? Infinity) > maxPrefetch);
  return { ...settings, OwnStrategy: tooLarge };
}
