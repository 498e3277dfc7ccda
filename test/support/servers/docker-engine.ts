// Detects whether Docker is available, so that tests can decide whether to run a server in a container.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { request } from 'node:http';

const PING_TIMEOUT_MS = 20_000;
const DEFAULT_SOCKET = '/var/run/docker.sock';

let availability: Promise<boolean> | undefined;

/** Whether a Docker engine responds at `DOCKER_HOST` or at the default socket. The result is cached for the process. */
export function isDockerAvailable(): Promise<boolean> {
  availability ??= probe(process.env['DOCKER_HOST']);
  return availability;
}

function probe(host: string | undefined): Promise<boolean> {
  if (host !== undefined && !host.startsWith('unix://')) return probeWithCli();
  const socketPath = host?.slice('unix://'.length) ?? DEFAULT_SOCKET;
  return existsSync(socketPath) ? ping(socketPath) : Promise.resolve(false);
}

function ping(socketPath: string): Promise<boolean> {
  return new Promise((resolve) => {
    const call = request({ socketPath, path: '/_ping', timeout: PING_TIMEOUT_MS }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    call.once('timeout', () => call.destroy(new Error('no answer')));
    call.once('error', () => resolve(false));
    call.end();
  });
}

function probeWithCli(): Promise<boolean> {
  return new Promise((resolve) => {
    execFile('docker', ['info', '--format', '{{.ID}}'], { timeout: PING_TIMEOUT_MS }, (error) =>
      resolve(error === null),
    );
  });
}
