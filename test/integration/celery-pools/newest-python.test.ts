/** What only the newest Python can show. Other files run some of their cases on it with `NEWEST_PYTHON`. */
import { execFile } from 'node:child_process';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { inspectionResultOf } from '#cli/kubectl/init/inspection-result.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { launcher } from '#operator/desired/runtimes/launcher.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { celeryPython, withPythonChecks } from '../../support/celery/celery.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { startLocalCelery } from '../../support/celery/local-celery.ts';
import { NEWEST_PYTHON } from '../../support/python/interpreters.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const run = promisify(execFile);
const redis = redisFixture();
const options = { app: join(import.meta.dirname, '../celery/newest_python.py'), pythonVersion: NEWEST_PYTHON };

// This runs a whole suite, which can take longer than the default timeout while other test files use the CPU.
test('the tests in python/tests pass on the newest Python', { timeout: 900_000 }, async ({ signal }) => {
  const python = await celeryPython({ ...options, requirements: withPythonChecks });
  const words = ['-B', '-m', 'pytest', '--quiet', '-p', 'no:cacheprovider', 'python/tests'];
  const { stdout } = await run(python, words, { cwd: REPOSITORY, signal }).catch(
    (error: unknown) => error as { stdout: string },
  );
  expect(stdout).toMatch(/^\d+ passed/m);
  expect(stdout).not.toMatch(/^(FAILED|ERROR) /m);
});

test('on the newest Python, `arpeggio init` detects a celery-singleton task whose type annotations cannot be resolved at run time', async () => {
  const words = ['-B', '-c', ...launcher.words, describeAppProtocol.option, 'newest_python'];
  const { stdout } = await run(await celeryPython(options), words, { cwd: dirname(options.app) });
  expect(inspectionResultOf({}, stdout.split('\n'))).toMatchObject({
    app: { locks: { double: { library: 'celery-singleton', parameters: [{ name: 'number' }] } } },
  });
});

const canvas = {
  chain: [
    { group: [1, 2].map((number) => ({ task: 'double', args: [number] })) },
    { task: 'squares' },
    { task: 'version' },
  ],
};
const result = [[4, 16], NEWEST_PYTHON];

test('a pod on the newest Python runs tasks that have unresolvable type annotations, use asyncio or start child processes', async () => {
  const connection = redis.connection(1);
  const pod = await startLaunched({ ...options, connection, podUid: 'pod', pool: 'threads' });
  onTestFinished(() => pod.stop(0));
  const workflows = await CeleryWorkflows.open(connection, 'celery');
  onTestFinished(() => workflows.close());
  expect(JSON.parse((await workflows.run(canvas)).result), pod.output()).toEqual(result);
});

test.for([false, true])(
  '`arpeggio run` on the newest Python runs tasks with unresolvable type annotations (spawned processes, as on macOS: %s)',
  async (spawns) => {
    const connection = redis.connection(2);
    const local = await startLocalCelery({ ...options, connection, concurrency: 1, spawns });
    onTestFinished(() => local.stop());
    const workflows = CeleryWorkflows.overLocal(connection, local);
    onTestFinished(() => workflows.close());
    expect(JSON.parse((await workflows.run(canvas)).result), local.output()).toEqual(result);
  },
);
