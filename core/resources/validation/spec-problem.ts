/** One validation error in a Workflow's spec: its path, and a message that tells the author what to fix. */
export interface SpecProblem {
  /** For example `spec.chain[2].group[0].args`. */
  readonly path: string;
  /** A sentence without the path. It never repeats the value of an argument. */
  readonly message: string;
}

const maxListedProblems = 3;

/**
 * Joins problems into one condition message: the first three with their paths, then the number of the others and the
 * command that shows them.
 */
export function summariseProblems(problems: readonly SpecProblem[]): string {
  const shown = problems.slice(0, maxListedProblems).map(({ path, message }) => `${path}: ${message}`);
  const hidden = problems.length - shown.length;
  return shown.join('; ') + (hidden > 0 ? `; and ${hidden} more; run arpeggio check FILE to see all problems` : '');
}
