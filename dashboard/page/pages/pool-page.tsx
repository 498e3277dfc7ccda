// The dashboard page for one WorkerPool: its size and the reason for it, charts, scaling history and pods, with buttons
// to scale and pause it.
import { useState, type ReactNode } from 'react';
import { formatGpuFigures } from '#core/pools/gpu-use.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyGpuUseIsUnknown } from '#core/reports/why/pools/pool-gpus.ts';
import type { PoolRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { pauseAction } from '../actions/pause-action.ts';
import { ScaleForm } from '../actions/scale-form.tsx';
import type { Action } from '../actions/action.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { TrendCharts } from '../charts/trend-charts.tsx';
import { useObservable } from '../connection/observable.ts';
import { lists } from '../connection/live-lists.ts';
import { arpeggioPath, readJson } from '../connection/request.ts';
import { useMayChange } from '../connection/session.ts';
import { reloadAll, useRemote } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { MissingRow } from '../parts/missing-row.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { ObjectHeader } from '../parts/object-header.tsx';
import { PodMeter } from '../parts/pod-meter.tsx';
import { poolHealth } from '../rows/queue-pool-health.ts';
import { waitingForPool } from '../rows/waiting-tasks.ts';
import { formatCount } from '../text/counts.ts';
import { FailedCalls } from '../pool/failed-calls.tsx';
import { PoolPredictions } from '../pool/pool-predictions.tsx';
import { PoolBeat } from '../pool/pool-beat.tsx';
import { PoolHistory } from '../pool/pool-history.tsx';
import { adaptiveFigures, PoolSize } from '../pool/pool-size.tsx';
import { PoolWorkers } from '../pool/pool-workers.tsx';

export function PoolPage({ route }: { readonly route: RouteOf<'pool'> }) {
  const { namespace, name } = route.parameters;
  const row = useObservable(lists).pools?.find((pool) => pool.name === name && pool.namespace === namespace);
  const path = arpeggioPath('workerpools', namespace, name);
  const read = useRemote(path, (signal) => readJson<WorkerPool>(path, signal), {
    version: row,
    // Poll a pool that runs Celery beat, because its row does not change when beat sends a task.
    everyMs: row?.hasBeat === true ? 5_000 : undefined,
  });
  return (
    <Loaded read={read} what={name} command={`kubectl get workerpool ${name} -n ${namespace}`}>
      {(pool) =>
        row === undefined ? <MissingRow topic="pools" {...{ namespace, name }} /> : <Pool {...{ route, row, pool }} />
      }
    </Loaded>
  );
}

interface PoolProps {
  readonly route: RouteOf<'pool'>;
  readonly row: PoolRow;
  readonly pool: WorkerPool;
}

function Pool({ route, row, pool }: PoolProps) {
  const { namespace, name } = row;
  const liveLists = useObservable(lists);
  const { queues = [] } = liveLists;
  return (
    <section className="page" aria-labelledby="title">
      <ObjectHeader {...row} list="Pools" listHref={pageHref('pools', {})} {...poolHealth(row, liveLists)}>
        <PoolActions pool={pool} />
      </ObjectHeader>
      <FailedCalls pool={row} queues={queues} />
      <StatRow
        figures={[
          ['Pods', <PodMeter {...row} />],
          ['Busy slots', formatBusySlots(pool)],
          ['Waiting tasks', formatCount(waitingForPool(row, queues))],
          ...adaptiveFigures(pool),
          ...gpuFigures(pool),
          ['A pod starts in', formatPodStartTime(pool)],
          ['Queues', <QueueLinks namespace={namespace} names={row.queues} />],
        ]}
      />
      <PoolSize pool={pool} />
      <TrendCharts route={route} />
      <PoolPredictions pool={pool} />
      <PoolBeat pool={pool} />
      <PoolHistory pool={pool} />
      <PoolWorkers namespace={namespace} pool={name} />
    </section>
  );
}

function formatBusySlots({ status }: WorkerPool): string {
  const slots = status?.slots;
  return slots === undefined ? '–' : `${slots.busy} of ${slots.busy + slots.free}`;
}

function gpuFigures({ status: { gpuUse } = {} }: WorkerPool): readonly (readonly [string, ReactNode])[] {
  if (gpuUse === undefined) return [];
  const { utilization, memory } = formatGpuFigures(gpuUse);
  const title = whyGpuUseIsUnknown(gpuUse) ?? `the mean while tasks ran, since ${gpuUse.since}`;
  return [
    ['GPU utilization', <span title={title}>{utilization}</span>],
    ['Peak GPU memory', memory],
  ];
}

function formatPodStartTime({ status }: WorkerPool): string {
  return status?.podStart?.usual ?? '–';
}

function QueueLinks({ namespace, names }: { readonly namespace: string; readonly names: readonly string[] }) {
  return names.map((name, index) => (
    <span key={name}>
      {index === 0 ? '' : ', '}
      <a href={pageHref('queue', { namespace, name })}>{name}</a>
    </span>
  ));
}

function PoolActions({ pool }: { readonly pool: WorkerPool }) {
  const { metadata, spec } = pool;
  const { namespace, name } = metadata;
  const [isScaling, setScaling] = useState(false);
  const mayChange = useMayChange('pools', namespace);
  const mayScale = useMayChange('poolSizes', namespace) && spec.autoscaling === undefined;
  const scale: Action = {
    label: 'Scale',
    command: `kubectl edit workerpool ${name} -n ${namespace}`,
    run: () => {
      setScaling(true);
      return Promise.resolve('');
    },
  };
  const isPaused = spec.paused === true;
  return (
    <>
      <ActionButtons
        actions={[
          ...(mayChange || mayScale ? [scale] : []),
          ...(mayChange ? [pauseAction('workerpools', { ...metadata, isPaused })] : []),
        ]}
      />
      {isScaling ? (
        <ScaleForm
          {...{ namespace, name, spec }}
          uid={metadata.uid}
          close={() => {
            setScaling(false);
            reloadAll();
          }}
        />
      ) : null}
    </>
  );
}
