// Installs and starts Flower, Celery's monitoring tool, for the tests that check that it works with Arpeggio's workers.
import { freePort } from '../../../tools/cluster/free-port.ts';
import type { TestConnection } from '../connection.ts';
import { startBoundProcess } from '../processes/bound-process.ts';
import { NEWEST_PYTHON } from '../python/interpreters.ts';
import { pythonWith } from '../python/venv.ts';
import { celeryEnvironment } from './celery.ts';

const requirements = ['flower==2.2.0', 'celery[redis]==5.7.0', 'kombu==5.7.0', 'billiard==4.3.2', 'redis==8.1.0'];
const READY_TIMEOUT_MS = 120_000;

export interface Flower {
  /** The base URL, without a trailing slash. */
  readonly url: string;
  stop(): Promise<void>;
}

/** Creates Flower's Python environment, unless it exists. */
export function provideFlower(): Promise<string> {
  return pythonWith(requirements, NEWEST_PYTHON);
}

/** Starts an unmodified Flower, and resolves when its health check passes. */
export async function startFlower(connection: TestConnection): Promise<Flower> {
  const python = await provideFlower();
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const args = ['--broker', connection.broker, 'flower', '--address=127.0.0.1', `--port=${port}`];
  const program = startBoundProcess([python, '-m', 'celery', ...args], { env: celeryEnvironment(connection) });
  const end = Date.now() + READY_TIMEOUT_MS;
  while (!(await isHealthy(`${url}/healthcheck`))) {
    if (program.child.exitCode !== null || Date.now() > end) throw new Error(`no Flower: ${program.output()}`);
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  return { url, stop: () => program.stop() };
}

async function isHealthy(url: string): Promise<boolean> {
  return fetch(url).then(
    ({ ok }) => ok,
    () => false,
  );
}
