import { cutText } from '#core/base/cut-text.ts';
import { errorText } from '#core/base/error-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { ValueBooks } from '#io/values/redis/value-books.ts';
import { objectStoreOf } from '../connections/object-store-of.ts';
import type { Job } from './job.ts';

const usualLookMs = 5 * 60_000;
/** While the store does not work. */
const soonMs = 15_000;
/** No Workflow has this UID, so there is nothing to delete. To look for it needs the account, the bucket and its list. */
const noRun = 'arpeggio-looks-at-the-store';

/** How often the report about a volume is read. */
const volumeLookMs = 5_000;
const mostCharacters = 500;

/**
 * Looks at the object stores for large values, so that a wrong key shows before a result is lost. The operator does not
 * mount volumes, so for those it reads what workers have reported.
 */
export const checkValueStore: Job = ({ config, valueStoreTroubles }) => ({
  onConnection: ({ connection, note }) => {
    const store = objectStoreOf(connection, config);
    if (store !== undefined) {
      const run = async (): Promise<number> => {
        const trouble = await store.removeRun(noRun).then(() => undefined, errorText);
        note(valueStoreTroubles, trouble);
        return trouble === undefined ? usualLookMs : soonMs;
      };
      return { run, startsAtOnce: true };
    }
    const { values, resultKeyPrefix } = connection.settings;
    if (values === undefined || !('claim' in values)) return undefined;
    const books = new ValueBooks(connection.results, resultKeyPrefix);
    const run = async (): Promise<void> => {
      // A Redis that does not answer shows in the state of the connection.
      const text = await books.trouble().catch(() => undefined);
      note(valueStoreTroubles, text && cutText(plainLine(text), mostCharacters));
    };
    return { run, everyMs: volumeLookMs, startsAtOnce: true };
  },
});
