// An SVG time-series chart with a legend, hatched gaps where data is missing, and a cursor that follows the pointer or
// the arrow keys.
import { useMemo, useState, type KeyboardEvent, type PointerEvent } from 'react';
import type { Tone } from '../text/state-signs.ts';
import { gapsOf, pathsOf, SIZE, stretchesOf, ticksOf, xOf, type Moment, type Span } from './chart-model.ts';
import type { Scale } from './scales.ts';

export interface Series {
  readonly title: string;
  readonly tone: Tone;
  /** The data points, oldest first. */
  readonly moments: readonly Moment[];
  /** Draws a dashed line without an area: for a limit or a second view of the same thing. */
  readonly isDashed?: boolean;
}

interface ChartProps {
  readonly title: string;
  readonly lines: readonly Series[];
  readonly span: Span;
  readonly scale: Scale;
  /** Times to mark with a vertical line, such as releases. */
  readonly marks?: readonly number[];
  /** The legend text for a missing value. By default it is "not known", and the gaps are hatched. */
  readonly absence?: string;
}

/** The legend shows the peak of each series, or the values at the cursor if there is one. */
export function Chart({ title, lines, span, scale, marks = [], absence }: ChartProps) {
  const [chosenMs, choose] = useState<number>();
  const stretches = useMemo(() => lines.map(({ moments }) => stretchesOf(moments, span)), [lines, span]);
  const peaks = stretches.map((each) => peakOf(each.flat()));
  const top = scale.topOf(Math.max(0, ...peaks.map((peak) => peak ?? 0)));
  const values = chosenMs === undefined ? peaks : lines.map((line) => valueAt(line, chosenMs));
  return (
    <figure className="chart" aria-label={title}>
      <figcaption>
        <h3>{title}</h3>
        <span className="faint">{chosenMs === undefined ? 'highest' : clockOf(chosenMs, span)}</span>
        {lines.map((line, index) => (
          <span key={line.title} className="chart-key">
            <i className={`tone-${line.tone}${line.isDashed === true ? ' dashed' : ''}`} />
            {line.title} <strong>{wordsOf(values[index], scale, absence)}</strong>
          </span>
        ))}
      </figcaption>
      <div className="chart-scale" aria-hidden="true">
        {[top, top / 2, 0].map((value) => (
          <span key={value}>{value === 0 ? '0' : scale.wordsOf(value)}</span>
        ))}
      </div>
      <div className="chart-plot" tabIndex={0} {...choosing(span, chosenMs, choose)}>
        {absence === undefined ? <Gaps lines={lines} span={span} /> : null}
        <Drawing {...{ lines, stretches, span, top }} />
        {marks.map((atMs) => (
          <span key={atMs} className="chart-mark" style={{ left: percent(xOf(atMs, span)) }} />
        ))}
        {chosenMs === undefined ? null : (
          <span className="chart-cursor" style={{ left: percent(xOf(chosenMs + span.stepMs / 2, span)) }} />
        )}
      </div>
      <Times span={span} />
    </figure>
  );
}

function peakOf(moments: readonly Moment[]): number | undefined {
  return moments.length === 0 ? undefined : Math.max(...moments.map(({ value = 0 }) => value));
}

function valueAt({ moments }: Series, chosenMs: number): number | undefined {
  return moments.find(({ atMs }) => atMs === chosenMs)?.value;
}

function wordsOf(value: number | undefined, scale: Scale, absence = 'not known'): string {
  return value === undefined ? absence : scale.wordsOf(value);
}

const percent = (x: number): string => `${(100 * x) / SIZE}%`;
const keySteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -10, PageDown: 10 };

function choosing({ fromMs, toMs, stepMs }: Span, chosenMs: number | undefined, choose: (atMs?: number) => void) {
  const chooseNear = (atMs: number): void => {
    choose(Math.floor(Math.min(toMs - 1, Math.max(fromMs, atMs)) / stepMs) * stepMs);
  };
  const point = ({ currentTarget, clientX }: PointerEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    chooseNear(fromMs + ((toMs - fromMs) * (clientX - left)) / width);
  };
  return {
    onPointerMove: point,
    onPointerDown: point,
    onPointerLeave: ({ pointerType }: PointerEvent) => {
      if (pointerType === 'mouse') choose();
    },
    onBlur: () => choose(),
    onKeyDown: (event: KeyboardEvent) => {
      const steps = keySteps[event.key];
      if (steps === undefined) return;
      event.preventDefault();
      chooseNear((chosenMs ?? toMs) + steps * stepMs);
    },
  };
}

function Gaps({ lines, span }: Pick<ChartProps, 'lines' | 'span'>) {
  const gaps = useMemo(() => {
    const moments = lines.flatMap((line) => line.moments);
    return gapsOf(moments, span);
  }, [lines, span]);
  return gaps.map(([fromMs, toMs]) => {
    const [left, right] = [xOf(fromMs, span), xOf(toMs, span)];
    return (
      <span key={fromMs} className="chart-gap" style={{ left: percent(left), width: percent(right - left) }}>
        {right - left > SIZE / 3 ? 'not known' : null}
      </span>
    );
  });
}

interface DrawingProps extends Pick<ChartProps, 'lines' | 'span'> {
  readonly stretches: readonly (readonly (readonly Moment[])[])[];
  readonly top: number;
}

/** Draws the series in reverse order, so that the first one is on top. */
function Drawing({ lines, stretches, span, top }: DrawingProps) {
  return (
    <svg viewBox={`0 0 ${SIZE} ${SIZE}`} preserveAspectRatio="none" aria-hidden="true">
      {lines.map(({ title, tone, isDashed = false }, index) => {
        const paths = (stretches[index] ?? []).map((stretch) => pathsOf(stretch, span, top));
        return (
          <g key={title} className={`tone-${tone}`}>
            {isDashed ? null : <path className="chart-area" d={paths.map(({ area }) => area).join('')} />}
            <path className={isDashed ? 'chart-line dashed' : 'chart-line'} d={paths.map(({ line }) => line).join('')} />
          </g>
        );
      }).toReversed()}
    </svg>
  );
}

function Times({ span }: { readonly span: Span }) {
  const offsetMs = -60_000 * new Date(span.toMs).getTimezoneOffset();
  return (
    <div className="chart-times" aria-hidden="true">
      {ticksOf(span, offsetMs).map((atMs) => (
        <span key={atMs} style={{ left: percent(xOf(atMs, span)) }}>
          {clockOf(atMs, span)}
        </span>
      ))}
    </div>
  );
}

function clockOf(atMs: number, { fromMs, toMs }: Span): string {
  const day = toMs - fromMs > 86_400_000 ? ({ weekday: 'short' } as const) : {};
  return new Date(atMs).toLocaleString('en-GB', { ...day, hour: '2-digit', minute: '2-digit' });
}
