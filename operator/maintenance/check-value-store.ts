// Background job that health-checks each connection's store for large values, so that wrong credentials are reported
// before a result is lost.
import { truncateText } from '#core/base/truncate.ts';
import { errorText } from '#core/base/error-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { ValueIndex } from '#io/values/redis/value-index.ts';
import { objectStoreOf } from '../connections/object-store-of.ts';
import type { Job } from './job.ts';

/** The store is checked at this interval while it fails, or while a task runs so long that it may be waiting for it. */
const passIntervalMs = 15_000;
/** Otherwise it is checked every five minutes. */
const passesPerCheck = 20;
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
export const checkValueStore: Job = ({ config, valueStoreProblems, queueDiagnoses }) => ({
  onConnection: ({ connection, report }) => {
    const store = objectStoreOf(connection, config);
    if (store !== undefined) {
      let passesToSkip = 0;
      const run = async (): Promise<void> => {
        const diagnoses = [...(queueDiagnoses.get(connection.ref)?.values() ?? [])].flatMap((each) => each.diagnoses);
        const hasLongTask = diagnoses.some(({ cause }) => cause === 'TaskOverdue' || cause === 'TaskRunsLong');
        passesToSkip -= 1;
        if (passesToSkip > 0 && !hasLongTask) return;
        const trouble = await store.removeRun(probeRunUid).then(() => undefined, errorText);
        report(valueStoreProblems, trouble);
        passesToSkip = trouble === undefined ? passesPerCheck : 0;
      };
      return { run, everyMs: passIntervalMs, runsImmediately: true };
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
