// The charts on the statistics page of one task name: running time, waiting time and number of attempts over time.
import type { TaskStatistics } from '#core/resources/queue-contents/task-summary.ts';
import { Chart, type Series } from '../charts/chart.tsx';
import { countScale, secondsScale } from '../charts/scales.ts';
import { useMinute } from '../connection/use-now.ts';
import { countPointsOf, dataPointsOf, chartRangeOf } from './summary-series.ts';
import type { TaskSummary } from './task-lists.ts';

/** A dashed vertical line marks the first attempt of each new release. */
export function SummaryCharts({ summary }: { readonly summary: TaskSummary }) {
  const span = chartRangeOf(summary, useMinute());
  const releases = summary.releases.map(({ firstSeenTime }) => Date.parse(firstSeenTime)).toSorted((a, b) => a - b);
  const marks = releases.slice(1).filter((atMs) => atMs > span.fromMs);
  const counts = (countOf: (step: TaskStatistics) => number) => countPointsOf(summary, span, countOf);
  const percentileSeries = (of: 'runSeconds' | 'waitSeconds', tone: Series['tone']): readonly Series[] => [
    { title: 'median', tone, moments: dataPointsOf(summary, (step) => step[of]?.p50) },
    { title: 'p95', tone: 'quiet', isDashed: true, moments: dataPointsOf(summary, (step) => step[of]?.p95) },
  ];
  const seconds = { span, marks, scale: secondsScale, absence: 'none' };
  return (
    <>
      <div className="charts">
        <Chart title="Running time" lines={percentileSeries('runSeconds', 'busy')} {...seconds} />
        <Chart title="Waiting time" lines={percentileSeries('waitSeconds', 'held')} {...seconds} />
        <Chart
          title={summary.stepSeconds === 60 ? 'Attempts a minute' : 'Attempts an hour'}
          {...{ span, marks, scale: countScale }}
          lines={[
            { title: 'all', tone: 'good', moments: counts(({ ended }) => ended) },
            { title: 'retried', tone: 'held', isDashed: true, moments: counts(({ retried }) => retried) },
            { title: 'failed', tone: 'bad', moments: counts(({ failed, lost }) => failed + lost) },
          ]}
        />
      </div>
      {marks.length === 0 ? null : <p className="faint chart-note">A vertical line marks a release.</p>}
    </>
  );
}
