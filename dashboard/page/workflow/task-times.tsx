// Renders how long a task of a run waited and ran: as a table cell, as text for the timeline, and as entries for the
// side panels.
import { useNow } from '../connection/use-now.ts';
import type { Fact } from '../parts/facts.tsx';
import { spanWords } from '../text/time-words.ts';
import { spansOf, type TaskSpans, type TimedTask } from './task-spans.ts';

const unknownStart = 'The record of attempts no longer has the start of this task, or its worker belongs to no pool.';

/** The waiting time or running time of a task, for a table cell. */
export function Span({ task, part }: { readonly task: TimedTask; readonly part: 'waitedMs' | 'ranMs' }) {
  const spans = spansOf(task, useNow());
  if (spans === undefined) return null;
  if (spans.waitedMs === undefined) return <span title={`${spansWords(spans)}. ${unknownStart}`}>unknown</span>;
  const ms = spans[part];
  return ms === undefined ? null : <span>{spanWords(ms)}</span>;
}

/** `waited 12 min, ran 1.5 s` */
export function spansWords({ waitedMs, ranMs, wholeMs }: TaskSpans): string {
  if (waitedMs === undefined) return `${spanWords(wholeMs)} with its wait`;
  return `waited ${spanWords(waitedMs)}${ranMs === undefined ? '' : `, ran ${spanWords(ranMs)}`}`;
}

export function useTimeFacts(task: TimedTask | undefined): readonly Fact[] {
  const nowMs = useNow();
  const spans = task && spansOf(task, nowMs);
  if (spans === undefined) return [];
  const { waitedMs, ranMs } = spans;
  if (waitedMs === undefined) return [['Took', `${spansWords(spans)}. ${unknownStart}`]];
  return [
    ['Waited', spanWords(waitedMs)],
    ['Ran', ranMs === undefined ? undefined : spanWords(ranMs)],
  ];
}
