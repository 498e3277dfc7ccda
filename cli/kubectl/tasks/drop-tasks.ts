// The `kubectl arpeggio tasks drop` subcommand: removes waiting tasks from their queues through the data API, which
// ends them as REVOKED. With `--dry-run` it only counts them.
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { NameCounts } from '#core/queues/contents/waiting/name-counts.ts';
import { namesText, numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { findObject, readWhyContext } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { waitingTaskPages } from './find-waiting.ts';

const PAGE_SIZE = 2_000;
const PROGRESS_INTERVAL_MS = 2_000;

const dropping = { method: 'DELETE', soFar: 'dropped so far', done: 'dropped, and marked as REVOKED' } as const;
const counting = { method: 'GET', soFar: 'found so far', done: 'would be dropped' } as const;

/** Runs `tasks drop ID…` or `tasks drop --task NAME`. The exit code reports failure if one of the ids was not found. */
export async function dropTasks(call: Invocation, ids: readonly string[]): Promise<number> {
  const { terminal } = call;
  const { method, soFar, done } = isSet(call, 'dryRun') ? counting : dropping;
  const query = { method, fieldSelector: await selectorOf(call, ids), limit: PAGE_SIZE };
  const names = new NameCounts();
  const missing = new Set(ids);
  const queues = new Set<string>();
  let count = 0;
  let reportedAtMs = performance.now();
  try {
    for await (const page of waitingTaskPages(call, query)) {
      // A dry run is a search, so it also finds tasks in stray queues, which a real drop does not touch.
      const tasks = page.filter(({ stray }) => stray === undefined);
      count += tasks.length;
      for (const { task, taskId, queue } of tasks) {
        queues.add(queue);
        names.add(task);
        missing.delete(taskId);
      }
      if (performance.now() - reportedAtMs < PROGRESS_INTERVAL_MS) continue;
      reportedAtMs = performance.now();
      terminal.err(`${numberText(count)} ${soFar}\n`);
    }
  } finally {
    // Prints the total after Ctrl-C or an error too, because the tasks dropped until then stay dropped.
    if (count > 0) terminal.out(`${plainLine(namesText(names.topNames(), count))}: ${done}\n`);
  }
  await warnOfCallers(call, queues);
  for (const id of missing)
    terminal.err(
      `${plainLine(id)} was not dropped: it was not found in a TaskQueue; check its state with kubectl arpeggio ` +
        'tasks show\n',
    );
  if (count === 0 && ids.length === 0) terminal.err('no matching task is waiting in a TaskQueue\n');
  return missing.size === 0 ? pluginExitCodes.Succeeded : pluginExitCodes.Failed;
}

/** Only a worker of a pool can write to an app's own result backend. */
async function warnOfCallers(call: Invocation, queues: ReadonlySet<string>): Promise<void> {
  if (isSet(call, 'dryRun') || queues.size === 0) return;
  const { pools } = await readWhyContext(call, call.cluster.namespace);
  for (const queue of queues) {
    if (pools?.some(({ spec }) => spec.queues.includes(queue)) !== false) continue;
    call.terminal.err(
      `no WorkerPool serves TaskQueue ${queue}, so REVOKED is stored only in the Redis of its connection: a caller ` +
        'with another result backend, such as rpc://, is not told\n',
    );
  }
}

async function selectorOf(call: Invocation, ids: readonly string[]): Promise<string> {
  const task = textOption(call, 'task');
  const queue = textOption(call, 'queue');
  if (isSet(call, 'allNamespaces')) throw new Unusable('tasks drop does not support -A; name one namespace with -n');
  if (textOption(call, 'output') !== undefined) throw new Unusable('tasks drop does not support -o');
  if ((ids.length === 0 && task === undefined) || task === '' || ids.includes(''))
    throw new Unusable('specify task ids, or --task NAME; kubectl arpeggio tasks waiting shows them');
  if (queue !== undefined) await findObject(call, 'queue', queue);
  const parts = Object.entries({ task, queue }).flatMap(([key, value]) =>
    value === undefined ? [] : [`${key}=${escapeSelectorValue(value)}`],
  );
  return [...parts, ...(ids.length === 0 ? [] : [`taskId in (${ids.map(escapeSelectorValue).join(',')})`])].join(',');
}
