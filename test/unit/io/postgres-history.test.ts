import { expect, test } from 'vitest';
import { connectionStringOf } from '#io/history/postgres/mounted-secret.ts';
import { PostgresHistory } from '#io/history/postgres/postgres-history.ts';

test.each(['postgres://user:se#cret@host/database', 'mysql://user:secret@host/database', 'secret'])(
  'an invalid PostgreSQL URL opens no connection, and is not quoted in the error: %s',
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

test('if the Secret with the PostgreSQL URL is missing, the error names the Helm value that refers to it', async () => {
  const history = new PostgresHistory('');
  await expect(history.prepare()).rejects.toThrow(
    /^the Secret named by history\.postgresSecret in the Helm chart is missing/,
  );
  await history.close();
});

test.each([
  'postgres://user:secret@a:5432,b:5432/runs',
  'postgresql://user:secret@a,b/runs?target_session_attrs=read-write',
  'postgres://a:5432,b:5432',
  'postgres:///runs?host=a,b',
])('a PostgreSQL URL with several hosts is rejected with an error that says so: %s', (url) => {
  expect(() => connectionStringOf(url, {})).toThrow(/^the URL of PostgreSQL lists several hosts, but only one/);
});

test.each([
  ['postgres://user:a,b@host/runs', 'postgres://user:a,b@host/runs'],
  ['postgres://host/runs?sslrootcert=system', 'postgres://host/runs?sslmode=verify-full'],
  ['postgres://host/runs?sslmode=verify-full&sslrootcert=system', 'postgres://host/runs?sslmode=verify-full'],
])('a PostgreSQL URL is rewritten for the driver only where needed: %s becomes %s', (url, expected) => {
  expect(connectionStringOf(url, {})).toBe(expected);
});
