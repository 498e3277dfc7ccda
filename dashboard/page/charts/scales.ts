// The vertical axes of the dashboard's charts, for counts, rates and durations.
import { rateWords } from '../text/counts.ts';
import { spanWords } from '../text/time-words.ts';
import { countTop, rateTop, secondsTop } from './chart-model.ts';

/** How an axis rounds its maximum and formats its values. */
export interface Scale {
  readonly topOf: (maxValue: number) => number;
  readonly wordsOf: (value: number) => string;
}

export const countScale: Scale = {
  topOf: countTop,
  wordsOf: (value) => value.toLocaleString('en', { maximumFractionDigits: 1 }),
};

export const rateScale: Scale = { topOf: rateTop, wordsOf: rateWords };

export const secondsScale: Scale = {
  topOf: secondsTop,
  wordsOf: (seconds) => (seconds === 0 ? '0' : spanWords(seconds * 1_000)),
};
