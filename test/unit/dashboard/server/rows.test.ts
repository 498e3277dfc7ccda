import { describe, expect, test } from 'vitest';
import { queueHealth } from '../../../../dashboard/page/rows/queue-pool-health.ts';
import { runCategoryOf } from '../../../../dashboard/page/rows/workflow-filter.ts';
import { poolRow } from '../../../../dashboard/server/rows/pool-row.ts';
import { queueRow } from '../../../../dashboard/server/rows/queue-row.ts';
import { type WorkerPod, workerRow } from '../../../../dashboard/server/rows/worker-row.ts';
import { workflowRow } from '../../../../dashboard/server/rows/workflow-row.ts';

const metadata = {
  name: 'x',
  namespace: 'shop',
  uid: 'u',
  resourceVersion: '1',
  generation: 1,
  creationTimestamp: '2026-12-24T00:00:00Z',
};
const named = { uid: 'u', namespace: 'shop', name: 'x', createdAt: '2026-12-24T00:00:00Z' };

type Condition = {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  reason: string;
  message: string;
};
const condition = (type: string, status: Condition['status'], reason: string, message: string) => ({
  type,
  status,
  reason,
  message,
  lastTransitionTime: '2026-12-24T00:00:00Z',
});

describe("a Workflow's row in the dashboard", () => {
  const base = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', metadata, spec: { task: 'add' } } as const;

  test.each([
    [{ state: 'Running' }, 'running'],
    [{ state: 'Running', pausedQueue: 'mail' }, 'waiting'],
    [{ state: 'Running', stuckPool: 'cpu' }, 'waiting'],
    [{ state: 'Running', unservedQueue: 'mail' }, 'waiting'],
    [{ state: 'Failed', stuckPool: 'cpu' }, 'failed'],
  ] as const)(
    'is categorized as waiting if the Workflow is running but its tasks are blocked: the status %j is categorized as %s',
    (status, standing) => {
      expect(runCategoryOf(workflowRow({ ...base, status }))).toBe(standing);
    },
  );

  test('shows Pending before the operator has seen the Workflow', () => {
    const row = workflowRow(base);
    expect(row).toMatchObject({ ...named, state: 'Pending', done: 0, total: 0, labels: [] });
  });

  test("gives the task's error in one line as the reason for a failure", () => {
    const conditions = [condition('Succeeded', 'False', 'Failed', 'add failed:\nValueError: <b>no</b>')];
    const row = workflowRow({ ...base, status: { conditions, state: 'Failed', done: 1, total: 2, failed: 1 } });
    expect(row).toMatchObject({ state: 'Failed', why: 'add failed: ValueError: <b>no</b>', done: 1, failed: 1 });
  });

  test('contains no arguments or results of tasks', () => {
    const spec = { task: 'add', args: ['SECRET'], kwargs: { key: 'SECRET' } };
    const row = workflowRow({ ...base, spec, status: { state: 'Succeeded', result: 'SECRET' } });
    expect(JSON.stringify(row)).not.toContain('SECRET');
  });
});

describe("a TaskQueue's row in the dashboard", () => {
  const base = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'TaskQueue', metadata, spec: { connection: 'arpeggio' } };

  test('omits unknown numbers, and gives rates per second', () => {
    const conditions = [condition('Ready', 'True', 'Ready', 'fine')];
    const status = { conditions, waiting: 3, rateIn: '12/s', rateOut: '30/m' };
    expect(queueRow({ ...base, status } as never)).toEqual({
      ...named,
      isReady: true,
      isPaused: false,
      waiting: 3,
      inPerSecond: 12,
      outPerSecond: 0.5,
      seen: expect.objectContaining({ status }) as unknown,
    });
  });

  test('gives the reason why the queue cannot be used', () => {
    const conditions = [condition('Ready', 'False', 'ConnectionNotFound', 'there is no Secret arpeggio')];
    const row = queueRow({ ...base, status: { conditions } } as never);
    expect(row.isReady).toBe(false);
    expect(queueHealth(row, {}).why?.sentence).toContain('there is no Secret arpeggio');
  });
});

describe("a WorkerPool's row in the dashboard", () => {
  test('describes the last scaling decision in words', () => {
    const spec = { queues: ['mail'], autoscaling: { minReplicas: 1, maxReplicas: 5 } };
    const lastDecision = { replicas: 5, reason: 'MaxReplicas', at: '2026-12-24T00:00:00Z', inputs: {} };
    const row = poolRow({ metadata, spec, status: { readyReplicas: 4, lastDecision } } as never);
    expect(row).toMatchObject({ min: 1, max: 5, desired: 5, ready: 4, queues: ['mail'] });
    expect(row.decision).toBe('5 pods: The load needs more pods, but maxReplicas is the upper limit.');
  });
});

describe("a worker pod's row in the dashboard", () => {
  const ended = { exitCode: 137, reason: 'OOMKilled' };
  test.each<[string, WorkerPod['status'], string | undefined]>([
    ['nothing while all is well', { phase: 'Running', containerStatuses: [{ name: 'worker' }] }, undefined],
    [
      'what the scheduler misses',
      { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False', message: '0/3 nodes: no GPU' }] },
      '0/3 nodes: no GPU',
    ],
    [
      'which image is missing',
      { containerStatuses: [{ name: 'worker', state: { waiting: { reason: 'ErrImagePull', message: 'none' } } }] },
      'ErrImagePull: none',
    ],
    [
      'how a container ended that crashes again and again',
      {
        containerStatuses: [
          { name: 'proxy', state: {} },
          { name: 'worker', state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated: ended } },
        ],
      },
      'its last container ended with exit code 137 (OOMKilled)',
    ],
    [
      'which startup hook failed, without the text of its exception',
      {
        containerStatuses: [
          {
            name: 'worker',
            state: { terminated: { exitCode: 78, message: 'StartupFailed: load raised OSError: secret' } },
          },
        ],
      },
      'its last container ended with exit code 78: StartupFailed: load raised OSError',
    ],
    ['why it was evicted', { phase: 'Failed', reason: 'Evicted', message: 'disk' }, 'Evicted: disk'],
  ])('explains what is wrong with the pod, if anything: it shows %s', (_name, status = {}, why) => {
    expect(workerRow({ metadata, status }).why).toBe(why);
  });
});
