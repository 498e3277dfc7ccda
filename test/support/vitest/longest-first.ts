import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { ROOT } from '../../../scripts/command.ts';
import { readTypicalSeconds } from '../../../tools/test-run/file-times.ts';

/**
 * A Vitest sequencer that starts the slowest test files first, by their recorded durations. In a fresh clone Vitest
 * knows no durations and sorts by file size, so a slow file could start last and run alone while the other cores are
 * idle.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const typicalSeconds = readTypicalSeconds();
    const seconds = ({ moduleId }: TestSpecification): number => typicalSeconds[relative(ROOT, moduleId)] ?? 0;
    return (await super.sort(files)).toSorted((one, other) => seconds(other) - seconds(one));
  }
}
