// The `kubectl arpeggio doctor` command: checks the installation, the user's permissions and the health of Arpeggio's
// objects, and prints each finding with a command to try.
import { plainLine } from '#core/base/plain-text.ts';
import type { Call } from '../call.ts';
import { outcomes } from '../outcome.ts';
import { printValue } from '../print-objects.ts';
import { inTypedContext } from '../typed-context.ts';
import { dataApiAnswers, operatorRuns, resourcesAreThere, rightsAreThere, serverAnswers } from './checks.ts';
import { deathFindings } from './death-findings.ts';
import { unanswered, type Finding } from './finding.ts';
import { keyFindings } from './key-findings.ts';
import { objectFindings } from './object-findings.ts';
import { strayFindings } from './stray-findings.ts';

const marks = { Good: '✔', Bad: '✘', Unknown: '?', Note: '!' } as const;
const colours = { Good: 'green', Bad: 'red', Unknown: 'yellow', Note: 'yellow' } as const;

/** The exit code is 1 if any finding is `Bad`. */
export async function examine(call: Call): Promise<number> {
  const findings: Finding[] = [await attempt('API server', () => serverAnswers(call))];
  if (findings[0]?.state === 'Good') {
    findings.push(
      ...(await Promise.all([
        attempt('resources', () => resourcesAreThere(call)),
        attempt('operator', () => operatorRuns(call)),
        attempt('data API', () => dataApiAnswers(call)),
        attempt('your rights', () => rightsAreThere(call)),
      ])),
      ...(
        await Promise.all([objectFindings(call), keyFindings(call), deathFindings(call), strayFindings(call)])
      ).flat(),
    );
  }
  const shown = findings.map((finding) => inTypedContext(call, finding));
  if (!printValue(call, shown)) for (const finding of shown) print(call, finding);
  return findings.some(({ state }) => state === 'Bad') ? outcomes.Failed : outcomes.Succeeded;
}

async function attempt(about: string, check: () => Promise<Omit<Finding, 'about'>>): Promise<Finding> {
  try {
    return { about, ...(await check()) };
  } catch (error) {
    return unanswered(about, error);
  }
}

const maxAffectedShown = 5;

function print({ terminal }: Call, { about, state, sentence, command, affects = [] }: Finding): void {
  const word = terminal.style(colours[state], `${marks[state]} ${state.padEnd(7)}`);
  terminal.out(`${word}  ${about}: ${plainLine(sentence)}\n`);
  const more = affects.length > maxAffectedShown ? ` and ${affects.length - maxAffectedShown} more` : '';
  if (affects.length > 0) terminal.out(`            Affects: ${affects.slice(0, maxAffectedShown).join(', ')}${more}\n`);
  if (command !== undefined) terminal.out(`            Try: ${plainLine(command)}\n`);
}
