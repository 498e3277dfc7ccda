// The `kubectl arpeggio doctor` command: checks the installation, the user's permissions and the health of Arpeggio's
// objects, and prints each finding with a command to try.
import { plainLine } from '#core/base/plain-text.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { readConnectionSecret } from '../connection-secret.ts';
import { kinds, listAll } from '../find-objects.ts';
import type { Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printValue } from '../print-objects.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { checkDataApi, checkOperator, checkCrds, checkPermissions, checkApiServer } from './installation-checks.ts';
import { taskFailureFindings } from './task-failure-findings.ts';
import { findingOfApiError, type Finding } from './finding.ts';
import { historyFindings } from './history-findings.ts';
import { keyFindings } from './key-findings.ts';
import { objectFindings } from './object-findings.ts';
import { strayQueueFindings } from './stray-queue-findings.ts';

const marks = { Good: '✔', Bad: '✘', Unknown: '?', Note: '!' } as const;
const colours = { Good: 'green', Bad: 'red', Unknown: 'yellow', Note: 'yellow' } as const;

/** The exit code is 1 if any finding is `Bad` or `Unknown`: 0 means that everything was checked and works. */
export async function runDoctor(call: Invocation): Promise<number> {
  const findings: Finding[] = [await runCheck('API server', () => checkApiServer(call))];
  if (findings[0]?.state === 'Good') {
    findings.push(
      ...(await Promise.all([
        runCheck('resources', () => checkCrds(call)),
        runCheck('operator', () => checkOperator(call)),
        runCheck('data API', () => checkDataApi(call)),
        runCheck('your rights', () => checkPermissions(call)),
      ])),
      ...(
        await Promise.all([
          connectionFindings(call),
          objectFindings(call),
          keyFindings(call),
          historyFindings(call),
          taskFailureFindings(call),
          strayQueueFindings(call),
        ])
      ).flat(),
    );
  }
  const shown = findings.map((finding) => withClusterFlags(call, finding));
  if (!printValue(call, shown)) for (const finding of shown) print(call, finding);
  return findings.some(({ state }) => state === 'Bad' || state === 'Unknown')
    ? pluginExitCodes.Failed
    : pluginExitCodes.Succeeded;
}

/** Once a TaskQueue exists, its status reports on its connection. Other checks report errors of the API. */
async function connectionFindings(call: Invocation): Promise<readonly Finding[]> {
  const queues = await listAll(call, kinds.queue).catch(() => undefined);
  if (queues?.length !== 0) return [];
  const secret = await readConnectionSecret(call.cluster, defaultConnectionName).catch(() => undefined);
  return secret?.is === 'Invalid' ? [{ about: 'connection', state: 'Bad', sentence: secret.problem }] : [];
}

async function runCheck(about: string, check: () => Promise<Omit<Finding, 'about'>>): Promise<Finding> {
  try {
    return { about, ...(await check()) };
  } catch (error) {
    return findingOfApiError(about, error);
  }
}

const maxAffectedShown = 5;

function print(
  { terminal }: Invocation,
  { about, state, sentence, command, affects = [], titles = {} }: Finding,
): void {
  // Runs that share a cause mostly share their title too, and it is printed once.
  const label = (name: string): string =>
    titles[name] === undefined || (name !== about && titles[name] === titles[about])
      ? name
      : `${name} (${plainLine(titles[name])})`;
  const word = terminal.style(colours[state], `${marks[state]} ${state.padEnd(7)}`);
  terminal.out(`${word}  ${label(about)}: ${plainLine(sentence)}\n`);
  const more = affects.length > maxAffectedShown ? ` and ${affects.length - maxAffectedShown} more` : '';
  if (affects.length > 0)
    terminal.out(`            Affects: ${affects.slice(0, maxAffectedShown).map(label).join(', ')}${more}\n`);
  if (command !== undefined) terminal.out(`            Try: ${plainLine(command)}\n`);
}
