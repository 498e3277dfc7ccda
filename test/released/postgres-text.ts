import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { Client } from 'pg';
import { providePostgres } from '../support/servers/postgres.ts';

/** The statements that restore the tables of a database, with their indexes and rows. */
export async function readPostgres(url: string): Promise<string> {
  const program = join(await providePostgres(), 'bin', 'pg_dump');
  const dumped = execFileSync(program, ['--inserts', '--no-owner', url], { encoding: 'utf8' });
  // Comments, settings of the session, and commands that only psql knows.
  return dumped.replaceAll(/^(?:--|SET |SELECT |\\|$).*\n/gm, '');
}

/** Runs statements. Returns the rows, if there is only one statement. */
export async function runSql(url: string, statements: string): Promise<readonly unknown[]> {
  const client = new Client(url);
  await client.connect();
  try {
    return (await client.query<object>(statements)).rows;
  } finally {
    await client.end();
  }
}
