// `examples/hosted-api`, and the errors of the clients that `docs/start/hosted-api.md` names, against a local API.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { taskQueueSpecSchema } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { pythonWith } from '../../support/python/venv.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const clients = ['openai==3.80.0', 'anthropic==2.25.0', 'httpx==0.29.0', 'requests==2.34.2', 'aiohttp==3.14.5'];
const requirements = ['celery[redis]==5.7.0', ...clients];
const example = join(REPOSITORY, 'examples/hosted-api');
const firstSpecIn = (file: string): Record<string, unknown> =>
  (parseAllDocuments(readFileSync(join(example, file), 'utf8'))[0]?.toJS() as { spec: Record<string, unknown> }).spec;
const redis = redisFixture();

let refusals = 0;
const api = createServer((_request, response) => {
  refusals -= 1;
  const body = refusals >= 0 ? { error: { message: 'slow down' } } : { choices: [{ message: { content: 'short' } }] };
  response.writeHead(refusals >= 0 ? 429 : 200, { 'retry-after': '2', 'content-type': 'application/json' });
  response.end(JSON.stringify(body));
});
const apiUrl = (): string => `http://127.0.0.1:${(api.address() as AddressInfo).port}`;

beforeAll(() => once(api.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void api.close());

test("the example's Workflow gets all its answers although OpenAI's client is refused twice", async () => {
  const app = join(example, 'tasks.py');
  const connection = redis.connection();
  const spec = taskQueueSpecSchema.parse(firstSpecIn('pools.yaml'));
  await new RedisBroker(brokerOf(connection)).setRules(new Map([['prompts', trafficRulesOf(spec)]]));
  const env = { OPENAI_BASE_URL: apiUrl(), OPENAI_API_KEY: 'unused', MODEL: 'model' };
  const pod = { podUid: 'prompts', queues: ['prompts'], pool: 'threads', concurrency: 16 } as const;
  const worker = await startLaunched({ app, connection, requirements, env, ...pod });
  onTestFinished(() => worker.stop());
  const workflows = await CeleryWorkflows.open(connection, 'prompts');
  onTestFinished(() => workflows.close());
  refusals = 2;
  const { result } = await workflows.run(firstSpecIn('workflow.yaml'));
  expect(JSON.parse(result)).toEqual(['short', 'short', 'short']);
  expect(refusals).toBe(-3);
});

const readErrors = `
import asyncio, json, sys, urllib.request
import aiohttp, anthropic, httpx, openai, requests
from arpeggio_launcher.http_errors import retry_after_ms, status_of

url = sys.argv[1]
options = {'base_url': url, 'api_key': 'unused', 'max_retries': 0}

async def with_aiohttp():
    async with aiohttp.ClientSession(raise_for_status=True) as session:
        await session.get(url)

def read(call):
    try:
        call()
    except Exception as error:
        return [type(error).__name__, status_of(error), retry_after_ms(error)]

print(json.dumps([read(call) for call in [
    lambda: openai.OpenAI(**options).chat.completions.create(model='model', messages=[]),
    lambda: anthropic.Anthropic(**options).messages.create(model='model', max_tokens=1, messages=[]),
    lambda: httpx.get(url).raise_for_status(),
    lambda: requests.get(url).raise_for_status(),
    lambda: urllib.request.urlopen(url),
    lambda: asyncio.run(with_aiohttp()),
]]))`;

test('the launcher reads the status and Retry-After from the error of each client', async () => {
  refusals = Infinity;
  const python = await pythonWith(requirements);
  const options = { cwd: join(REPOSITORY, 'python'), env: { PYTHONDONTWRITEBYTECODE: '1' } };
  const { stdout } = await promisify(execFile)(python, ['-c', readErrors, apiUrl()], options);
  const types = [
    'RateLimitError',
    'RateLimitError',
    'HTTPStatusError',
    'HTTPError',
    'HTTPError',
    'ClientResponseError',
  ];
  expect(JSON.parse(stdout)).toEqual(types.map((type) => [type, 429, 2_000]));
});
