import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { runPython, testedReleases } from '../../support/celery/celery.ts';
import { plainConnection, withAccount } from '../../support/connection.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

/** The round trips that a Celery pool saves for each task change nothing else. */

const storing = new URL('../celery/storing.py', import.meta.url).pathname;
const pods = new URL('../celery/pods.py', import.meta.url).pathname;
const server = redisFixture();
const within = { timeout: 60_000, interval: 20 };

type Outcomes = Readonly<Record<string, { readonly effects: unknown; readonly trips: number }>>;

const savedTrips: Readonly<Record<string, number>> = {
  'a value': 1,
  'for ever': 1,
  pickled: 1,
  'under a given id': 1,
  'under a given id after SUCCESS': 1,
  // Celery encodes the value only after it has looked.
  'no JSON': 1,
  'when scripts are refused': -1,
};

test.each(testedReleases)(
  "a worker pod stores and publishes a task's result just as plain Celery %s does",
  async (release) => {
    // The comparison reads all keys of its database.
    const url = server.url(1 + testedReleases.indexOf(release));
    await server.client().acl('SETUSER', 'plain', 'on', '>plain', '~*', '&*', '+@all', '-@scripting');
    const options = {
      app: storing,
      release,
      connection: plainConnection(url),
      env: { PYTHONPATH: join(REPOSITORY, 'python') },
    };
    const source = `import storing; storing.compare('${withAccount(url, 'plain:plain')}')`;
    const [celery, ours] = JSON.parse(await runPython(options, source)) as [Outcomes, Outcomes];
    expect(celery['a value']).toMatchObject({ trips: 2, effects: { heard: [{ status: 'SUCCESS', result: 'é' }] } });
    for (const [name, { effects, trips }] of Object.entries(celery))
      expect.soft(ours[name], name).toEqual({ effects, trips: trips - (savedTrips[name] ?? 0) });
  },
);

test("a delayed write of the state RETRY never overwrites the final state of the task's next attempt", async () => {
  const rows = [
    ['', '', 'sent', '', 'RETRY'],
    ['STARTED', 'PROGRESS', 'writing', '', 'RETRY'],
    ['FAILURE', '', 'sent', '', 'RETRY'],
    ['SUCCESS', '', 'sent', '', 'SUCCESS'],
    ['', 'SUCCESS', 'writing', '', 'SUCCESS'],
    ['STARTED', 'FAILURE', 'sent', '', 'FAILURE'],
    ['FAILURE', 'FAILURE', 'writing', '', 'FAILURE'],
    ['STARTED', 'REVOKED', 'sent', '', 'REVOKED'],
    ['STARTED', '', 'sent', 'read', 'RETRY'],
    ['', 'SUCCESS', 'writing', 'read', 'SUCCESS'],
    ['STARTED', 'FAILURE', 'sent', 'read', 'FAILURE'],
    ['', 'SUCCESS', 'writing', 'read and script', 'SUCCESS'],
    ['STARTED', '', 'sent', 'read and script', 'RETRY'],
  ];
  const connection = plainConnection(server.url(1));
  const source = `import json, storing
print(json.dumps([[*row[:4], storing.state_after_retry(*row[:4])] for row in ${JSON.stringify(rows)}]))`;
  const env = { PYTHONPATH: join(REPOSITORY, 'python') };
  expect(JSON.parse(await runPython({ app: storing, connection, env }, source))).toEqual(rows);
});

function message(id: string, task = 'nap', args: readonly unknown[] = [id, 0]): string {
  const argsText = JSON.stringify(args) as JsonText;
  return encodeTaskMessage({ id, task, argsText, kwargsText: '{}' as JsonText, queue: 'celery', deliveryTag: id });
}

test('with late acks a worker acknowledges a message after storing the result, and with early acks at once', async () => {
  const client = server.client();
  // Before anybody talks: ioredis breaks if the first watched command arrives together with the answer to MONITOR.
  await client.ping();
  const monitor = await client.monitor();
  onTestFinished(() => monitor.disconnect());
  const pod = await startLaunched({ app: pods, connection: server.connection(), podUid: 'pod' });
  onTestFinished(async () => {
    await pod.stop(0);
  });
  const seen: string[][] = [];
  monitor.on('monitor', (_time: string, words: string[]) => seen.push(words));
  let sent = 0;
  /** Resolves to what Redis was told about each of these tasks. */
  const run = async (count: number, make: (id: string) => string = message): Promise<readonly string[]> => {
    const ids = Array.from({ length: count }, () => `task-${(sent += 1)}`);
    await server.brokerKeys().lpush('celery', ...ids.map((id) => make(id)));
    await expect.poll(() => server.resultKeys().exists(ids.map((id) => `celery-task-meta-${id}`)), within).toBe(count);
    await expect.poll(() => server.brokerKeys().keys('unacked:*'), within).toEqual([]);
    await client.echo(`end-${sent}`);
    await expect.poll(() => seen, within).toContainEqual(['echo', `end-${sent}`]);
    return ids.map((id) => storyOf(id, seen));
  };

  const busy = await run(20);
  expect(busy).toContain('result within');
  // A report of the worker may take an acknowledgement along.
  expect(busy.filter((story) => !/^result( within| alone)?$/.test(story))).toEqual([]);
  // The worker also asks now and then by itself, so one try may meet such a request.
  await expect.poll(() => run(1), within).toEqual(['result alone']);
  await client.set('open', '1');
  expect((await run(5, (id) => message(id, 'wait early', [id]))).join()).not.toContain('within');
});

function storyOf(id: string, commands: readonly (readonly string[])[]): string {
  const tag = commands.find(([name, , , entry]) => name === 'HSET' && entry?.includes(`"${id}"`))?.[2] ?? 'no tag';
  const events = commands.flatMap(([name, ...words]) => {
    if (name === 'EVAL' && words[2] === `${server.connection().resultKeyPrefix}celery-task-meta-${id}`)
      return ['result'];
    if (name === 'EVALSHA' && words.at(-1)?.includes(`"ended": ["${tag}"]`)) return ['within'];
    return name === 'EVALSHA' && words.at(-1) === tag ? ['alone'] : [];
  });
  // A script that Redis does not know yet is called twice.
  return [...new Set(events)].join(' ');
}
