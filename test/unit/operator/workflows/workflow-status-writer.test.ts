import { describe, expect, test } from 'vitest';
import { workflowStatusSchema, type WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { noTelemetry } from '#core/reports/telemetry/telemetry.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { WorkflowStatusWriter } from '#operator/controllers/workflow/workflow-status-writer.ts';

const startedAt = '2027-01-01T00:00:00Z';
const hour = 3_600_000;

/** Workflows whose one task reports each second, or never, for so long; answers how old shown reports became, and the writes. */
async function watched({ runs, seconds, reports }: { runs: number; seconds: number; reports: boolean }) {
  let nowMs = Date.parse(startedAt) + hour;
  let writes = 0;
  const shown = new Map<string, Workflow>();
  const call = (): Promise<string> => {
    writes += 1;
    return Promise.resolve(JSON.stringify({ metadata: {} }));
  };
  const reflectors = { workflows: { adopt: () => undefined } };
  const writer = new WorkflowStatusWriter({
    client: { call } as unknown as KubeClient,
    reflectors,
    nowMs: () => nowMs,
  } as never);
  const writtenAt = new Map<string, number>();
  let oldestMs = 0;
  for (let second = 0; second < seconds; second += 1, nowMs += 1_000) {
    for (let run = 0; run < runs; run += 1) {
      const uid = `run-${run}`;
      const next: WorkflowStatus = {
        state: 'Running',
        startedAt,
        done: 0,
        total: 1,
        running: 1,
        progress: '0/1',
        rev: 1,
      };
      if (reports) next.detailedProgress = `0/1 ${second}%`;
      const metadata = { uid, name: uid, namespace: 'n', resourceVersion: '1' };
      const workflow = (shown.get(uid) ?? { metadata, spec: {} }) as Workflow;
      const { written } = await writer.writeIfDue(workflow, next, () => next);
      if (written) writtenAt.set(uid, nowMs);
      if (written) shown.set(uid, { ...workflow, status: next });
      oldestMs = Math.max(oldestMs, nowMs - (writtenAt.get(uid) ?? nowMs));
    }
  }
  return { oldestMs, writes };
}

test("a task's progress report reaches the Workflow's status within 30 s, however long the Workflow runs", async () => {
  const { oldestMs, writes } = await watched({ runs: 1, seconds: 3_600, reports: true });
  expect(oldestMs).toBeLessThanOrEqual(30_000);
  expect(writes).toBe(120);
});

test('a Workflow that runs for an hour without progress reports causes only one status write', async () => {
  expect(await watched({ runs: 1, seconds: 3_600, reports: false })).toMatchObject({ writes: 1 });
});

test('the statuses of 200 running Workflows are all kept up to date with no more than five writes a second', async () => {
  const runs = 200;
  const { oldestMs, writes } = await watched({ runs, seconds: 300, reports: true });
  expect(writes).toBeLessThanOrEqual(runs + 5 * 301);
  expect(oldestMs).toBeLessThan(80_000);
});

test("a Workflow's status is written promptly when its first task starts, also after `retryFailed`, but not for every further task", async () => {
  let nowMs = Date.parse(startedAt) + hour;
  const call = (): Promise<string> => Promise.resolve(JSON.stringify({ metadata: {} }));
  const reflectors = { workflows: { adopt: () => undefined } };
  const writer = new WorkflowStatusWriter({ client: { call }, reflectors, nowMs: () => nowMs } as never);
  const metadata = { uid: 'run', name: 'run', namespace: 'n', resourceVersion: '1' };
  let status: WorkflowStatus | undefined;
  const isWritten = async (next: WorkflowStatus): Promise<boolean> => {
    nowMs += 2_000;
    const { written } = await writer.writeIfDue({ metadata, spec: {}, status } as never, next, () => next);
    if (written) status = next;
    return written;
  };
  const running: WorkflowStatus = { state: 'Running', startedAt, round: 1, done: 50, total: 100, running: 1 };
  expect(await isWritten({ ...running, running: 0 })).toBe(true);
  expect(await isWritten(running)).toBe(true);
  nowMs += 5_000;
  expect(await isWritten({ ...running, done: 55, running: 0 })).toBe(true);
  expect(await isWritten({ ...running, done: 55 })).toBe(false);
  expect(await isWritten({ ...running, done: 55, running: 0, round: 2 })).toBe(true);
  expect(await isWritten({ ...running, done: 55, round: 2 })).toBe(true);
});

describe("a field that is in a Workflow's status but missing from the operator's next status update", () => {
  const fields = Object.keys(workflowStatusSchema.shape);

  /** Writes `next` over a status that has every field. Returns the fields that are left. */
  async function leftAfter(next: WorkflowStatus): Promise<readonly string[]> {
    let left: readonly string[] = [];
    const call = (): Promise<string> => Promise.resolve(JSON.stringify({ metadata: {} }));
    const adopt = ({ status = {} }: Workflow): void => {
      left = Object.keys(status);
    };
    const deps = { client: { call }, reflectors: { workflows: { adopt } }, nowMs: () => 0 };
    const metadata = { uid: 'run', name: 'run', namespace: 'n', resourceVersion: '1' };
    const status = Object.fromEntries(fields.map((field) => [field, 'old']));
    await new WorkflowStatusWriter(deps as never).write({ metadata, spec: {}, status } as never, next);
    return left;
  }

  test('is removed while the Workflow runs, except for fields such as `startedAt` and `cost` that must persist', async () => {
    const kept = {
      'every status has them': ['observedGeneration', 'conditions', 'state'],
      'every status of a run has these counts': ['progress', 'done', 'total', 'running', 'failed'],
      'a run writes them even when they are empty': ['step', 'steps', 'failures', 'handlers'],
      'they describe the canvas, which never changes': ['shape', 'tasks'],
      'they identify the run': ['startedAt', 'run', 'runUid', 'round', 'rev', 'resultTaskId'],
      'it is written only before a round, and the next operator finds the run by it': ['home'],
      'it is written only while a run waits, and a retry replaces it': ['ticket'],
      'they only grow': ['retried', 'lost', 'cost', 'signals', 'images'],
      'it is written only until a run starts, and tells later whether its release was undone': ['releases'],
    };
    expect(new Set(await leftAfter({ rev: 2 }))).toEqual(new Set(Object.values(kept).flat()));
  });

  test('is kept while the Workflow waits for its broker connection, except for `blockedBy`', async () => {
    expect(await leftAfter({ state: 'ConnectionNotReady' })).toEqual(fields.filter((field) => field !== 'blockedBy'));
  });

  test('is removed if it describes ongoing progress, such as `expectedEnd`, and the Workflow ends in the state DataLost', async () => {
    const left = await leftAfter({ state: 'DataLost', finishedAt: startedAt });
    expect(fields.filter((field) => !left.includes(field))).toEqual([
      'blockedBy',
      'detailedProgress',
      'nextDueAt',
      'expectedEnd',
      'silentWorker',
      'pausedQueue',
      'unservedQueue',
      'stuckPool',
      'waitingFor',
    ]);
  });
});

test("a Workflow's `expectedEnd` is removed from its status once that time has passed, even if nothing else changes", async () => {
  let nowMs = Date.parse(startedAt);
  const patches: string[] = [];
  const call = ({ body }: { readonly body: string }): Promise<string> =>
    Promise.resolve(JSON.stringify({ metadata: { generation: patches.push(body) } }));
  const reflectors = { workflows: { adopt: () => undefined } };
  const writer = new WorkflowStatusWriter({ client: { call }, reflectors, nowMs: () => nowMs } as never);
  const waits: WorkflowStatus = { state: 'Running', startedAt, done: 0, total: 1, rev: 1 };
  const hopes = { ...waits, expectedEnd: '2027-01-01T00:00:20Z' };
  const workflow = { metadata: { uid: 'a', name: 'a', namespace: 'n', resourceVersion: '1' }, spec: {} } as Workflow;
  const shown = { ...workflow, status: hopes };
  expect(await writer.writeIfDue(workflow, hopes, () => hopes)).toEqual({
    written: true,
    again: { requeueAfterMs: 20_000 },
  });
  nowMs += 5_000;
  expect(await writer.writeIfDue(shown, hopes, () => hopes)).toEqual({
    written: false,
    again: { requeueAfterMs: 15_000 },
  });
  nowMs += 15_000;
  expect(await writer.writeIfDue(shown, waits, () => waits)).toEqual({ written: true });
  expect(patches.at(-1)).toContain('{"op":"remove","path":"/status/expectedEnd"}');
});

test("the duration metric of a Workflow that ran for less than a second uses the exact time, not the status's rounded timestamps", async () => {
  const seconds: number[] = [];
  const telemetry = {
    ...noTelemetry,
    workflowEnded: (_namespace: string, _state: string, took: number) => seconds.push(took),
  };
  const call = (): Promise<string> => Promise.resolve(JSON.stringify({ metadata: {} }));
  const reflectors = { workflows: { adopt: () => undefined } };
  const writer = new WorkflowStatusWriter({ client: { call }, reflectors, nowMs: () => 0, telemetry } as never);
  const workflow = { metadata: { uid: 'a', name: 'a', namespace: 'n', resourceVersion: '1' }, spec: {} } as Workflow;
  const ended = { state: 'Succeeded', startedAt, finishedAt: startedAt };
  await writer.writeIfDue(workflow, ended, () => ended, { ranMs: 140 });
  expect(seconds).toEqual([0.14]);
});
