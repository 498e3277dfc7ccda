// The geometry of the dashboard's time-series charts: axis maximums, gaps in the data, SVG paths and time ticks. These
// are pure functions that need no DOM.

/** The value of a series during one time step. Undefined means unknown. */
export interface DataPoint {
  readonly atMs: number;
  readonly value: number | undefined;
}

export interface ChartRange {
  readonly fromMs: number;
  readonly toMs: number;
  /** The length of one time step, during which a value is constant. */
  readonly stepMs: number;
}

/** The width and height of the SVG `viewBox`. The drawing is stretched to fit its container. */
export const VIEWBOX_SIZE = 1_000;

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** The maximum of an axis: the smallest round number that is at least the given value, and whose half is also round. */
export function niceAxisMax(maxValue: number): number {
  if (maxValue <= 0) return 2;
  const power = 10 ** Math.floor(Math.log10(maxValue));
  return Number((([1, 2, 4, 6, 8].find((factor) => factor * power >= maxValue) ?? 10) * power).toPrecision(1));
}

/** The axis maximum for counts. It is at least 2, so that its half is an integer. */
export function countAxisMax(maxValue: number): number {
  return Math.max(2, niceAxisMax(maxValue));
}

/** The axis maximum for seconds, rounded in seconds, minutes, hours or days. */
export function secondsAxisMax(maxValue: number): number {
  if (maxValue <= 0) return 2;
  const unit = [86_400, 3_600, 60].find((each) => maxValue > each) ?? 1;
  return unit * niceAxisMax(maxValue / unit);
}

/** The axis maximum for tasks per second. Low rates are rounded per minute, which is how they are displayed. */
export function rateAxisMax(maxValue: number): number {
  return maxValue > 1 ? niceAxisMax(maxValue) : countAxisMax(maxValue * 60) / 60;
}

/**
 * Splits a series into contiguous segments within the time range. A missing step or an unknown value ends a segment.
 */
export function segmentsOf(points: readonly DataPoint[], { fromMs, toMs, stepMs }: ChartRange): readonly (readonly DataPoint[])[] {
  const segments: DataPoint[][] = [];
  for (const point of points) {
    if (point.value === undefined || point.atMs + stepMs <= fromMs || point.atMs >= toMs) continue;
    const last = segments.at(-1);
    if (last?.at(-1)?.atMs === point.atMs - stepMs) last.push(point);
    else segments.push([point]);
  }
  return segments;
}

/** The intervals without any data, as [from, to]. The step that is still in progress does not count as a gap. */
export function gapsOf(points: readonly DataPoint[], span: ChartRange): readonly (readonly [number, number])[] {
  const known = new Set(points.flatMap(({ atMs, value }) => (value === undefined ? [] : [atMs])));
  const ordered = [...known].toSorted((one, other) => one - other).map((atMs) => ({ atMs, value: 0 }));
  const gaps: (readonly [number, number])[] = [];
  let untilMs = span.fromMs;
  for (const segment of segmentsOf(ordered, span)) {
    const beginMs = segment[0]?.atMs ?? untilMs;
    if (beginMs > untilMs) gaps.push([untilMs, beginMs]);
    untilMs = beginMs + segment.length * span.stepMs;
  }
  return span.toMs - untilMs > 2 * span.stepMs ? [...gaps, [untilMs, span.toMs]] : gaps;
}

export function xOf(atMs: number, { fromMs, toMs }: ChartRange): number {
  return Number(((VIEWBOX_SIZE * (Math.min(toMs, Math.max(fromMs, atMs)) - fromMs)) / (toMs - fromMs)).toFixed(1));
}

/** The SVG paths for the line of a segment and the area below it, drawn as a step chart. */
export function pathsOf(segment: readonly DataPoint[], span: ChartRange, top: number): { line: string; area: string } {
  const yOf = (value = 0): string => (VIEWBOX_SIZE - (VIEWBOX_SIZE * value) / top).toFixed(1);
  const begin = xOf(segment[0]?.atMs ?? 0, span);
  const steps = segment.map(({ atMs, value }) => `V${yOf(value)}H${xOf(atMs + span.stepMs, span)}`);
  const line = `M${begin} ${yOf(segment[0]?.value)}${steps.join('')}`;
  return { line, area: `${line}V${VIEWBOX_SIZE}H${begin}Z` };
}

const tickSteps = [2, 5, 15, 30, 60, 120, 360, 720, 1_440, 2_880].map((minutes) => minutes * MINUTE);

/** Up to four round times for the labels of the time axis. `offsetMs` is how far local time is ahead of UTC. */
export function ticksOf({ fromMs, toMs }: ChartRange, offsetMs: number): readonly number[] {
  const intervalMs = tickSteps.find((each) => (toMs - fromMs) / each <= 4) ?? 168 * HOUR;
  const firstMs = Math.ceil((fromMs + offsetMs) / intervalMs) * intervalMs - offsetMs;
  const count = Math.floor((toMs - firstMs) / intervalMs) + 1;
  // A tick at the very edge has no space for its label.
  const marginMs = (toMs - fromMs) * 0.05;
  return Array.from({ length: count }, (_, index) => firstMs + index * intervalMs).filter(
    (atMs) => atMs - fromMs >= marginMs && toMs - atMs >= marginMs,
  );
}
