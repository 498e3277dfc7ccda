/** Selects the recordings that a test run loads. Only the full run has all of them. */
import { isFullRun } from '../support/vitest/full-run.ts';
import { releases, type Release } from './releases.ts';

/** The release that introduced the format, or in the full run every release that has a recording of it. */
export function testedRecordings(format: number): readonly Release[] {
  const recorded = releases.filter((release) => release.format === format || release.earlierFormats.includes(format));
  return isFullRun ? recorded : recorded.slice(0, 1);
}
