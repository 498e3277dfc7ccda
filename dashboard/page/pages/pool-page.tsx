// The dashboard page for one WorkerPool: its size and the reason for it, charts, scaling history and pods, with buttons
// to scale and pause it.
import { useState, type ReactNode } from 'react';
import { formatGpuFigures } from '#core/gpus/gpu-use.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { whyGpuUseIsUnknown } from '#core/why/pools/pool-gpus.ts';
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
import { useRemote } from '../connection/use-remote.ts';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { ObjectHeader } from '../parts/object-header.tsx';
import { PodMeter } from '../parts/pod-meter.tsx';
import { poolHealth } from '../rows/queue-pool-health.ts';
import { waitingForPool } from '../rows/waiting-tasks.ts';
import { formatCount } from '../text/counts.ts';
import { PoolPredictions } from '../pool/pool-predictions.tsx';
import { PoolBeat } from '../pool/pool-beat.tsx';
import { PoolHistory } from '../pool/pool-history.tsx';
import { adaptiveFigures, PoolSize } from '../pool/pool-size.tsx';
import { PoolWorkers } from '../pool/pool-workers.tsx';

export function PoolPage({ route }: { readonly route: RouteOf<'pool'> }) {
  const { namespace, name } = route.parameters;
  const liveLists = useObservable(lists);
  const { pools, queues = [] } = liveLists;
  const row = pools?.find((pool) => pool.name === name && pool.namespace === namespace);
  const path = arpeggioPath('workerpools', namespace, name);
  const { value, problem, reload } = useRemote(path, (signal) => readJson<WorkerPool>(path, signal), {
    version: row,
    // Poll a pool that runs Celery beat, because its row does not change when beat sends a task.
    everyMs: row?.hasBeat === true ? 5_000 : undefined,
  });
  if (row === undefined || value === undefined)
    return problem === undefined ? (
      <Loading what={name} />
    ) : (
      <ProblemNotice problem={problem} retry={reload} command={`kubectl get workerpool ${name} -n ${namespace}`} />
    );
  return (
    <section className="page" aria-labelledby="title">
      <ObjectHeader {...row} list="Pools" listHref={pageHref('pools', {})} {...poolHealth(row, liveLists)}>
        <PoolActions pool={value} done={reload} />
      </ObjectHeader>
      <StatRow
        figures={[
          ['Pods', <PodMeter {...row} />],
          ['Busy slots', formatBusySlots(value)],
          ['Waiting tasks', formatCount(waitingForPool(row, queues))],
          ...adaptiveFigures(value),
          ...gpuFigures(value),
          ['A pod starts in', formatPodStartTime(value)],
          ['Queues', <QueueLinks namespace={namespace} names={row.queues} />],
        ]}
      />
      <PoolSize pool={value} />
      <TrendCharts route={route} />
      <PoolPredictions pool={value} />
      <PoolBeat pool={value} />
      <PoolHistory pool={value} />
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

function PoolActions({ pool, done }: { readonly pool: WorkerPool; readonly done: () => void }) {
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
      return Promise.resolve();
    },
  };
  const isPaused = spec.paused === true;
  return (
    <>
      <ActionButtons
        actions={[
          ...(mayChange || mayScale ? [scale] : []),
          ...(mayChange ? [pauseAction('workerpools', { namespace, name, isPaused })] : []),
        ]}
        done={done}
      />
      {isScaling ? (
        <ScaleForm
          {...{ namespace, name, spec }}
          close={() => {
            setScaling(false);
            done();
          }}
        />
      ) : null}
    </>
  );
}
