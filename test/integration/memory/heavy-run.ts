import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeFailure } from '#core/runs/workflow/state/failure.ts';
import { systemClock } from '#io/system-clock.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { memoryLimitsFor, payloadsWithin } from '#operator/engine/memory/memory-limits.ts';
import { RunsMemory } from '#operator/engine/memory/runs-memory.ts';
import { peakResidentMb } from '../../../tools/bench/process-usage.ts';
import { RunWorld } from '../../scenarios/run-world.ts';
import { redisClient } from '../../support/runs/run-stores.ts';

/**
 * The engine of an operator with so much memory, on a real Redis, and nothing else in the process: a run whose tasks return
 * results of 1 MB each, made within Redis, and one more step that gets them all. Taken up anew half way. Tells how it ended
 * and the most that the process took up.
 */
const [url = '', tasks = '0', memoryBytes = '0'] = process.argv.slice(2);
const client = redisClient(url);
const shares = memoryLimitsFor(Number(memoryBytes));
// With the condition nobody knows that the list is needed, so the map does not stop early.
const spec = { chain: [{ map: { task: 'big', range: Number(tasks) } }, { task: 'count', when: 'true' }] };
const world = new RunWorld();
const ports = () => ({
  store: new RedisRunStore({ client, prefix: '' }),
  results: new RedisResultStore({ client, openSubscriber: () => redisClient(url), prefix: '' }),
  memory: new RunsMemory(shares),
  payloadLimits: payloadsWithin(defaultPayloadLimits, shares),
  clock: systemClock,
  broker: { ...world.ports().broker, find: (_queue: string, ids: ReadonlySet<string>) => Promise.resolve(ids) },
});

const [before = '', after = ''] = encodeResultMeta({
  id: 'ID',
  status: 'SUCCESS',
  resultText: '"RESULT"' as JsonText,
  dateDone: null,
}).split('RESULT');
const finish = `
local text = ARGV[1] .. string.rep('x', 1000000) .. ARGV[2]
redis.call('SET', KEYS[1], text)
redis.call('PUBLISH', KEYS[1], text)`;

const idleBytes = process.memoryUsage().rss;
let engine = await world.engine(ports());
let driver = await world.begin(engine, spec);
let done = 0;
while (driver.run.view.evaluation.stage !== 'Ended') {
  const message = await client.rpop('q');
  if (message === null) {
    await new Promise((resolve) => setTimeout(resolve, 10));
    continue;
  }
  const decoded = decodeTaskMessage(message);
  if (!decoded.ok) throw new Error(decoded.error.message);
  await client.eval(finish, 1, `celery-task-meta-${decoded.value.id}`, before, after.replace('ID', decoded.value.id));
  done += 1;
  if (done !== Math.floor(Number(tasks) / 2)) continue;
  engine.close();
  engine = await world.engine(ports());
  driver = await world.begin(engine, spec);
}
const { plan, view } = driver.run;
const count = plan.steps.findIndex((step) => step.kind === 'Task' && step.task === 'count');
// On Linux, a process inherits `maxRSS` from its parent, so that figure would be the size of the test runner.
const grownBytes = peakResidentMb(process.pid) * 1e6 - idleBytes;
process.stdout.write(JSON.stringify({ done, grownBytes, why: decodeFailure(view.state.kept.get(count)).exc }));
process.exit(0);
