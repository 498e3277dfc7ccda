import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { callRedis } from '../../support/redis/call.ts';
import { masterName, startSentinelRedis, type SentinelRedis } from '../../support/redis/sentinel.ts';
import { openLabOnRedis, type LabOnRedis } from '../../support/workflow-lab.ts';

let watched: SentinelRedis;
let lab: LabOnRedis;
let operator: RunningOperator;
beforeAll(async () => {
  watched = await startSentinelRedis();
  const connection = {
    broker: watched.url(1),
    results: watched.url(),
    keyPrefix: 'jobs:',
    resultKeyPrefix: 'results:',
  };
  lab = await openLabOnRedis('sentinel', { ...connection, masterName });
  operator = await startTestOperator(lab.chart);
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
  await watched.stop();
});

const namesOf = (name: string): readonly string[] => [1, 2, 3, 4].map((each) => `${name}-${each}`);
const callsOf = (names: readonly string[]): readonly number[] => names.map((name) => lab.calls(name).length);

async function createChord(name: string): Promise<readonly string[]> {
  const names = namesOf(name);
  const header = names.map((each) => ({ task: 'gate', args: [each] }));
  await lab.space.create('Workflow', name, { chord: { header, body: { task: 'echo' } } });
  return names;
}

test('a running chord survives a Sentinel fail-over, and its tasks whose state had reached the replica run only once', async () => {
  const names = await createChord('whole');
  const [first = '', second = '', third = '', last = ''] = names;
  lab.open(first);
  lab.open(second);
  await lab.untilStatus('whole', ({ done }) => done === 2);
  for (const each of [third, last]) await lab.untilCalled(each);
  await watched.untilReplicated();
  await watched.killMaster();
  lab.open(third);
  lab.open(last);
  const { result } = await lab.untilState('whole', 'Succeeded');
  expect(result).toEqual([names]);
  expect(callsOf(names)).toEqual([1, 1, 1, 1]);
  await watched.restartKilled();
  await watched.untilReplicated();
});

test("after a Sentinel fail-over, a chord's tasks whose state had not reached the replica run again, and the chord ends", async () => {
  const names = await createChord('cut');
  const [first = '', second = '', third = '', last = ''] = names;
  const kept = `results:arp:r:${await lab.uidOf('cut')}:o`;
  const server = `redis://127.0.0.1:${await watched.master()}`;
  lab.open(first);
  await expect.poll(() => callRedis(server, 'HLEN', kept)).toBe(1);
  for (const each of names) await lab.untilCalled(each);
  await watched.untilReplicated();
  await watched.cutReplication();
  lab.open(second);
  lab.open(third);
  await expect.poll(() => callRedis(server, 'HLEN', kept)).toBe(3);
  await watched.killMaster();
  // The operator knows the results, and sends again what was on its way.
  const { lost } = await lab.untilStatus('cut', (status) => status.lost !== undefined);
  expect(lost).toEqual({ times: 1, sentAgain: 1, runAgain: 0 });
  // The new master knows messages whose end it has not heard of, so their worker runs them again.
  for (const each of [second, third, last]) await lab.untilCalled(each, 2);
  lab.open(last);
  const { result } = await lab.untilState('cut', 'Succeeded');
  expect(result).toEqual([names]);
  expect(callsOf(names)).toEqual([1, 2, 2, 2]);
});
