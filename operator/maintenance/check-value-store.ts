// Background job that health-checks each connection's store for large values, so that wrong credentials are reported
// before a result is lost.
import { truncateText } from '#core/base/truncate.ts';
import { errorText } from '#core/base/error-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { ValueIndex } from '#io/values/redis/value-index.ts';
import { objectStoreOf } from '../connections/object-store-of.ts';
import type { Job } from './job.ts';

const checkIntervalMs = 5 * 60_000;
/** The interval between checks while the store is failing. */
const failingCheckIntervalMs = 15_000;
/**
 * No Workflow has this UID, so deleting its values removes nothing. The attempt still needs the account, the bucket and
 * the permission to list it.
 */
const probeRunUid = 'arpeggio-looks-at-the-store';

/** How often the workers' report about a volume is read. */
const volumeCheckIntervalMs = 5_000;
const maxCharacters = 500;

/**
 * Probes an object store directly. The operator does not mount volumes, so for a volume it reads what workers have
 * reported.
 */
export const checkValueStore: Job = ({ config, valueStoreProblems }) => ({
  onConnection: ({ connection, report }) => {
    const store = objectStoreOf(connection, config);
    if (store !== undefined) {
      const run = async (): Promise<number> => {
        const trouble = await store.removeRun(probeRunUid).then(() => undefined, errorText);
        report(valueStoreProblems, trouble);
        return trouble === undefined ? checkIntervalMs : failingCheckIntervalMs;
      };
      return { run, runsImmediately: true };
    }
    const { values, resultKeyPrefix } = connection.settings;
    if (values === undefined || !('claim' in values)) return undefined;
    const valueIndex = new ValueIndex(connection.results, resultKeyPrefix);
    const run = async (): Promise<void> => {
      // An unreachable Redis is already reported in the state of the connection.
      const text = await valueIndex.volumeError().catch(() => undefined);
      report(valueStoreProblems, text && truncateText(plainLine(text), maxCharacters));
    };
    return { run, everyMs: volumeCheckIntervalMs, runsImmediately: true };
  },
});
