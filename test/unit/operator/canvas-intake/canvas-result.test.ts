import { describe, expect, test } from 'vitest';
import { statusOf } from '#core/celery/results/result-meta.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import {
  CanvasResultController,
  type CanvasResultDeps,
} from '../../../../operator/canvas-intake/canvas-result-controller.ts';

const id = 'of-the-client';
const key = `team/${workflowNameOf(id)}`;
const finishedAt = '2030-01-01T00:00:00Z';

function canvas(retryFailed: number, status: object): Workflow {
  const annotations = { 'arpeggio.dev/celery-task-id': id, 'arpeggio.dev/celery-task-queue': 'canvases' };
  return {
    metadata: { namespace: 'team', name: workflowNameOf(id), uid: 'uid', annotations },
    spec: { task: 'add', retryFailed },
    status: { home: { connection: 'redis' }, total: 2, retried: retryFailed, ...status },
  } as unknown as Workflow;
}

/** A result store, and leaders that each know the Workflow as it was at some time. */
function site() {
  const texts = new Map<string, string>();
  const ports = { results: new MemoryResultStore(texts), connection: { ref: { namespace: 'team', name: 'redis' } } };
  const show = async (workflow: Workflow, isRevoked = false): Promise<string | undefined> => {
    const leader = new CanvasResultController({
      nowMs: () => Date.parse(finishedAt),
      canvasRuns: { workflowAt: () => workflow, settle: () => Promise.resolve() },
      reflectors: { taskQueues: { get: () => undefined, group: () => [] } },
      ports: { get: () => ports },
      revoked: new Set(),
    } as unknown as CanvasResultDeps);
    if (isRevoked) leader.markRevoked(key);
    await leader.reconcile(key);
    return statusOf(texts.get(id) ?? '');
  };
  return { texts, show };
}

describe.for([
  { state: 'Failed', end: 'FAILURE' },
  { state: 'Cancelled', end: 'REVOKED' },
])('the Celery result of a canvas whose run ended as $state', ({ state, end }) => {
  test.for([0, 1, 2].flatMap((retries) => [false, true].map((isRevoked) => ({ retries, isRevoked }))))(
    'is not overwritten with stale progress by an operator that was frozen and resumes (retries of the run: $retries, revoked: $isRevoked)',
    async ({ retries, isRevoked }) => {
      const { show } = site();
      expect(await show(canvas(retries, { state, finishedAt }))).toBe(end);
      for (let known = 0; known <= retries; known += 1)
        expect(await show(canvas(known, { state: 'Running' }), isRevoked)).toBe(end);
    },
  );

  test.for([1, 2])('goes back to PROGRESS when the run is retried (retry %i)', async (retries) => {
    const { show } = site();
    const ended = { state, finishedAt, retried: retries - 1 };
    for (const status of [ended, { state: 'Running' }]) {
      expect(await show(canvas(retries - 1, ended))).toBe(end);
      expect(await show(canvas(retries, status))).toBe('PROGRESS');
    }
  });
});

test.for([0, 1])(
  "a REVOKED result that a worker stores for a canvas's id is replaced by PROGRESS while the run is still cancelling: %i retries",
  async (retries) => {
    const { texts, show } = site();
    texts.set(id, `{"status": "REVOKED", "result": null, "task_id": "${id}"}`);
    expect(await show(canvas(retries, { state: 'Cancelling' }), true)).toBe('PROGRESS');
  },
);

describe("a Celery client's canvas whose Workflow is deleted while Redis is unreachable", () => {
  async function deleteCanvas() {
    const texts = new Map<string, string>();
    const ports = { results: new MemoryResultStore(texts), connection: { ref: { namespace: 'team', name: 'redis' } } };
    const world = { nowMs: Date.parse(finishedAt), isReady: false };
    const leader = new CanvasResultController({
      nowMs: () => world.nowMs,
      canvasRuns: { workflowAt: () => undefined, settle: () => Promise.resolve() },
      reflectors: { taskQueues: { get: () => undefined, group: () => [] } },
      ports: { get: () => (world.isReady ? ports : undefined) },
      revoked: new Set(),
    } as unknown as CanvasResultDeps);
    leader.markDeleted(canvas(0, { state: 'Running' }));
    return { texts, world, leader, requeue: await leader.reconcile(key) };
  }

  test('is shown to the client as REVOKED once Redis is reachable again', async () => {
    const { texts, world, leader } = await deleteCanvas();
    world.isReady = true;
    await leader.reconcile(key);
    expect([statusOf(texts.get(id) ?? ''), leader.listDeleted()]).toEqual(['REVOKED', []]);
  });

  test('is eventually forgotten by the operator if Redis stays unreachable', async () => {
    const { world, leader, requeue } = await deleteCanvas();
    expect(leader.listDeleted()).toHaveLength(1);
    world.nowMs += requeue?.requeueAfterMs ?? 0;
    expect([await leader.reconcile(key), leader.listDeleted()]).toEqual([undefined, []]);
  });
});
