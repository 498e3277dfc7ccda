// The vertical axes of the dashboard's charts, for counts, rates and durations.
import { formatRate } from '../text/counts.ts';
import { formatTimeSpan } from '../text/format-time.ts';
import { countAxisMax, rateAxisMax, secondsAxisMax } from './chart-model.ts';

/** How an axis rounds its maximum and formats its values. */
export interface Scale {
  readonly axisMaxOf: (maxValue: number) => number;
  readonly format: (value: number) => string;
}

export const countScale: Scale = {
  axisMaxOf: countAxisMax,
  format: (value) => value.toLocaleString('en', { maximumFractionDigits: 1 }),
};

export const rateScale: Scale = { axisMaxOf: rateAxisMax, format: formatRate };

export const secondsScale: Scale = {
  axisMaxOf: secondsAxisMax,
  format: (seconds) => (seconds === 0 ? '0' : formatTimeSpan(seconds * 1_000)),
};
