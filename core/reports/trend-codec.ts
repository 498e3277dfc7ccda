// Encodes the per-minute metrics of queues and pools for storage in Redis, and decodes them. A page holds three hours
// for one connection. It has one text that lists the minutes that the operator observed, and one text for each object
// with the minutes in which its numbers changed. An idle queue therefore costs one entry per page.
//
// - observed minutes: `0! 1 2 7! 8 `, where `!` marks a minute for which every object has an entry
// - one object: `0:3,1,,,12 2:0,0,0,0,0 7:0,0,0,0,0 `
import type { Sample } from './trend-measures.ts';

export const minuteMs = 60_000;
export const pageMinutes = 180;
export const retainedMinutes = 24 * 60;

/** The numbers of all objects of a connection in one minute, by their UIDs. */
export interface MinuteOfObjects {
  /** Minutes since 1970. */
  readonly minute: number;
  readonly samples: ReadonlyMap<string, Sample>;
}

/** What is appended to a page for one minute. */
export interface PageAddition {
  readonly page: number;
  /** The minute within the page. */
  readonly minuteInPage: number;
  /** False if `entries` has only the differences from the previous minute. */
  readonly isWhole: boolean;
  readonly entries: ReadonlyMap<string, string>;
}

/** The texts of one page that concern one object. */
export interface StoredPage {
  readonly page: number;
  readonly seen: string;
  readonly entries: string;
}

export function pageOf(minute: number): number {
  return Math.floor(minute / pageMinutes);
}

/** `before` is the last minute that was stored, if that is certain. */
export function pageAdditionOf({ minute, samples }: MinuteOfObjects, before?: MinuteOfObjects): PageAddition {
  const minuteInPage = minute % pageMinutes;
  const base = before?.minute === minute - 1 && minuteInPage > 0 ? before.samples : undefined;
  const entries = new Map<string, string>();
  for (const uid of new Set([...samples.keys(), ...(base?.keys() ?? [])])) {
    const text = textOf(samples.get(uid));
    if (text !== textOf(base?.get(uid))) entries.set(uid, `${minuteInPage}:${text} `);
  }
  return { page: pageOf(minute), minuteInPage, isWhole: base === undefined, entries };
}

function textOf(sample: Sample = []): string {
  return sample.every((each) => each === undefined) ? '' : sample.join(',');
}

/**
 * Decodes the samples of one object from a page, keyed by minutes since 1970. Minutes in which nothing was known are
 * omitted.
 */
export function samplesIn({ page, seen, entries }: StoredPage): ReadonlyMap<number, Sample> {
  const changes = new Map(tokensOf(entries).map((entry) => entry.split(':', 2) as [string, string]));
  const samples = new Map<number, Sample>();
  let text = '';
  for (const token of tokensOf(seen)) {
    const offset = Number.parseInt(token, 10);
    text = changes.get(String(offset)) ?? (token.endsWith('!') ? '' : text);
    if (text !== '' && offset >= 0) samples.set(page * pageMinutes + offset, text.split(',').map(numberOf));
  }
  return samples;
}

function tokensOf(text: string): readonly string[] {
  return text.split(' ').filter((token) => token !== '');
}

function numberOf(text: string): number | undefined {
  return text !== '' && Number.isFinite(Number(text)) ? Number(text) : undefined;
}
