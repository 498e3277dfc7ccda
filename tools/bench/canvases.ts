// Builds the Workflow specs that the benchmark runs (chains, groups, chords and maps of no-op tasks), and defines their
// maximum sizes.
import { limits } from '#core/base/limits.ts';
import type { BenchOptions } from './bench-options.ts';
import { capped, formatCount, sized, type Cap } from './size.ts';

export const mapCap: Cap = { most: limits.mapItems, why: `a map has at most ${formatCount(limits.mapItems)} items` };

export const listedMembersCap: Cap = {
  most: 30_000,
  why: 'etcd stores objects of 1.5 MiB, which leaves room for some 30,000 members that are written out',
};

/** The steps of a "chain of 10" at this size. */
export function chainLength(options: BenchOptions): number {
  return Math.max(3, sized(options, 10));
}

/** The size of a chord that both Arpeggio and Celery run in full, so that no time has to be extrapolated. */
export function sharedMembers(options: BenchOptions): number {
  return Math.min(capped(options, 1000, listedMembersCap), options.celeryMembers);
}

/** `count` signatures of a task, all immutable: they get no result of an earlier task. */
export function members(count: number, task = 'noop'): object[] {
  return Array.from({ length: count }, () => ({ task, immutable: true }));
}

export function chainOf(length: number): object {
  return { chain: members(length) };
}

export function groupOf(size: number): object {
  return { group: members(size) };
}

/** A map: the task is written once for all members. */
export function mapOf(size: number): object {
  return { map: { task: 'noop', range: size } };
}

/** A chord whose header is written once, as a map. */
export function mapThenReduce(size: number): object {
  return { chain: [mapOf(size), { task: 'count' }] };
}

export function chordOf(size: number): object {
  return { chord: { header: members(size), body: { task: 'count' } } };
}
