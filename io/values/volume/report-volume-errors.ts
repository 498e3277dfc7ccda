import { errorText } from '#core/base/error-text.ts';
import type { ValueIndex } from '../redis/value-index.ts';
import type { ValueStore } from '../value-store.ts';

/**
 * Wraps the volume that stores large values, and reports failed writes to the operator through Redis, since only
 * workers mount the volume. Only the worker that reported an error clears it: another worker's small value may still
 * fit.
 */
export function withVolumeErrorReports(volume: ValueStore, index: Pick<ValueIndex, 'setVolumeError'>): ValueStore {
  let hasReported = false;
  const report = async (text?: string): Promise<void> => {
    hasReported = text !== undefined;
    // The report expires by itself, and failing to write it must not fail the task.
    await index.setVolumeError(text).catch(() => undefined);
  };
  return {
    url: volume.url,
    get: (location) => volume.get(location),
    removeRun: (run) => volume.removeRun(run),
    put: async (location, content) => {
      try {
        await volume.put(location, content);
      } catch (error) {
        await report(errorText(error));
        throw error;
      }
      if (hasReported) await report();
    },
  };
}
