import { expect, test } from 'vitest';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';

test.each(['postgres://user:se#cret@host/database', 'mysql://user:secret@host/database', 'secret'])(
  'a text that is no URL of PostgreSQL connects to nothing, and is not told: %s',
  async (url) => {
    const history = new PostgresHistory(url);
    const calls = [
      () => history.prepare(),
      () => history.dropBefore(0, 1),
      () => history.of('n').pageAfter(undefined, 1),
    ];
    for (const call of calls) {
      await expect(call()).rejects.toThrow(/^ARPEGGIO_HISTORY_POSTGRES must be a URL such as postgres:/);
      await expect(call()).rejects.not.toThrow(/se#?cret/);
    }
    await history.close();
  },
);

test('a missing Secret is named, and connects to nothing', async () => {
  const history = new PostgresHistory('');
  await expect(history.prepare()).rejects.toThrow(
    /^the Secret named by history\.postgresSecret in the Helm chart is missing/,
  );
  await history.close();
});
