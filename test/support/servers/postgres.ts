// Installs PostgreSQL from conda-forge, and starts a throwaway server for a test.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getuid } from 'node:process';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { TestCertificate } from '../network/certificate.ts';
import { condaPackages } from '../../../tools/cluster/conda-packages.ts';
import { endWithTests } from '../processes/end-with-tests.ts';

/** A PostgreSQL on the loopback address, with an empty database. */
export interface RunningPostgres {
  readonly url: string;
  stop(): Promise<void>;
}

/**
 * PostgreSQL refuses to run as root. It then runs as `nobody`, who cannot read root's home folder, so it is installed
 * elsewhere.
 */
const nobody = 65_534;
const isRoot = getuid?.() === 0;
const account = isRoot ? { uid: nobody, gid: nobody } : {};

export function providePostgres(): Promise<string> {
  const folder = isRoot ? join(tmpdir(), 'arpeggio-postgresql-17') : 'postgresql-17';
  return condaPackages(folder, ['postgresql=17']);
}

/** Starts a server. With a certificate, it also accepts TLS. */
export async function startPostgres(certificate?: TestCertificate): Promise<RunningPostgres> {
  const programs = join(await providePostgres(), 'bin');
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-postgres-'));
  if (isRoot) chownSync(folder, nobody, nobody);
  const data = join(folder, 'data');
  const options = { ...account, cwd: folder, env: { PATH: programs, LC_ALL: 'C' } };
  const initdb = spawnSync(
    join(programs, 'initdb'),
    ['--pgdata', data, '--username', 'test', '--auth', 'trust', '--encoding', 'UTF8', '--no-sync'],
    { ...options, encoding: 'utf8' },
  );
  if (initdb.status !== 0) throw new Error(`initdb ended with ${String(initdb.status)}: ${initdb.stderr.slice(-800)}`);
  const settings = ['listen_addresses=127.0.0.1', `port=${port}`, `unix_socket_directories=${folder}`, 'fsync=off'];
  if (certificate !== undefined) settings.push(installCertificate(certificate, data));
  const server = spawn(join(programs, 'postgres'), ['-D', data, ...settings.flatMap((each) => ['-c', each])], {
    ...options,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const stderr: string[] = [];
  server.stderr.on('data', (text: Buffer) => stderr.push(text.toString('utf8')));
  endWithTests(server);
  await until('PostgreSQL takes connections', 60_000, () => {
    if (server.exitCode !== null) throw new Error(`postgres has ended: ${stderr.join('').slice(-800)}`);
    return Promise.resolve(stderr.join('').includes('ready to accept connections'));
  });
  return {
    url: `postgres://test@127.0.0.1:${port}/postgres`,
    stop: async () => {
      // SIGINT requests a fast shutdown. SIGKILL would leave the server's child processes behind.
      if (server.exitCode === null && server.kill('SIGINT')) await once(server, 'exit');
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/**
 * Copies the certificate and key to their default paths in the data folder, and returns the setting that enables TLS.
 */
function installCertificate({ certificate, key }: TestCertificate, data: string): string {
  for (const [name, source] of Object.entries({ 'server.crt': certificate, 'server.key': key })) {
    writeFileSync(join(data, name), readFileSync(source), { mode: 0o600 });
    if (isRoot) chownSync(join(data, name), nobody, nobody);
  }
  return 'ssl=on';
}
