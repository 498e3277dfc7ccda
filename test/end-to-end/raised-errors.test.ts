import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { CeleryWorkflows } from '../support/celery/celery-workflows.ts';
import { runPython } from '../support/celery/celery.ts';
import { startLaunched } from '../support/launched-celery.ts';
import type { BoundProcess } from '../support/processes/bound-process.ts';
import { redisFixture } from '../support/redis/fixture.ts';

const app = join(import.meta.dirname, 'raised_errors.py');
const redis = redisFixture();
let pod: BoundProcess;
let workflows: CeleryWorkflows;

beforeAll(async () => {
  pod = await startLaunched({ app, connection: redis.connection(), podUid: 'pod', concurrency: 1 });
  workflows = await CeleryWorkflows.open(redis.connection(), 'celery');
}, 600_000);

afterAll(async () => {
  workflows.close();
  await pod.stop(0);
});

/** The state and error of each attempt in the task history that ended with an error. */
async function recordedErrors(): Promise<readonly string[]> {
  const texts = await workflows.redis.lrange(`${workflows.connection.resultKeyPrefix ?? ''}arp:record`, 0, -1);
  return texts.flatMap((text) =>
    [...text.matchAll(/"attempt":"(\w+)"[^{}]*"error":"([^"]*)"/g)].map((found) => `${found[1]} ${found[2]}`),
  );
}

const tooMany = 'HTTP Error 429: Too Many Requests';

describe('an exception that pickling would change', () => {
  test.each([
    { kind: 'http', type: 'HTTPError', message: tooMany },
    { kind: 'locked', type: 'Locked', message: 'the row is locked' },
    { kind: 'doubled', type: 'NotFound', message: 'no user' },
  ])(
    'keeps its name and message in the status, the history and `retry.when`: $type',
    async ({ kind, type, message }) => {
      const retry = {
        maxRetries: 1,
        backoff: '10ms',
        when: `error.type == "${type}" && error.message == "${message}"`,
      };
      const { summary } = await workflows.run({ task: 'fail', args: [kind], retry });
      expect(summary.why, pod.output()).toMatchObject({ type, message });
      const attempts = async () => (await recordedErrors()).filter((each) => each === `Raised ${type}('${message}')`);
      await expect.poll(attempts).toHaveLength(2);
    },
  );

  test("keeps them in the history and the stored state of the task's own retry", async () => {
    const { driver } = await workflows.start({ task: 'fail', args: ['http', 3_600] });
    await expect.poll(recordedErrors).toContain(`Retrying HTTPError('${tooMany}')`);
    const stored = await workflows.redis.keys(`*celery-task-meta-${driver.run.identity.uid.slice(0, 13)}*`);
    expect((await workflows.redis.mget(stored)).join()).toMatch(/"RETRY".*"exc_raised": \{"type": "HTTPError"/);
  });

  test("reaches a Celery client as Celery's replacement, which `retry.for` still matches", async () => {
    const retry = { maxRetries: 1, backoff: '10ms', for: ['OSError'] };
    const { resultId, summary } = await workflows.run({ task: 'fail', args: ['http'], retry });
    expect(summary.steps).toMatchObject([{ attempt: 1 }]);
    const source = `print(repr(app.AsyncResult('${resultId}').result))`;
    expect((await runPython({ app, connection: redis.connection() }, source)).trim()).toBe('OSError()');
  });
});
