import { expect, test } from 'vitest';
import type { StoredEjection } from '#core/tasks/attempts/ejection.ts';
import type { PodEjection } from '#core/resources/worker-pool/ejection.ts';
import { planScaleIn } from '#core/pools/scaling/scale-in.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import type { KubeEventInput } from '#io/kube/event-recorder.ts';
import { EjectionReporter } from '#operator/controllers/worker-pool/ejection-reporter.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { at, pool, ready } from '../../support/fixtures/why-objects.ts';

const atMs = Date.parse(at);
const failure = {
  task: 'score',
  errorType: 'Boom',
  error: "Boom('db://u:pw@secret')",
  reason: 'RepeatedFailures',
} as const;
const stored: StoredEjection = { ...failure, state: 'Ejected', atMs, untilMs: atMs + 15_000, count: 1, restarts: 0 };
const poolWith = (ejections: PodEjection[] = []) => pool('gpu', { conditions: [ready], replicas: 2, ejections });

/** What a new leader reports when these pods exist, and all are ejected. */
function report(names: readonly string[], before?: PodEjection[], { showResults = true, nowMs = atMs } = {}) {
  const events: KubeEventInput[] = [];
  const deps = { events: { recordEvent: (event: KubeEventInput) => events.push(event) }, config: { showResults } };
  const ejections = new Map(names.map((name) => [{ metadata: { name }, spec: { nodeName: 'n1' } }, stored]));
  const seen = { pods: names.map((name) => ({ name })), ejections };
  const shown = new EjectionReporter(deps as never).observe(poolWith(before), seen as never, nowMs);
  return { shown, events: events.map(({ reason, message }) => `${reason}: ${message}`) };
}

test('`kubectl arpeggio doctor` and the dashboard name a pod taken out of service for failing tasks, and a node on which several pods failed', () => {
  const { shown, events } = report(['b'], report(['a']).shown);
  const node = 'pods keep failing on node n1 (b, a): check the node, and drain it if it is faulty';
  expect(findTroubles({ pools: [poolRow(poolWith(shown)).seen] }).map(({ why }) => why.sentence)).toEqual([
    "pod b on node n1 is ejected until 2026-12-23T08:00:15Z at the latest: it kept failing score with Boom('db://secret'), and another pod has completed that task",
    node,
  ]);
  expect(events).toContain(`PodsFailOnNode: ${node}`);
});

test('the error message for which a pod was taken out of service appears in no Event, and in the status only with `showResults`', () => {
  expect(report(['a']).events).toEqual([expect.stringContaining('with Boom, and')]);
  expect(JSON.stringify(report(['a'], [], { showResults: false }).shown)).not.toContain('secret');
});

test('a new leader does not emit a second Event for a pod that was already taken out of service for failing tasks', () => {
  const { shown } = report(['a']);
  expect(report(['a'], shown).events).toEqual([]);
  expect(report([], shown).shown).toMatchObject([{ state: 'Deleted' }]);
  expect(report([], shown, { nowMs: atMs + 86_400_000 }).shown).toBeUndefined();
});

test('scale-in removes a pod that was taken out of service for failing tasks before a healthy pod', () => {
  const idle = { template: '', isReady: true, held: 0, isCordoned: false, cost: 0 };
  const pods = [
    { ...idle, uid: 'a' },
    { ...idle, uid: 'b', isFailing: true },
  ];
  expect(planScaleIn(pods, { replicas: 2, wanted: 1, maxReplicas: 2 }).cordoned).toEqual(['b']);
});
