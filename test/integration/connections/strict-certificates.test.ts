/**
 * From 3.13 on, Python's default check refuses the servers here: their authority has no key usage. With that authority
 * in `ca.crt`, pods accept them. `host-names.test.ts` shows that the host name is still checked.
 */
import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../tools/cluster/free-port.ts';
import { BeatLab } from '../../support/beat-pod.ts';
import { plainConnection, withBroker, type TestConnection } from '../../support/connection.ts';
import { startBoundProcess, type BoundProcess } from '../../support/processes/bound-process.ts';
import { celeryPython, runPython, withGreenPools } from '../../support/celery/celery.ts';
import { makeCertificate } from '../../support/network/certificate.ts';
import { launchCelery, type LaunchOptions } from '../../support/launched-celery.ts';
import { NEWEST_PYTHON } from '../../support/python/interpreters.ts';
import { startRabbit } from '../../support/rabbitmq/rabbitmq.ts';

const { ca, certificate, key } = makeCertificate();
const [port = 0, plainPort = 0, amqpsPort = 0] = await freePorts(3);
const app = join(import.meta.dirname, '../celery/pods.py');
const trusted = { 'ca.crt': readFileSync(ca, 'utf8') };
/** These tests end at the handshake, so one database will do. */
const connectionOf = (db: number): TestConnection => plainConnection(`rediss://localhost:${port}/${db}`);
let server: BoundProcess;

beforeAll(async () => {
  const tls = ['--tls-cert-file', certificate, '--tls-key-file', key, '--tls-auth-clients', 'no'];
  const ports = ['--bind', '127.0.0.1', '--tls-port', `${port}`, '--port', `${plainPort}`];
  server = startBoundProcess(['redis-server', ...tls, ...ports, '--save', '']);
  await vi.waitFor(() => expect(server.output()).toContain('Ready to accept'), { timeout: 60_000 });
});
afterAll(() => server.stop(0));

/** Starts a pod with TLS, and sends it a task through the ports without. */
async function expectTaskToRun(db: number, options: Partial<LaunchOptions>, plainAmqpUrl?: string): Promise<void> {
  const usual = {
    app,
    pythonVersion: NEWEST_PYTHON,
    podUid: `strict-${port}-${db}`,
    connection: { ...connectionOf(db), ...trusted },
  };
  const pod = await launchCelery({ ...usual, ...options });
  try {
    await expect.poll(() => pod.output()).toMatch(/ ready\.|CertificateRefused/);
    expect(pod.output()).not.toContain('CertificateRefused');
    const client = {
      app,
      connection: withBroker(plainConnection(`redis://127.0.0.1:${plainPort}/${db}`), plainAmqpUrl),
    };
    expect(await runPython(client, "print(app.send_task('add', [1, 2]).get(timeout=90))"), pod.output()).toBe('3');
  } finally {
    await pod.stop(0);
  }
}

test.for<[string, number, Partial<LaunchOptions>]>([
  ['spawned processes', 1, { args: ['--pool-start-method=spawn'] }],
  ['gevent', 2, { pool: 'gevent', requirements: withGreenPools }],
  ['eventlet', 3, { pool: 'eventlet', requirements: withGreenPools }],
  ['a redis-py that has no option for the check', 4, { release: '5.6.3' }],
])("a pod with %s works with a Redis whose certificate fails Python's strict checks", ([, db, options]) =>
  expectTaskToRun(db, options),
);

test("a pod works with a RabbitMQ whose certificate fails Python's strict checks", async () => {
  const files = [
    `ssl_options.cacertfile = ${ca}`,
    `ssl_options.certfile = ${certificate}`,
    `ssl_options.keyfile = ${key}`,
  ];
  const rabbit = await startRabbit({ settings: [`listeners.ssl.1 = 127.0.0.1:${amqpsPort}`, ...files] });
  onTestFinished(() => rabbit.stop());
  const amqpUrl = `amqps://guest:guest@localhost:${amqpsPort}`;
  await expectTaskToRun(
    5,
    { connection: { ...connectionOf(5), ...trusted, broker: amqpUrl } },
    `amqp://guest:guest@127.0.0.1:${rabbit.port}`,
  );
});

test("Celery beat sends its periodic tasks to a Redis whose certificate fails Python's strict checks", async () => {
  const redis = new Redis(plainPort, '127.0.0.1', { db: 6 });
  onTestFinished(() => redis.disconnect());
  const lab = new BeatLab({
    python: await celeryPython({ pythonVersion: NEWEST_PYTHON }),
    app: 'periodic',
    connection: { ...connectionOf(6), ...trusted },
    redis,
    env: { ENTRIES: 'often' },
  });
  onTestFinished(() => lab.stop());
  lab.start();
  await expect.poll(() => redis.llen('celery')).toBeGreaterThan(0);
});

test("a CA that only the container image trusts must pass Python's strict certificate checks, and the pod's error recommends the Secret key ca.crt", async () => {
  const podUid = `strict-${port}-image`;
  onTestFinished(() => rmSync(`/tmp/arpeggio-${podUid}-CertificateRefused`, { force: true }));
  const env = { SSL_CERT_FILE: ca };
  const pod = await launchCelery({ app, pythonVersion: NEWEST_PYTHON, connection: connectionOf(7), podUid, env });
  await once(pod.child, 'close');
  expect(pod.output()).toMatch(/^CertificateRefused: .*key usage.*: put its CA certificate in the key ca\.crt/m);
});
