// Runs attached workers under real monitoring agents. None exports to a host other than this file's own server.
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { withMonitoringAgents } from '../../support/celery/celery.ts';
import { launchCelery, type LaunchOptions } from '../../support/launched-celery.ts';
import { NEWEST_PYTHON } from '../../support/python/interpreters.ts';
import { packagesOf, pythonWith } from '../../support/python/venv.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const app = new URL('monitored.py', import.meta.url).pathname;
const server = redisFixture();
const collector = createServer((request, response) => request.resume().on('end', () => response.end('{}')));
const image = mkdtempSync(join(tmpdir(), 'arpeggio-image-'));
const poll = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 60_000 });
const worker = '"$0" -m celery "$@"';
let python: string;
let count = 0;

// These would ask the metadata services of clouds.
const detections = ['aws', 'azure', 'azurefunction', 'azureappservice', 'gcp', 'pcf', 'docker', 'kubernetes'];

beforeAll(async () => {
  python = await pythonWith(withMonitoringAgents, NEWEST_PYTHON);
  await once(collector.listen(0, '127.0.0.1'), 'listening');
  writeFileSync(join(image, 'shop_settings.py'), 'SHOP = "open"');
  const settings = ['developer_mode = true', ...detections.map((each) => `utilization.detect_${each} = false`)];
  writeFileSync(join(image, 'newrelic.ini'), ['[newrelic]', ...settings].join('\n'));
}, 600_000);

afterAll(() => {
  collector.close();
  rmSync(image, { recursive: true });
});

function localExports(): Record<string, string> {
  const { port } = collector.address() as AddressInfo;
  return {
    OTEL_EXPORTER_OTLP_ENDPOINT: `http://127.0.0.1:${port}`,
    OTEL_TRACES_EXPORTER: 'none',
    OTEL_METRICS_EXPORTER: 'none',
    OTEL_LOGS_EXPORTER: 'none',
    DD_TRACE_AGENT_URL: `http://127.0.0.1:${port}`,
    DD_DOGSTATSD_URL: `unix://${image}/none`,
    DD_INSTRUMENTATION_TELEMETRY_ENABLED: 'false',
    DD_REMOTE_CONFIGURATION_ENABLED: 'false',
    DD_CRASHTRACKING_ENABLED: 'false',
    NEW_RELIC_CONFIG_FILE: join(image, 'newrelic.ini'),
    NEW_RELIC_HOST: '127.0.0.1',
    NEW_RELIC_OTLP_HOST: '127.0.0.1',
    NEW_RELIC_PORT: String(port),
    NEW_RELIC_STARTUP_TIMEOUT: '60',
  };
}

/** Django's settings are only on the image's PYTHONPATH. */
async function startPod(agent: string, script: string, options: Partial<LaunchOptions> = {}) {
  const connection = { ...server.connection((count += 1)), keyPrefix: '', resultKeyPrefix: '' };
  const clientOf = (url: string) => server.client({ db: Number(new URL(url).pathname.slice(1)) });
  const env = { ...localExports(), AGENT: agent, PYTHONPATH: image, DJANGO_SETTINGS_MODULE: 'shop_settings' };
  const file = join(image, `${count}.log`);
  writeFileSync(file, '');
  const output = (): string => readFileSync(file, 'utf8');
  const logged = `exec >>${file} 2>&1; ${script}`;
  const pod = await launchCelery({ app, python, connection, podUid: 'pod', script: logged, ...options, env });
  onTestFinished(() => pod.stop(0));
  const runTask = async (): Promise<unknown> => {
    const texts = { argsText: '[]' as JsonText, kwargsText: '{}' as JsonText };
    const message = encodeTaskMessage({ id: 'one', task: 'describe', ...texts, queue: 'celery', deliveryTag: 'one' });
    await clientOf(connection.broker).lpush('celery', message);
    const results = clientOf(connection.results);
    const stored = () => results.get('celery-task-meta-one');
    await poll(async () => (await stored()) ?? output()).toMatch(/^\{/);
    return (JSON.parse((await stored()) ?? '') as { result: unknown }).result;
  };
  return { ...pod, output, runTask };
}

/** Starts the worker with the variable that OpenTelemetry's operator gives it. */
function injected(): string {
  const folder = join(packagesOf(python), 'opentelemetry/instrumentation/auto_instrumentation');
  return `export PYTHONPATH=${folder}:$PYTHONPATH; exec ${worker}`;
}

const under = (program: string): string => `exec "\${0%/*}"/${program} ${worker}`;

test.each([
  { agent: 'opentelemetry', script: injected },
  { agent: 'opentelemetry', script: () => under('opentelemetry-instrument') },
  { agent: 'sentry and opentelemetry', script: injected },
  { agent: 'datadog', script: () => under('ddtrace-run') },
  { agent: 'newrelic', script: () => under('newrelic-admin run-program') },
])('$agent traces tasks but no call of the launcher, and no signature differs (%#)', async ({ agent, script }) => {
  const pod = await startPod(agent, script());
  expect(await pod.runTask()).toMatchObject({ isTraced: true });
  await pod.stop(60_000);
  const roots = new Set(pod.output().match(/^root span .*/gm));
  expect(roots.size > 0, "Celery's own calls have root spans").toBe(agent !== 'newrelic');
  expect([...roots].filter((each) => each.includes('arpeggio_'))).toEqual([]);
  expect(pod.output()).not.toMatch(/parameters differ|Error in sitecustomize/);
});

test("Django has the settings on the image's PYTHONPATH if OpenTelemetry instruments it before Celery is imported", async () => {
  const pod = await startPod('opentelemetry', `export OTEL_PYTHON_DISABLED_INSTRUMENTATIONS=celery; ${injected()}`);
  expect(await pod.runTask()).toMatchObject({ shop: 'open' });
});

test('the watchdog ends a frozen worker that is process 1 of its container', async () => {
  const commandPrefix = ['unshare', '--pid', '--mount-proc', '--kill-child'] as const;
  const options = { pool: 'solo', commandPrefix, settings: { hangingSeconds: 3 } } as const;
  const pod = await startPod('opentelemetry', injected(), options);
  expect(await pod.attached?.probe()).toBe(true);
  process.kill(Number(readFileSync(`/proc/${pod.pid}/task/${pod.pid}/children`, 'utf8')), 'SIGSTOP');
  await poll(() => pod.child.exitCode).toBe(64);
  expect(pod.attached?.terminationMessage()).toMatch(/^WorkerStalled: /);
});
