// Converts the per-minute metrics of a TaskQueue or a WorkerPool into a QueueTrend or PoolTrend object of the data API,
// and defines its columns in `kubectl get`.
import { isoOf } from '#core/base/iso-date.ts';
import type { ObjectMetadata } from '#core/resources/object-metadata.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { Measure, Sample } from '#core/reports/trend-measures.ts';
import { minuteMs } from '#core/reports/trend-codec.ts';
import type { ApiObject } from './api-object.ts';
import type { Column } from './table.ts';

type Point = Readonly<Record<string, string | number>>;
export type Trend = ApiObject & { readonly points: readonly Point[] };

export interface TrendData {
  readonly kind: string;
  readonly measures: readonly Measure[];
  /** Keyed by minutes since 1970, oldest first. */
  readonly samples: ReadonlyMap<number, Sample>;
}

/** Builds the time series of the last day. It has the name and labels of its TaskQueue or WorkerPool. */
export function showTrend(metadata: ObjectMetadata, { kind, measures, samples }: TrendData): Trend {
  const { name, namespace, uid, creationTimestamp, labels = {} } = metadata;
  const points = [...samples].map(([minute, sample]) => {
    const point: Record<string, string | number> = { at: isoOf(minute * minuteMs).replace(/\..*/, 'Z') };
    for (const [index, [measure]] of measures.entries()) {
      const value = sample[index];
      if (value !== undefined) point[measure] = value;
    }
    return point;
  });
  return {
    apiVersion: dataApiGroupVersion,
    kind,
    metadata: { name, namespace, uid, creationTimestamp, labels },
    points,
  };
}

/** The columns of a trend: the number of minutes with data, and the maximum of one measure. */
export function trendColumns(measure: string): readonly Column<Trend>[] {
  const peakOf = ({ points }: Trend): number | undefined => {
    const known = points.map((point) => point[measure]).filter((value) => typeof value === 'number');
    return known.length === 0 ? undefined : Math.max(...known);
  };
  return [
    {
      name: 'Minutes',
      type: 'integer',
      description: 'The number of minutes that have data.',
      cell: ({ points }) => points.length,
    },
    {
      name: `Most-${measure}`,
      type: 'integer',
      description: 'The highest per-minute value of the metric in the last day.',
      cell: peakOf,
    },
  ];
}
