import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { findPoolProblem, judgePoolReady } from '#operator/conditions/pool-ready.ts';
import { judgeStuck } from '#operator/conditions/pool-stuck.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { podFactsOf } from '#operator/observed/workers/pod-facts.ts';

const completed = { state: { terminated: { exitCode: 0 } } };
const initializing = { state: { waiting: { reason: 'PodInitializing' } } };
const crashed = (exitCode: number, message: string) => ({
  restartCount: 2,
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: { exitCode, message } },
});

function factsOf(init: object, worker: object) {
  const status = {
    initContainerStatuses: [{ name: 'arpeggio-attach', ...init }],
    containerStatuses: [{ name: 'worker', ...worker }],
  };
  const pod = { metadata: { name: 'a', creationTimestamp: new Date(1_000).toISOString() }, status } as unknown as Pod;
  const counts = { replicas: 1, readyReplicas: 0, isUpToDate: true };
  return { namespace: 'ml', runtime: 'Celery' as const, image: 'shop:1', pods: [podFactsOf(pod)], ...counts };
}

const missed = crashed(1, "Traceback …\nKeyError: 'No such transport: launcher-not-attached'");

test.each<[string, [object, object], string, RegExp]>([
  ['the launcher has missed its worker', [completed, missed], 'LauncherNotAttached', /PYTHONPATH.*spec\.celery\.app/],
  [
    'the launcher refuses its command, and a shell changes the exit code',
    [completed, crashed(0, 'LauncherNotAttached: it starts a beat')],
    'LauncherNotAttached',
    /^it starts a beat; see kubectl logs/,
  ],
  ['a shell hides another refusal', [completed, crashed(143, 'CeleryTooOld: upgrade')], 'CeleryTooOld', /^upgrade/],
  [
    'its image has no shell',
    [crashed(128, 'exec: "sh": executable file not found in $PATH'), initializing],
    'LauncherNotAttached',
    /has no sh/,
  ],
  [
    'its start script is missing',
    [completed, crashed(128, 'exec: "/start": stat /start: no such file or directory')],
    'ContainerCrashing',
    /\/start/,
  ],
  [
    'its image does not exist',
    [{ state: { waiting: { reason: 'ImagePullBackOff' } } }, initializing],
    'ImagePullFailed',
    /shop:1/,
  ],
])('a pool without `celery.app` names the cause if %s', (_what, [init, worker], reason, says) => {
  const ready = judgePoolReady(factsOf(init, worker));
  expect(ready).toMatchObject({ status: 'False', reason, message: expect.stringMatching(says) as string });
});

test('`why` gives the remedy and the log of a worker that the launcher has missed', () => {
  const status = { conditions: [judgePoolReady(factsOf(completed, missed))] };
  const pool = { metadata: { name: 'pool', namespace: 'ml' }, spec: { queues: [], replicas: 1 }, status };
  const { sentence, command } = whyPool(pool as unknown as WorkerPool);
  expect(sentence).toMatch(/append to PYTHONPATH.*spec\.celery\.app/);
  expect(command).toMatch(/^kubectl logs/);
});

test('a start script that runs for an hour is reported as slow, and never as a worker that is not attached', () => {
  const facts = factsOf(completed, { state: { running: {} } });
  expect(findPoolProblem(facts)).toBeUndefined();
  expect(judgeStuck(facts, 3_600_000).stuck).toMatchObject({
    reason: 'Progressing',
    message: expect.stringMatching(/has not been ready.*If its log has the text launcher-not-attached/) as string,
  });
});
