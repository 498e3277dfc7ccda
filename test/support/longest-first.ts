import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { ROOT } from '../../scripts/command.ts';
import { usualSeconds } from '../../tools/test-run/file-times.ts';

/**
 * In a new clone Vitest does not know how long files take, and begins with the largest. A long file that begins last
 * would run alone in the end, with the other cores idle.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const usual = usualSeconds();
    const seconds = ({ moduleId }: TestSpecification): number => usual[relative(ROOT, moduleId)] ?? 0;
    return (await super.sort(files)).toSorted((one, other) => seconds(other) - seconds(one));
  }
}
