// Background job that saves the names of each connection's queues in a ConfigMap, so that the next leader can clean up
// after a TaskQueue that was deleted while no operator ran. See `RememberedQueues`.
import type { Job } from '../job.ts';
import { queuesConfigMapName } from './remembered-queues.ts';

const RETRY_DELAY_MS = 10_000;

/** Synchronizes the ConfigMap every second, and backs off after a failure. */
export const rememberQueues: Job = (deps) => {
  const { remembered, partition, config, log, term } = deps;
  const message =
    `the names of queues could not be saved in ConfigMap ${queuesConfigMapName(config).name}, so a TaskQueue ` +
    'that is deleted while no operator is running may leave delayed messages or per-key queues behind in Redis; ' +
    'trying again';
  let hasWarned = false;
  const run = async (): Promise<number | undefined> => {
    try {
      await remembered.sync(deps, term);
      hasWarned = false;
      return undefined;
    } catch (err) {
      if (!hasWarned) log.warn({ err }, message);
      hasWarned = true;
      return RETRY_DELAY_MS;
    }
  };
  return {
    everyMs: 1_000,
    runsImmediately: true,
    run,
    close: partition.onGain((namespaces) => remembered.gain(namespaces)),
  };
};
