import { describe, expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { verifyTimeoutMs } from '#core/pools/scaling/verify-template.ts';
import type { PodFacts } from '#operator/conditions/pod-facts.ts';
import type { PoolReadyFacts } from '#operator/conditions/pool-ready-facts.ts';
import { judgePoolReady } from '#operator/conditions/pool-ready.ts';
import { TemplateVerifier } from '#operator/controllers/worker-pool/template-verifier.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { pool } from '../../../support/fixtures/why-objects.ts';

const starting = (name: string): PodFacts => ({ name, isReady: false, isUnscheduled: false, restarts: 0 });
const ready = (name: string): PodFacts => ({ ...starting(name), isReady: true });
const crashing = (name: string, restarts = 2): PodFacts => ({
  ...starting(name),
  restarts,
  lastEnd: { exitCode: 1, reason: 'Error', message: "KeyError: 'STRIPE_API_KEY'" },
});

interface Step extends Partial<PoolReadyFacts> {
  readonly spec?: object;
  /** How many pods have the current template. Default: all. */
  readonly updated?: number;
  readonly isDeploymentBehind?: boolean;
  readonly atMs?: number;
}

/** Reconciles once for each step. With `restarts`, a new operator does each, and knows only the status. */
function follow(steps: readonly Step[], restarts = false) {
  const events: string[] = [];
  const open = () => new TemplateVerifier({ recordEvent: ({ type, reason }) => void events.push(`${type} ${reason}`) });
  let verifier = open();
  let status = {} as NonNullable<WorkerPool['status']>;
  const seen = steps.map(({ spec, pods = [], updated = pods.length, isDeploymentBehind, atMs = 0, ...more }) => {
    if (restarts) verifier = open();
    const object = pool('cpu', status, spec);
    const replicas = Number(verifier.needsPod(object, pods, atMs));
    const readyReplicas = pods.filter(({ isReady }) => isReady).length;
    const facts = { namespace: 'ml', image: 'a', pods, replicas, readyReplicas, isUpToDate: true, ...more };
    const deployment = {
      metadata: { name: 'cpu', generation: 2 },
      status: { observedGeneration: isDeploymentBehind ? 1 : 2, replicas: pods.length, updatedReplicas: updated },
    };
    const template = verifier.observe(object, { facts, deployment }, atMs);
    status = { template };
    const condition = judgePoolReady({ ...facts, ...(template.failure && { templateFailure: template.failure }) });
    return { state: template.state, replicas, condition };
  });
  return { seen, events };
}

const one = { image: 'shop:1' };
const two = { image: 'shop:2' };
const working = { spec: one, pods: [ready('old')] };
const changed = { spec: two, pods: [ready('old')], isDeploymentBehind: true };

describe("the operator's check of whether a pool's pod template works", () => {
  test.each<{ why: string; steps: Step[]; states: string }>([
    {
      why: 'a release that fails beside a ready old pod stays failed at zero, until the next one',
      steps: [working, changed, { spec: two, pods: [ready('old'), crashing('new')], updated: 1 }, { spec: two }, {}],
      states: 'Verified Unverified Failed Failed Unverified',
    },
    {
      why: 'a ready pod clears the failure',
      steps: [{ pods: [crashing('a')] }, {}, { pods: [starting('b')] }, { pods: [ready('b')] }],
      states: 'Failed Failed Failed Verified',
    },
    {
      why: 'a template that has worked is not failed by a later crash',
      steps: [{ pods: [ready('a')] }, { pods: [crashing('a')] }, {}],
      states: 'Verified Verified Verified',
    },
    {
      why: 'the pod of a broken release does not fail the release that fixes it',
      steps: [
        { spec: one, pods: [crashing('old')] },
        { spec: two, pods: [crashing('old')], isDeploymentBehind: true },
        { spec: two, pods: [crashing('old'), starting('new')], updated: 1 },
      ],
      states: 'Failed Unverified Unverified',
    },
    {
      why: 'a rollback is verified by the pod that never left',
      steps: [working, changed, { spec: one, pods: [ready('old'), crashing('new')], updated: 1 }, working],
      states: 'Verified Unverified Unverified Verified',
    },
    {
      why: 'a broken connection is not the fault of the template',
      steps: [{ pods: [crashing('a')], problem: { reason: 'ConnectionNotReady', message: '' } }],
      states: 'Unverified',
    },
    {
      why: "a full quota is not the template's fault, but a policy that rejects the pods is",
      steps: [{ podsRefused: 'exceeded quota: q' }, { podsRefused: 'violates PodSecurity' }],
      states: 'Unverified Failed',
    },
  ])('marks the template Verified or Failed by how its pods start: $why', ({ steps, states }) => {
    expect(follow(steps).seen.map(({ state }) => state)).toEqual(states.split(' '));
  });

  test.each([false, true])(
    "emits one Event for a failed template, and keeps the cause in the pool's status after its pods are gone (leader changes in between: %s)",
    (restarts) => {
      const { seen, events } = follow([{ pods: [crashing('a')] }, { pods: [crashing('a', 3)] }, {}], restarts);
      expect(events).toEqual(['Warning TemplateFailed']);
      expect(seen.map(({ condition }) => condition.reason)).toEqual([
        'ContainerCrashing',
        'ContainerCrashing',
        'TemplateFailed',
      ]);
      expect(seen[2]?.condition.status).toBe('False');
      expect(seen[2]?.condition.message).toMatch(/KeyError: 'STRIPE_API_KEY' \(2 restarts\)\. Correct the pool/);
    },
  );

  test.each<Partial<PodFacts>>([
    { silentForMs: 60_000 },
    { failingContainer: { name: 'migrate', said: 'no database' } },
    { lastEnd: { exitCode: 1, reason: 'Error', message: 'AppNotImportable: no module shop' }, isAttached: true },
  ])("names the command for a failed pod's log only while that pod exists: %j", (fault) => {
    const [during, after] = follow([{ pods: [{ ...starting('a'), ...fault }] }, {}]).seen.map((each) => each.condition);
    const [, cause] = /^(.+)(?:; see|\. See) kubectl logs -n ml a -c /.exec(during!.message)!;
    expect(after?.message).toContain(`: ${cause}. Correct the pool`);
    expect(during).not.toHaveProperty('fact');
  });
});

describe('a pool with `verifyTemplate`', () => {
  const spec = { verifyTemplate: true };
  const atTimeout = { spec, atMs: verifyTimeoutMs };
  test.each<{ why: string; steps: Step[]; pods: number[]; ends: string }>([
    {
      why: 'starts one pod, until it is ready',
      steps: [{ spec }, { spec, pods: [ready('a')] }, { spec }],
      pods: [1, 1, 0],
      ends: 'ScaledToZero',
    },
    {
      why: 'keeps a failing pod until the timeout',
      steps: [{ spec }, { spec, pods: [crashing('a')] }, { spec, pods: [crashing('a')] }, atTimeout],
      pods: [1, 1, 1, 0],
      ends: 'TemplateFailed',
    },
    {
      why: 'gives up on a pod that never starts',
      steps: [{ spec }, { ...atTimeout, pods: [starting('a')] }, atTimeout],
      pods: [1, 1, 0],
      ends: 'TemplateFailed',
    },
    {
      why: 'does not count the time of a broken connection',
      steps: [{ spec }, { spec, problem: { reason: 'ConnectionNotReady', message: '' } }, atTimeout, atTimeout],
      pods: [1, 1, 1, 1],
      ends: 'Progressing',
    },
    { why: 'is off by default', steps: [{}], pods: [0], ends: 'ScaledToZero' },
    {
      why: 'starts none while paused',
      steps: [{ spec: { ...spec, paused: true }, isPaused: true }],
      pods: [0],
      ends: 'Paused',
    },
    {
      why: 'starts none with replicas 0',
      steps: [{ spec: { ...spec, autoscaling: undefined, replicas: 0 } }],
      pods: [0],
      ends: 'ScaledToZero',
    },
  ])(
    'tests a new pod template by starting one pod even when there are no tasks: `verifyTemplate` $why',
    ({ steps, pods, ends }) => {
      for (const restarts of [false, true]) {
        const { seen } = follow(steps, restarts);
        expect([seen.map(({ replicas }) => replicas), seen.at(-1)?.condition.reason]).toEqual([pods, ends]);
      }
    },
  );
});

test("a pool's pod template hash changes only with fields that affect its worker pods", () => {
  const hashOf = (spec: object): string => templateHashOf(pool('cpu', {}, { celery: { app: 'a' }, ...spec }).spec);
  const same = [{ paused: true }, { preference: 1 }, { verifyTemplate: true }, { autoscaling: { maxReplicas: 9 } }];
  expect(new Set([{}, ...same, { celery: { app: 'a', beat: {} } }].map(hashOf)).size).toBe(1);
  expect(new Set([{}, one, { env: [{ name: 'A' }] }, { celery: { app: 'b' } }].map(hashOf)).size).toBe(4);
});

test("a pool's pod template is not marked Failed because a node rejects its pods, and a ready pod on another node verifies it", () => {
  const spec = { verifyTemplate: true, autoscaling: { maxReplicas: 2 } };
  const rejected = { spec, rejection: { message: 'node gpu rejects', recheckAtMs: Infinity } };
  const late = { ...rejected, atMs: 2 * verifyTimeoutMs };
  const { seen, events } = follow([rejected, late, { ...late, pods: [ready('a')] }]);
  expect(seen.map(({ state }) => state)).toEqual(['Unverified', 'Unverified', 'Verified']);
  expect(events).toEqual([]);
});
