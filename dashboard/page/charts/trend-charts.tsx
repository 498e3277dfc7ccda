// The charts on the page of a queue (depth, rates, oldest wait) or of a pool (pods, worker slots). They poll the data
// API for the per-minute values of up to 24 hours.
import { useMemo } from 'react';
import type { PoolPoint, QueuePoint } from '#core/resources/queue-contents/trend.ts';
import { minuteMs } from '#core/reports/trend-codec.ts';
import type { RouteOf } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useMinute } from '../connection/use-now.ts';
import { useRemote } from '../connection/use-remote.ts';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Chart, type Series } from './chart.tsx';
import { countScale, rateScale, secondsScale, type Scale } from './scales.ts';

type Point = QueuePoint & PoolPoint;

interface TrendChart {
  readonly title: string;
  readonly scale: Scale;
  readonly lines: readonly (Omit<Series, 'moments'> & { readonly measure: Exclude<keyof Point, 'at'> })[];
}

const charts: Readonly<Record<'queue' | 'pool', readonly TrendChart[]>> = {
  queue: [
    {
      title: 'Depth',
      scale: countScale,
      lines: [
        { title: 'waiting', tone: 'busy', measure: 'waiting' },
        { title: 'in flight', tone: 'good', measure: 'inFlight' },
      ],
    },
    {
      title: 'Rates',
      scale: rateScale,
      lines: [
        { title: 'in', tone: 'busy', measure: 'inPerSecond' },
        { title: 'out', tone: 'good', measure: 'outPerSecond', isDashed: true },
      ],
    },
    { title: 'Oldest wait', scale: secondsScale, lines: [{ title: '', tone: 'held', measure: 'oldestSeconds' }] },
  ],
  pool: [
    {
      title: 'Pods',
      scale: countScale,
      lines: [
        { title: 'ready', tone: 'busy', measure: 'ready' },
        { title: 'desired', tone: 'quiet', measure: 'desired', isDashed: true },
      ],
    },
    {
      title: 'Slots',
      scale: countScale,
      lines: [
        { title: 'busy', tone: 'good', measure: 'busySlots' },
        { title: 'all', tone: 'quiet', measure: 'slots', isDashed: true },
      ],
    },
  ],
};

const rangeChoices = [
  ['1', '1 hour'],
  ['6', '6 hours'],
  ['24', '24 hours'],
] as const;
const REFRESH_MS = 20_000;

/** The charts for the queue or pool in the route, with a selector for the time range. */
export function TrendCharts({ route }: { readonly route: RouteOf<'queue' | 'pool'> }) {
  const { namespace, name } = route.parameters;
  const path = dataPath(`${route.page}trends`, namespace, name);
  const read = useRemote(path, (signal) => readJson<{ points: readonly Point[] }>(path, signal), {
    everyMs: REFRESH_MS,
  });
  const [hours] = rangeChoices.find(([each]) => each === route.query['hours']) ?? rangeChoices[0];
  return (
    <>
      <div className="section-head">
        <h2>The last hours</h2>
        <ChoiceChips label="Time range of the charts" route={route} name="hours" choices={rangeChoices} chosen={hours} />
      </div>
      <Loaded read={read} what="the charts" isSection>
        {({ points }) => <Charts charts={charts[route.page]} points={points} hours={Number(hours)} />}
      </Loaded>
    </>
  );
}

interface ChartsProps {
  readonly charts: readonly TrendChart[];
  readonly points: readonly Point[];
  readonly hours: number;
}

function Charts({ charts: definitions, points, hours }: ChartsProps) {
  // The browser's clock may be behind the operator's.
  const toMs = Math.max(useMinute(), Date.parse(points.at(-1)?.at ?? '') + minuteMs || 0);
  const span = useMemo(() => ({ fromMs: toMs - hours * 60 * minuteMs, toMs, stepMs: minuteMs }), [toMs, hours]);
  const withData = useMemo(
    () =>
      definitions.map((chart) => ({
        ...chart,
        lines: chart.lines.map((line) => ({
          ...line,
          moments: points.map((point) => ({ atMs: Date.parse(point.at), value: point[line.measure] })),
        })),
      })),
    [definitions, points],
  );
  return (
    <div className="charts">
      {withData.map((chart) => (
        <Chart key={chart.title} {...chart} span={span} />
      ))}
    </div>
  );
}
