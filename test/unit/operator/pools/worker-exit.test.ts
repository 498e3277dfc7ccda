import { describe, expect, test } from 'vitest';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { workerEndOf } from '#operator/observed/diagnoses/worker-exit.ts';

type Status = NonNullable<Pod['status']>;
type Container = NonNullable<Status['containerStatuses']>[number];

/** Asked to go at 12:00:00, with 60 s of grace. */
const asked = { deletionTimestamp: '2026-01-01T12:01:00Z', deletionGracePeriodSeconds: 60 };
const before = '2026-01-01T11:59:50Z';
const after = '2026-01-01T12:00:30Z';

function pod(container: Omit<Container, 'name'>, more: { asked?: object; status?: Status } = {}): Pod {
  const containerStatuses = [
    { name: 'istio-proxy', state: { running: {} } },
    { name: 'worker', ...container },
  ];
  return { metadata: { name: 'p', uid: 'u', ...more.asked }, status: { containerStatuses, ...more.status } };
}

const ended = (exitCode: number, finishedAt: string, reason = 'Error') => ({
  terminated: { exitCode, finishedAt, reason },
});

describe("the exit of a deleted pod's worker", () => {
  test.each<{ why: string; pod: Pod; want: 'Stopped' | 'Died' }>([
    {
      why: 'scaled in, and killed after its grace period',
      pod: pod({ state: ended(137, after) }, { asked }),
      want: 'Stopped',
    },
    { why: 'drained, and done in time', pod: pod({ state: ended(0, after, 'Completed') }, { asked }), want: 'Stopped' },
    { why: 'stopped before it handled signals', pod: pod({ state: ended(143, after) }, { asked }), want: 'Stopped' },
    { why: 'lost with its node', pod: pod({ state: { running: {} } }, { asked }), want: 'Stopped' },
    { why: 'deleted by force', pod: pod({ state: { running: {} } }), want: 'Stopped' },
    {
      why: 'on a node that shuts down',
      pod: pod({ state: ended(137, after) }, { status: { phase: 'Failed', reason: 'Terminated' } }),
      want: 'Stopped',
    },
    {
      why: 'evicted by the kubelet, for memory or disk',
      pod: pod({ state: ended(137, after) }, { status: { phase: 'Failed', reason: 'Evicted' } }),
      want: 'Died',
    },
    {
      why: 'out of memory while it drained',
      pod: pod({ state: ended(137, after, 'OOMKilled') }, { asked }),
      want: 'Died',
    },
    { why: 'ended by a crash while it drained', pod: pod({ state: ended(134, after) }, { asked }), want: 'Died' },
    {
      why: 'out of memory, and its pod was deleted before it came back',
      pod: pod(
        { state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: ended(137, before, 'OOMKilled') },
        { asked },
      ),
      want: 'Died',
    },
    { why: 'killed just before its pod was deleted', pod: pod({ state: ended(137, before) }, { asked }), want: 'Died' },
    {
      why: 'terminated by its own exit',
      pod: pod({ state: ended(1, after) }, { status: { phase: 'Failed' } }),
      want: 'Died',
    },
    {
      why: 'on the way to its first start',
      pod: pod({ state: { waiting: { reason: 'ContainerCreating' } } }, { asked }),
      want: 'Stopped',
    },
    { why: 'left without a container state', pod: { metadata: { name: 'p' } }, want: 'Stopped' },
  ])(
    'is classified as either an intended stop or an unexpected death: a worker that was $why is classified as $want',
    ({ pod: gone, want }) => expect(workerEndOf(gone)).toBe(want),
  );
});
