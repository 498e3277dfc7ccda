// The `kubectl arpeggio dead list|send|drop` command: lists, resends or deletes dead letters through the data API. A
// dead letter is a message that no worker could handle, or the message of a failed task.
import { chunksOf } from '#core/base/chunks.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { concurrentRemovals } from '#core/queues/contents/list-entry.ts';
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { isKubeError, KubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { deleteObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printObjects } from '../print-objects.ts';
import { dataResources } from '../runs/read-run.ts';
import { type Column } from '../table.ts';
import { ageOf } from './queues.ts';
import { withNamespaceColumn } from './list-objects.ts';
import { exitCodeOfRead, finishRead, reportNone, showRead } from '../show-read.ts';

type DeadLetter = DeadLetterFields & KubeObject;

/** The options that filter dead letters by the field of the same name. */
const filterFields = ['task', 'taskId', 'reason', 'release'] as const;

export async function handleDeadLetters(call: Invocation): Promise<number> {
  const [action = 'list', ...names] = call.words;
  switch (action) {
    case 'list':
      return listDeadLetters(call, names);
    case 'send':
      return applyToSelected(call, names, { done: 'was sent again', act: resend });
    case 'drop':
      return applyToSelected(call, names, { done: 'was dropped', act: drop });
    default:
      throw new Unusable(`unknown command "dead ${action}"; use dead list, dead send or dead drop`);
  }
}

async function listDeadLetters(call: Invocation, queues: readonly string[]): Promise<number> {
  const objects = await readDeadLetters(call, queues);
  return showRead(call, finishRead(call, objects), {
    printFormat: (fields) => printObjects(call, dataResources.deadLetters, { objects, ...fields }),
    columns: withNamespaceColumn(columnsOf(Date.now()), isSet(call, 'allNamespaces')),
    none: 'there are no dead letters',
  });
}

function columnsOf(nowMs: number): readonly Column<DeadLetter>[] {
  return [
    { title: 'NAME', of: ({ metadata }) => metadata.name },
    { title: 'QUEUE', of: ({ queue }) => queue },
    { title: 'TASK', of: ({ task }) => task },
    { title: 'WORKFLOW', of: ({ workflow }) => workflow, isWide: true },
    { title: 'RELEASE', of: ({ release }) => release, isWide: true },
    { title: 'TIMES', of: ({ count }) => count },
    { title: 'AGE', of: ({ lastTime }) => ageOf(lastTime, nowMs) },
    { title: 'TASK-ID', of: ({ taskId }) => taskId, isWide: true },
    { title: 'ARGS', of: ({ args }) => args, isWide: true },
    { title: 'WHY', of: ({ reason, message }) => `${reason}: ${message}` },
  ];
}

async function readDeadLetters(call: Invocation, named: readonly string[]): Promise<readonly DeadLetter[]> {
  const queues = named.concat(textOption(call, 'queue') ?? []);
  const { cluster, signal } = call;
  const scope = isSet(call, 'allNamespaces') ? {} : { namespace: cluster.namespace };
  const selector = queues.length === 0 ? {} : { labelSelector: `queue in (${queues.join(',')})` };
  const found = await listObjects<DeadLetter>(
    cluster.client,
    { resource: dataResources.deadLetters, ...scope, ...selector },
    signal,
  );
  return found.objects.filter((letter) =>
    filterFields.every((key) => (textOption(call, key) ?? letter[key]) === letter[key]),
  );
}

interface Action {
  readonly done: string;
  readonly act: (call: Invocation, name: Named) => Promise<unknown>;
}
type Named = { readonly namespace: string; readonly name: string; readonly queue?: string };

/** Applies an action to each selected dead letter. If one is rejected, the others are still processed. */
async function applyToSelected(call: Invocation, names: readonly string[], { done, act }: Action): Promise<number> {
  const selected = await selectDeadLetters(call, names);
  const read = finishRead(call, selected);
  if (selected.length === 0) reportNone(call, read, 'there are no such dead letters');
  let refused = 0;
  /** Resolves to false if the dead letter was not found, as when another client has removed it. */
  const apply = async (letter: Named): Promise<boolean> => {
    try {
      await act(call, letter);
      call.terminal.out(`${letter.name} ${done}\n`);
    } catch (error) {
      if (!isKubeError(error) || error.code === 'Forbidden' || error.code === 'Unreachable') throw error;
      if (error.code === 'NotFound' && names.length === 0) return false;
      refused += 1;
      call.terminal.err(`${letter.name}: ${plainLine(error.detail)}\n`);
    }
    return true;
  };
  for (const batch of chunksOf(selected, (await mayReorder(call, selected)) ? concurrentRemovals : 1)) {
    const found = await Promise.all(batch.map(apply));
    // A search can miss its dead letter, because the removal of others shifts the list.
    for (const letter of batch.filter((_, at) => found[at] === false)) await apply(letter);
  }
  return refused === 0 ? exitCodeOfRead(read) : pluginExitCodes.Failed;
}

/** Named dead letters keep their order, and so do those of a queue with `perKey` or `unique`, or one that is not known. */
async function mayReorder({ cluster, signal }: Invocation, letters: readonly Named[]): Promise<boolean> {
  if (letters.length <= concurrentRemovals) return false;
  const scope = { resource: resources.taskQueues, namespace: cluster.namespace };
  const found = await listObjects<TaskQueue & KubeObject>(cluster.client, scope, signal).catch(() => undefined);
  const unordered = found?.objects.filter(({ spec }) => spec.perKey === undefined && spec.unique === undefined) ?? [];
  return letters.every(({ queue }) => unordered.some(({ metadata }) => metadata.name === queue));
}

/** Returns the dead letters named on the command line, or all that match the filter options. */
async function selectDeadLetters(call: Invocation, names: readonly string[]): Promise<readonly Named[]> {
  const { namespace } = call.cluster;
  if (isSet(call, 'allNamespaces')) throw new Unusable('-A is only for dead list; name one namespace with -n');
  if (textOption(call, 'output') !== undefined) throw new Unusable('-o is only for dead list');
  const hasFilter =
    isSet(call, 'all') || ['queue', ...filterFields].some((option) => textOption(call, option) !== undefined);
  if (names.length > 0 && hasFilter)
    throw new Unusable(
      'specify either the names of dead letters or a filter (--queue, --task, --task-id, --reason, --release or --all), not ' +
        'both',
    );
  if (names.length > 0) return names.map((name) => ({ namespace, name }));
  if (!hasFilter)
    throw new Unusable(
      'specify the names of dead letters, or --queue, --task, --task-id, --reason, --release or --all; dead list shows them',
    );
  const letters = await readDeadLetters(call, []);
  return letters.map(({ metadata, queue }) => ({ namespace, name: metadata.name, queue }));
}

async function resend(call: Invocation, letter: Named): Promise<void> {
  await call.cluster.client.call({
    method: 'PATCH',
    path: objectPath(dataResources.deadLetters, letter),
    contentType: 'application/merge-patch+json',
    body: JSON.stringify({ metadata: { labels: { send: isSet(call, 'force') ? 'force' : 'again' } } }),
  });
}

async function drop({ cluster }: Invocation, letter: Named): Promise<void> {
  const existed = await deleteObject(cluster.client, dataResources.deadLetters, letter);
  if (!existed) throw new KubeError('NotFound', 'there is no such dead letter');
}
