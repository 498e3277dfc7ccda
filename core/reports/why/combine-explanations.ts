// Combines several explanations of `kubectl arpeggio why` into one, with a main cause and a list of others, and drops
// duplicates.
import type { Trouble, Why } from './why.ts';

/**
 * Returns the first explanation, with the rest as its `others`. One whose sentence is contained in an earlier one is
 * dropped.
 */
export function combineWhys<First extends Why>(whys: readonly [First, ...(Why | undefined)[]]): First;
export function combineWhys<First extends Why>(whys: readonly First[]): First | undefined;
export function combineWhys(whys: readonly (Why | undefined)[]): Why | undefined {
  const all: Why[] = [];
  for (const { others: _, ...why } of whys.flatMap((each) => (each === undefined ? [] : flattenWhy(each))))
    if (!all.some(({ sentence }) => sentence.includes(why.sentence))) all.push(why);
  const [first, ...rest] = all;
  const others = rest.map(({ sentence, command, cause }) => ({
    sentence,
    ...(command && { command }),
    ...(cause && { cause }),
  }));
  return first === undefined || others.length === 0 ? first : { ...first, others };
}

export function flattenWhy(why: Why): readonly Why[] {
  return [why, ...(why.others ?? [])];
}

/** Combines the troubles that are more serious than a warning. */
export function combineSeriousTroubles(troubles: readonly Trouble[]): Why | undefined {
  return combineWhys(troubles.flatMap(({ why, level }) => (level === 'Warning' ? [] : [why])));
}

export function warningsOf(troubles: readonly Trouble[]): readonly Why[] {
  return troubles.flatMap(({ why, level }) => (level === 'Warning' ? [why] : []));
}

/** Joins all parts of an explanation into one line, as a table needs it. */
export function formatWhyOnOneLine(why: Why): string {
  return flattenWhy(why)
    .map(({ sentence }) => sentence)
    .join('; also: ');
}
