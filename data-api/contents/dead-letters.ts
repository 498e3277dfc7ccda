// Serves the DeadLetter resource of the data API (`kubectl get deadletters`): messages that no worker could handle,
// read from the dead letter list of each queue. Deleting one discards it, and the label `send=again` sends it again.
import { msOf } from '#core/base/iso-date.ts';
import { fieldsOf } from '#core/base/json-fields.ts';
import {
  deadLetterColumns,
  showDeadLetter,
  type DeadLetter,
  type FoundDeadLetter,
} from '#core/queues/contents/show-dead-letter.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { deadLetterSchema } from '#core/resources/queue-contents/dead-letter.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { findDeadLetterEntry, type EntryFinderDeps, type FoundEntry } from './find-entry.ts';
import { pageOfEntries, type ListedKind } from './dead-letter-pages.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';
import { argumentsInDetail, argumentsInList } from './shown-arguments.ts';
import type { WorkflowNames } from './workflow-names.ts';

export interface ContentsOptions extends EntryFinderDeps {
  readonly workflows: WorkflowNames;
}

const deadLetterKind: ListedKind<DeadLetter> = {
  show: (entry, { namespace, name }) => showDeadLetter(entry, { namespace, queue: name }, argumentsInList).object,
  fieldsOf: ({ queue, task, taskId, reason }) => ({ queue, task, taskId, reason }),
};

/** Lists, gets, deletes and resends dead letters. */
export class DeadLetters implements ServedResource<DeadLetter> {
  readonly kind = 'DeadLetter';
  readonly plural = 'deadletters';
  readonly singular = 'deadletter';
  readonly shortNames = ['dl'];
  readonly verbs = ['get', 'list', 'patch', 'delete', 'deletecollection'] as const;
  readonly schema = toOpenApiSchema(deadLetterSchema);
  readonly columns = deadLetterColumns;
  readonly #options: ContentsOptions;

  constructor(options: ContentsOptions) {
    this.#options = options;
  }

  async list(selection: Selection): Promise<Page<DeadLetter>> {
    const { gateway, workflows } = this.#options;
    const page = await pageOfEntries(gateway, selection, deadLetterKind);
    return { ...page, items: await workflows.withWorkflowNames(page.items) };
  }

  async get(ref: ObjectRef): Promise<DeadLetter | undefined> {
    const found = await findDeadLetterEntry(this.#options, ref);
    return found && (await this.#show(found)).object;
  }

  async remove(ref: ObjectRef): Promise<boolean> {
    const found = await findDeadLetterEntry(this.#options, ref);
    if (found === undefined) return false;
    const wasThere = await found.remove();
    this.#options.gone.add(ref);
    return wasThere;
  }

  async change(ref: ObjectRef, change: unknown, isDryRun: boolean): Promise<DeadLetter | undefined> {
    const found = await findDeadLetterEntry(this.#options, ref);
    if (found === undefined) return undefined;
    const letter = await this.#show(found);
    const send = sendLabelIn(change);
    requireSendable(send, letter);
    const { dead } = found.queue.contents;
    if (!isDryRun && !(await dead.sendAgain(found.entry.mark, letter.facts.priority))) return undefined;
    if (!isDryRun) this.#options.gone.add(ref);
    const { metadata } = letter.object;
    return { ...letter.object, metadata: { ...metadata, labels: { ...metadata.labels, send } } };
  }

  async #show({ queue, entry }: FoundEntry): Promise<FoundDeadLetter> {
    const found = showDeadLetter(entry, { namespace: queue.namespace, queue: queue.name }, argumentsInDetail);
    const [object = found.object] = await this.#options.workflows.withWorkflowNames([found.object]);
    return { ...found, object };
  }
}

/**
 * The only allowed change of a DeadLetter is the label `send`, which sends the message again. Throws `Invalid` for any
 * other patch, and, with advice, if the message is unreadable, has expired, belongs to a Workflow or has run errbacks.
 */
function requireSendable(send: string, { object, facts }: FoundDeadLetter): void {
  if (!['again', 'force'].includes(send)) {
    const command = `kubectl label deadletter ${object.metadata.name} send=again`;
    throw new ApiFailure('Invalid', `a dead letter cannot be changed, only sent again: ${command}`);
  }
  if (object.reason === 'Unreadable') {
    throw new ApiFailure(
      'Invalid',
      'this dead letter contains no readable message, so it cannot be sent again: delete it',
    );
  }
  if (object.workflow !== undefined && object.workflow === facts.workflowUid) {
    throw new ApiFailure(
      'Invalid',
      'the Workflow of this dead letter no longer exists, so nothing would use its result: delete the dead letter',
    );
  }
  if (object.workflow !== undefined) {
    const patch = `kubectl patch workflows.arpeggio.dev ${object.workflow} --type merge -p '{"spec":{"retryFailed":1}}'`;
    const why =
      `this dead letter belongs to Workflow ${object.workflow}, which has recorded the attempt as failed and ` +
      'would ignore a new result';
    throw new ApiFailure('Invalid', `${why}: retry the Workflow instead, with ${patch} or a higher number`);
  }
  if (facts.expires !== undefined && msOf(facts.expires) <= Date.now()) {
    const why = `the task expired at ${facts.expires}, so no worker would run it`;
    throw new ApiFailure('Invalid', `${why}: send a new task, and delete this dead letter`);
  }
  if (object.hasRunErrbacks === true && send !== 'force') {
    const why = 'the errbacks of this task have run, and a success now would also run what follows it';
    throw new ApiFailure('Invalid', `${why}: if both may happen, use dead send --force, or the label send=force`);
  }
}

/** The label `send` of a merge patch. Empty unless the patch sets only that. */
function sendLabelIn(change: unknown): string {
  const { metadata, ...others } = fieldsOf(change);
  const { labels, ...otherMetadata } = fieldsOf(metadata);
  const { send, ...otherLabels } = fieldsOf(labels);
  const setsOnlyIt = [others, otherMetadata, otherLabels].every((each) => Object.keys(each).length === 0);
  return setsOnlyIt && typeof send === 'string' ? send : '';
}
