// The `kubectl arpeggio doctor` command: checks the installation, the user's permissions and the health of Arpeggio's
// objects, and prints each finding with a command to try.
import { plainLine } from '#core/base/plain-text.ts';
import {
  historyHealthAnnotation,
  lostRunsKeptDays,
  parseHistoryHealth,
  type HistoryHealth,
} from '#core/runs/history/history-health.ts';
import { isKeyed } from '#core/queues/contents/waiting/expected-wait.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { explainBacklog } from '#core/reports/why/backlog/explain-backlog.ts';
import { keyLimitCause } from '#core/reports/why/queues/key-waits.ts';
import { busiestText, keyRuleWarnings } from '#core/reports/why/queues/why-keys.ts';
import { pluralize, withCause, tasksWait, type Why } from '#core/reports/why/why.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { readConnectionSecret } from '../connection-secret.ts';
import { kinds, listAll } from '../find-objects.ts';
import { readKeys, type QueueKeys } from '../fleet/read-keys.ts';
import type { Queue } from '../fleet/select-queues.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { readHeartbeats } from '../operator-presence.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printValue } from '../print-objects.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { checkDataApi, checkOperator, checkCrds, checkPermissions, checkApiServer } from './installation-checks.ts';
import { taskFailureFindings } from './task-failure-findings.ts';
import { findingOfApiError, type Finding } from './finding.ts';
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

/**
 * Reports whether past runs reach their archive in PostgreSQL, and how many were lost. With `-A`, namespaces with the
 * same finding share it, because they share the archive.
 */
async function historyFindings(call: Invocation): Promise<readonly Finding[]> {
  const found = (await readHeartbeats(call)).flatMap(({ metadata: { namespace = '', annotations } }) => {
    const health = parseHistoryHealth(annotations?.[historyHealthAnnotation]);
    return health === undefined ? [] : [{ namespace, finding: findingOf(health) }];
  });
  return [...Map.groupBy(found, ({ finding }) => finding.sentence).values()].flatMap((same) => {
    const affects = same.map(({ namespace }) => `namespace ${namespace}`);
    const finding = same[0]?.finding;
    if (finding === undefined) return [];
    return isSet(call, 'allNamespaces') && finding.state !== 'Good' ? { ...finding, affects } : finding;
  });
}

function findingOf({ archive, lost }: HistoryHealth): Finding {
  const about = 'past runs';
  const loss =
    `${pluralize(lost, 'ended run')} could not be recorded${archive === undefined ? ' in Redis' : ' or archived'} and ` +
    `${lost === 1 ? 'is' : 'are'} lost, the latest within ${lostRunsKeptDays} days`;
  if (archive?.failure !== undefined) {
    const { message, since } = archive.failure;
    const sentence =
      `cannot be copied to PostgreSQL since ${since}: ${message}; ${pluralize(archive.waiting, 'run')} in Redis ` +
      `${archive.waiting === 1 ? 'waits' : 'wait'} for it, and ${lost === 0 ? 'none is lost yet' : loss}; check the database ` +
      "and the Secret that the chart's history.postgresSecret names";
    return { about, state: 'Bad', sentence };
  }
  return lost > 0
    ? { about, state: 'Note', sentence: loss }
    : { about, state: 'Good', sentence: 'are copied to PostgreSQL' };
}

/**
 * Explains why tasks wait in keyed queues, which are TaskQueues with `perKey` or `unique`. A limit that holds tasks
 * back is reported as `Good`, because it works as configured.
 */
async function keyFindings(call: Invocation): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  const queues = (await listAll<Queue>(call, kinds.queue).catch(ignoreKubeError)) ?? [];
  for (const queue of queues.filter(isKeyed)) {
    const { name, namespace } = queue.metadata;
    const about = `queue/${name}${isSet(call, 'allNamespaces') ? ` in ${namespace}` : ''}`;
    const keys = await readKeys(call, queue.metadata).catch(ignoreKubeError);
    findings.push(...explainHeldTasks(queue, keys).map((why): Finding => ({ about, state: 'Good', ...why })));
    for (const warning of keys === undefined ? [] : keyRuleWarnings(queue, keys))
      findings.push({ about, state: 'Note', ...warning });
  }
  return findings;
}

function explainHeldTasks(queue: Queue, keys: QueueKeys | undefined): readonly Why[] {
  const { parked = 0, startable = parked } = queue.status ?? {};
  const hold = startable < parked ? keyLimitCause(queue, true) : undefined;
  // The checks of the objects report a task that uses up the limit.
  if (hold === undefined || explainBacklog(queue, hold).culprits.length > 0) return [];
  const sentence = [hold.sentence, (keys && busiestText(keys)) ?? []].flat().join('; ');
  return [withCause(tasksWait(parked - startable), { ...hold, sentence })];
}

/** Ignores API errors, which the checks of the objects, the data API and the user's permissions report. */
function ignoreKubeError(error: unknown): undefined {
  if (!isKubeError(error)) throw error;
  return undefined;
}
