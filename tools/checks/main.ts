// `npm run check`: runs the static checks and the unit tests, and exits with 1 if any of them fails.
import { allChecks, runChecks } from './checks.ts';
import { durationText, exitOnSignals } from '../../scripts/command.ts';

exitOnSignals();
const started = performance.now();
const outcomes = await runChecks(allChecks);
const failed = outcomes.filter(({ code }) => code !== 0);
const took = durationText(performance.now() - started);
console.log(
  failed.length === 0
    ? `\nall ${outcomes.length} checks passed in ${took}`
    : `\n${failed.length} of ${outcomes.length} checks failed in ${took}`,
);
process.exitCode = failed.length === 0 ? 0 : 1;
