// `npm run fix`: regenerates the generated files, and applies the automatic fixes of the linters and formatters for
// TypeScript and Python. Exits with 1 if problems remain.
import { join } from 'node:path';
import { durationText, ROOT, runWithOutput, type Command } from '../../scripts/command.ts';

const bin = (name: string): string => join(ROOT, 'node_modules', '.bin', name);

const steps: readonly Command[] = [
  { name: 'generated files', argv: ['node', 'scripts/generate.ts'] },
  { name: 'lint', argv: ['node', bin('oxlint'), '--fix'] },
  { name: 'format', argv: ['node', bin('oxfmt')] },
  { name: 'Python', argv: ['node', 'tools/checks/python.ts', 'fix'] },
];

let failed = 0;
for (const step of steps) {
  console.log(`fixing ${step.name}`);
  const { code, durationMs } = await runWithOutput(step);
  if (code !== 0) failed += 1;
  console.log(`  ${code === 0 ? 'ok  ' : 'left'} ${step.name.padEnd(16)} ${durationText(durationMs)}`);
}
process.exitCode = failed === 0 ? 0 : 1;
