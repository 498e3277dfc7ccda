import { describe, expect, test } from 'vitest';
import { compactLauncherProtocol, launcherProtocol } from '#core/celery/launcher-protocol.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { buildDeployment, type DeploymentInputs, type DesiredDeployment } from '#operator/desired/deployment.ts';
import { keepTemplate, type TemplateInputs } from '#operator/desired/keep-template.ts';

const celery = { runtime: 'Celery', celery: { app: 'shop', pool: 'prefork' } };

function replaced(deployment: DesiredDeployment, from: string, to: string): DesiredDeployment {
  return JSON.parse(JSON.stringify(deployment).replace(from, to)) as DesiredDeployment;
}

function poolWith(fields: object) {
  const pool = {
    metadata: { name: 'shop', namespace: 'ml', uid: 'u', generation: 2 },
    spec: { queues: ['cpu'], image: 'shop:1', concurrency: 4, drainTimeout: '1m', ...fields },
  } as unknown as WorkerPool;
  const connection = { connection: 'arpeggio', connectionVersion: 's/1' };
  const build = (inputs: Partial<DeploymentInputs> = {}) =>
    buildDeployment(pool, { replicas: 2, queueNames: ['cpu'], defaultImage: 'worker:0', ...connection, ...inputs });
  const apply = (deployment?: DesiredDeployment, inputs: Partial<TemplateInputs> = {}, desired = build()) => {
    const usual = { specHash: 'a', operatorVersion: '2', chartValues: {}, isWorking: () => true };
    return keepTemplate(desired, { deployment, ...usual, ...inputs });
  };
  // The earlier release had another variable, another volume and another launcher.
  const built = replaced(replaced(build(), 'ARPEGGIO_POOL', 'OLD'), '"name":"tmp"', '"name":"old"');
  const earlier = apply(undefined, { operatorVersion: '1' }, replaced(built, '"eN', '"old'));
  return { build, apply, earlier };
}

describe.each([
  ['TypeScript', { runtime: 'TypeScript' }],
  ['Celery', celery],
  ['Celery behind an entrypoint', { ...celery, celery: { ...celery.celery, keep: ['Entrypoint'] } }],
])('after an operator upgrade, a worker pool (%s)', (_runtime, fields) => {
  const { build, apply, earlier } = poolWith(fields);

  describe.each([
    ['that an earlier release applied', earlier],
    ['that is already being kept', apply(earlier)],
  ])('with a pod template %s', (_origin, existing) => {
    test('keeps its old pod template while it runs tasks, and still scales', () => {
      expect(earlier.spec.template).not.toEqual(build().spec.template);
      expect(apply(existing, {}, build({ replicas: 5 })).spec).toEqual({ ...earlier.spec, replicas: 5 });
    });

    test('keeps its old pod template through a further upgrade that changes the default image', () => {
      expect(apply(existing, { operatorVersion: '3', chartValues: { image: 'b' } }).spec).toEqual(earlier.spec);
    });

    test.each([
      ['it is idle', { isWorking: () => false }, {}],
      ['it is edited', { specHash: 'b' }, {}],
      ['a queue gets another name in the broker', {}, { queueNames: ['gpu'] }],
      ['its Secret changes', {}, { connectionVersion: 's/2' }],
    ])('gets the new pod template when %s', (_when, inputs, changed) => {
      expect(apply(existing, inputs, build(changed)).spec).toEqual(build(changed).spec);
    });
  });

  test('gets the new pod template when a Helm value changes later', () => {
    expect(apply(apply(earlier), { chartValues: { image: 'b' } }).spec).toEqual(build().spec);
  });

  test('has manual edits of its Deployment reverted, whether it has the old or the new pod template', () => {
    for (const existing of [apply(earlier), apply()])
      expect(apply(replaced(existing, '"periodSeconds":', '"periodSeconds":9')).spec).toEqual(build().spec);
  });
});

describe('after an operator upgrade, a Celery pool that is running tasks', () => {
  const { build, apply, earlier } = poolWith(celery);

  test('gets new pods if the script that starts its workers was edited or uses another protocol version', () => {
    const unknown = replaced(build(), launcherProtocol.trim(), `${compactLauncherProtocol}0`);
    for (const existing of [
      replaced(earlier, 'import ', 'edited '),
      apply(undefined, { operatorVersion: '1' }, unknown),
    ])
      expect(apply(existing).spec).toEqual(build().spec);
  });

  test('gets new pods when one of its queues sets `inFlightRecord: Synchronous`', () => {
    const desired = build({ synchronousQueues: ['cpu'] });
    expect(apply(earlier, {}, desired).spec).toEqual(desired.spec);
  });
});
