import { expect, test } from 'vitest';
import { launcherProtocol } from '#core/celery/launcher-protocol.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DesiredDeployment } from '#operator/desired/deployment.ts';
import { keepLauncher } from '#operator/desired/keep-launcher.ts';
import { launcher, withoutWhiteSpace, type Launcher } from '#operator/desired/runtimes/launcher.ts';
import type { Deployment } from '#operator/observed/observed-objects.ts';

const older: Launcher = { words: [`${launcherProtocol}print('an earlier release')`], probe: 'its own probe' };

function desiredOf(spec: Partial<WorkerPoolSpec> = {}, replicas = 2): DesiredDeployment {
  const metadata = { name: 'shop', namespace: 'ml', uid: 'u', resourceVersion: '1', generation: 1 };
  const given = { queues: ['cpu'], runtime: 'Celery', image: 'shop:1', concurrency: 4, drainTimeout: '1m', ...spec };
  const pool = {
    metadata,
    spec: { ...given, celery: { app: 'shop', pool: 'prefork', ...spec.celery } },
  } as unknown as WorkerPool;
  return buildDeployment(pool, { replicas, queueNames: ['cpu'], connection: 'arpeggio', defaultImage: 'worker:0' });
}

function withTexts<T>(deployment: T, from: Launcher, to: Launcher): T {
  const textOf = (words: readonly string[]): string => JSON.stringify(words).slice(1, -1);
  const text = JSON.stringify(deployment)
    .replace(textOf(from.words), () => textOf(to.words))
    .replace(textOf([from.probe]), () => textOf([to.probe]));
  return JSON.parse(text) as T;
}

/** A Deployment as an operator with this launcher made it. */
function madeWith(own: Launcher, edited = own): Deployment {
  const made = keepLauncher(withTexts(desiredOf(), launcher, own), { isWorking: false });
  return withTexts(made, own, edited) as Deployment;
}

function launcherOf({ spec }: DesiredDeployment): object {
  const { command, startupProbe } = spec.template.spec?.containers[0] ?? {};
  return { words: command?.slice(2), probe: startupProbe?.exec?.command?.at(-1) };
}

test.each([
  { why: 'pods that work keep it', isWorking: true, kept: true },
  { why: 'pods that work keep it when their number changes', isWorking: true, replicas: 5, kept: true },
  { why: 'idle pods get the new one', isWorking: false, kept: false },
  { why: 'pods that are replaced anyway get the new one', isWorking: true, spec: { image: 'shop:2' }, kept: false },
  {
    why: 'one that the operator does not understand is replaced',
    deployment: madeWith({ ...older, words: [launcherProtocol.replace('1', '10')] }),
    isWorking: true,
    kept: false,
  },
  {
    why: 'one that somebody edited is replaced',
    deployment: madeWith(older, { ...older, words: [...older.words, 'edited'] }),
    isWorking: true,
    kept: false,
  },
  {
    why: 'one whose probe somebody edited is replaced',
    deployment: madeWith(older, { ...older, probe: 'edited' }),
    isWorking: true,
    kept: false,
  },
  { why: 'a new pool gets the new one', deployment: undefined, isWorking: true, kept: false },
])('the launcher of an earlier release: $why', ({ isWorking, spec, replicas, kept, ...more }) => {
  const deployment = 'deployment' in more ? more.deployment : madeWith(older);
  const chosen = keepLauncher(desiredOf(spec, replicas), { isWorking, ...(deployment && { deployment }) });
  expect(launcherOf(chosen)).toEqual(kept ? older : launcher);
});

test.each([true, false])('a launcher that an entrypoint starts is kept only while its pods work: %s', (isWorking) => {
  const desired = desiredOf({ celery: { app: 'shop', pool: 'prefork', keep: ['Entrypoint'] } });
  const [own, earlier] = [launcher, older].map(({ words, probe }) => ({ words: withoutWhiteSpace(words), probe }));
  const made = keepLauncher(withTexts(desired, own!, earlier!), { isWorking: false });
  const { spec } = keepLauncher(desired, { isWorking, deployment: made });
  expect(made.spec).not.toEqual(desired.spec);
  expect(spec).toEqual(isWorking ? made.spec : desired.spec);
});
