// Benchmark row `timers`: 100,000 tasks wait for a countdown of an hour. Measures the operator's CPU use and memory
// meanwhile, and how late other tasks start after their eta. Compared with Celery.
import { setTimeout as sleep } from 'node:timers/promises';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { mapCap } from '../canvases.ts';
import { cpuSeconds, residentMb } from '../process-usage.ts';
import type { Row, Values } from '../row.ts';
import { capped, formatCount, noteWithCap, rowTimeoutMs, repeats, waitMs } from '../size.ts';

const pendingTimers = 100_000;
/** Fewer than Arpeggio's, because Celery publishes them one by one, which would take minutes. */
const celeryPendingTimers = 10_000;
const firingTimers = 500;
const FIRING_INTERVAL_MS = 10;
const FIRST_AFTER_MS = 3000;
const QUIET_MS = 10_000;

function amountsOf(options: BenchOptions) {
  return {
    pending: capped(options, pendingTimers, mapCap),
    theirPending: repeats(options, celeryPendingTimers),
    firing: repeats(options, firingTimers),
    firstAfterMs: waitMs(options, FIRST_AFTER_MS),
    quietMs: waitMs(options, QUIET_MS),
  };
}

export const timersRow: Row = {
  id: 'timers',
  figures: (options) => {
    const { pending, theirPending, firing, quietMs } = amountsOf(options);
    return [
      {
        key: 'cpu',
        what: `${formatCount(pending)} timers pending: operator, share of one core`,
        unit: '%',
        better: 'Lower',
        target: 1,
        ...noteWithCap(
          options,
          pendingTimers,
          mapCap,
          `over ${quietMs / 1000} seconds in which none is due; Celery keeps them in its worker: ${formatCount(theirPending)} were given to it and its memory is multiplied in proportion`,
        ),
      },
      {
        key: 'memory',
        what: `${formatCount(pending)} timers pending: memory beyond that without`,
        unit: 'MB',
        better: 'Lower',
        target: 30,
      },
      {
        key: 'late99',
        what: 'task begins after its eta, p99, while they are pending',
        unit: 'ms',
        better: 'Lower',
        target: 100,
        note: `${firing} tasks, one due every ${FIRING_INTERVAL_MS} ms`,
      },
    ];
  },
  ours: async (bench) => {
    const { operatorPid, feed, options } = bench;
    const { pending, quietMs } = amountsOf(options);
    await feed.run('timers-warm', { map: { task: 'noop', range: repeats(options, 1000), countdown: '1s' } });
    await sleep(quietMs);
    const emptyMb = residentMb(operatorPid);
    await feed.create('timers', { map: { task: 'noop', range: pending, countdown: '1h' } });
    await untilProgress(bench, 'timers', `0/${pending}`);
    // Wait until the operator has written the first task's due time to the status.
    await sleep(quietMs);
    const before = cpuSeconds(operatorPid);
    await sleep(quietMs);
    const cpu = ((cpuSeconds(operatorPid) - before) / (quietMs / 1000)) * 100;
    // Measure memory only now, because Node releases unused memory after some idle seconds.
    const memory = residentMb(operatorPid) - emptyMb;
    const { late99 } = await lateness(bench);
    await bench.api.expect('DELETE', pathOf(bench, 'timers'));
    return { cpu, memory, late99: late99 ?? Number.NaN };
  },
  peers: {
    Celery: async (peer) => {
      const { pending, theirPending, firing, firstAfterMs, quietMs } = amountsOf(peer.options);
      const emptyMb = residentMb(peer.workerPid);
      await peer.drive('countdowns', theirPending, 3600);
      await sleep(firstAfterMs);
      const memory = ((residentMb(peer.workerPid) - emptyMb) * pending) / theirPending;
      const before = cpuSeconds(peer.workerPid);
      await sleep(quietMs);
      const cpu = ((cpuSeconds(peer.workerPid) - before) / (quietMs / 1000)) * 100;
      const { late99 } = await peer.drive<{ late99: number }>(
        'lateness',
        firing,
        FIRING_INTERVAL_MS,
        Math.ceil(firstAfterMs),
      );
      return { cpu, memory, late99 };
    },
  },
};

/** Each task returns how late it began; the body of the chord returns the 99th percentile. */
async function lateness({ feed, options }: Bench): Promise<Values> {
  const { firing, firstAfterMs } = amountsOf(options);
  const firstMs = Date.now() + firstAfterMs;
  const header = Array.from({ length: firing }, (_, index) => {
    const eta = new Date(firstMs + index * FIRING_INTERVAL_MS);
    return { task: 'late', args: [eta.getTime()], eta: eta.toISOString() };
  });
  const { status } = await feed.run('timers-late', { chord: { header, body: { task: 'late99' } } });
  return { late99: status.result as number };
}

async function untilProgress(bench: Bench, name: string, progress: string): Promise<void> {
  await until(`workflow ${name} is at ${progress}`, rowTimeoutMs(bench.options), async () => {
    const { body } = await bench.api.call('GET', pathOf(bench, name));
    return (body as { status?: WorkflowStatus }).status?.progress === progress;
  });
}

function pathOf({ namespace }: Bench, name: string): string {
  return `${collectionPath(resources.workflows, namespace.name)}/${name}`;
}
