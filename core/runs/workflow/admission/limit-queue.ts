// Decides which runs may start under `spec.limit`. Permits are derived: a run holds one while its Workflow's status
// shows that it has started and not ended, so none can leak. The operator acts on these decisions, and the kubectl
// plugin shows them.
import type { Limit, Ticket } from '#core/resources/workflow/limit.ts';
import { keptSpecOf, type CachedWorkflow, type TrimmedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { mayRunAgain } from '#core/reports/why/runs/next-round.ts';

/** A run's limit with its defaults. A limit without a key has the empty one. */
export interface RunLimit extends Required<Omit<Limit, 'key'>> {
  readonly key: string;
}

/** A run that holds a permit of a limit or wants one. */
export interface Contender {
  readonly name: string;
  readonly limit: RunLimit;
  readonly isHolder: boolean;
  readonly isCancelled: boolean;
  /** Sorts holders by their start, and then the others by their tickets. */
  readonly order: string;
}

/** What a run does now. `by` is a run that is in its way, or that replaces it. */
export type LimitVerdict = { readonly is: 'Run' | 'Wait' } | { readonly is: 'Skip' | 'Cancel'; readonly by: string };

/** Undefined for a run without a limit. */
export function limitOf(workflow: Pick<Workflow, 'spec'> | TrimmedWorkflow): RunLimit | undefined {
  const { limit, template } = keptSpecOf(workflow);
  const name = limit?.name ?? template?.name;
  if (!limit || name === undefined) return undefined;
  return { name, key: String(limit.key ?? ''), maxRunning: limit.maxRunning ?? 1, overlap: limit.overlap ?? 'Wait' };
}

/** Identifies the runs that share permits. Undefined for a run without a limit. */
export function limitIdOf(workflow: Pick<Workflow, 'metadata' | 'spec'> | TrimmedWorkflow): string | undefined {
  const limit = limitOf(workflow);
  return limit && `limit:${workflow.metadata.namespace}/${limit.name}/${limit.key}`;
}

/** The Workflow that a run belongs to, and the limit of which it holds a permit. */
export interface Permit {
  readonly name: string;
  readonly limitId: string;
}

/** The `Permit` as the run's state stores it, for the time after its Workflow was deleted. Undefined without a limit. */
export function permitOf(workflow: Pick<Workflow, 'metadata' | 'spec'>): string | undefined {
  const limitId = limitIdOf(workflow);
  return limitId && `${workflow.metadata.name} ${limitId}`;
}

export function parsePermit(text: string): Permit {
  const space = text.indexOf(' ');
  return { name: text.slice(0, space), limitId: text.slice(space + 1) };
}

export function describeLimit({ name, key }: RunLimit): string {
  return key === '' ? `limit ${name}` : `limit ${name} for the key ${JSON.stringify(key)}`;
}

/**
 * The run's position among those that wait: the version that its Workflow had when it began to wait. A watch reports
 * changes in this order, so a cache that shows one run also shows all that came before it.
 */
export function ticketOf(workflow: CachedWorkflow): Ticket {
  const { metadata, status = {} } = workflow;
  const { retryFailed = 0 } = keptSpecOf(workflow);
  const { ticket, finishedAt } = status;
  const isCurrent = ticket !== undefined && (finishedAt === undefined || ticket.retryFailed === retryFailed);
  return isCurrent ? ticket : { resourceVersion: metadata.resourceVersion, retryFailed };
}

/** The `order` of a run. */
export function orderOf(workflow: CachedWorkflow): string {
  return hasStarted(workflow)
    ? `0 ${workflow.status?.startedAt ?? ''}`
    : `1 ${ticketOf(workflow).resourceVersion.padStart(32, '0')}`;
}

export function hasStarted({ status }: CachedWorkflow): boolean {
  return status?.home !== undefined && status.finishedAt === undefined;
}

/** Undefined for a run that has no limit, has ended for good, or is being deleted. */
export function contenderOf(workflow: CachedWorkflow): Contender | undefined {
  const limit = limitOf(workflow);
  const isRetry = workflow.status?.finishedAt !== undefined;
  if (limit === undefined || workflow.metadata.deletionTimestamp !== undefined) return undefined;
  if (isRetry && !wantsAnotherRound(workflow)) return undefined;
  return {
    name: workflow.metadata.name,
    // Whoever retries a run wants it to run, and does not want to cancel a newer one.
    limit: isRetry ? { ...limit, overlap: 'Wait' } : limit,
    isHolder: hasStarted(workflow),
    isCancelled: keptSpecOf(workflow).cancel === true,
    order: orderOf(workflow),
  };
}

function wantsAnotherRound(workflow: CachedWorkflow): boolean {
  const { retryFailed = 0, cancel = false } = keptSpecOf(workflow);
  const { retried = 0, home, state } = workflow.status ?? {};
  return !cancel && retryFailed > retried && mayRunAgain(workflow) && (home !== undefined || state !== 'Failed');
}

/**
 * Decides for all runs of one limit. The verdicts are by name, holders first and then in the order of arrival.
 *
 * Every run that is ahead counts against a later one, even if it only waits or is about to be cancelled. A stale cache
 * may show a holder as waiting, and must not let another run take its permit.
 */
export function decideLimit(contenders: readonly Contender[]): ReadonlyMap<string, LimitVerdict> {
  const verdicts = new Map<string, LimitVerdict>();
  const ahead: Contender[] = [];
  const replaceable: Contender[] = [];
  let isBlocked = false;
  for (const run of contenders.toSorted(byOrder)) {
    const verdict: LimitVerdict = run.isHolder ? { is: 'Run' } : verdictOfNewcomer(run, ahead, isBlocked);
    verdicts.set(run.name, verdict);
    if (verdict.is === 'Skip' || (run.isCancelled && !run.isHolder)) continue;
    for (const { name } of replaceable.splice(0, countReplaced(run, replaceable.length)))
      verdicts.set(name, { is: 'Cancel', by: run.name });
    isBlocked ||= verdict.is === 'Wait';
    ahead.push(run);
    if (!run.isCancelled) replaceable.push(run);
  }
  return verdicts;
}

/**
 * Whether a run with the verdict `Run` may start although `deleted` runs without a Workflow still have tasks. Their
 * permits have passed to the next runs, which wait for those tasks: no run is skipped or replaced because of them.
 */
export function fitsBesideDeleted(
  run: Contender,
  verdicts: ReadonlyMap<string, LimitVerdict>,
  deleted: number,
): boolean {
  return deleted === 0 || [...verdicts.keys()].indexOf(run.name) + deleted < run.limit.maxRunning;
}

/** How many of the runs before it a run cancels, so that it fits. */
function countReplaced({ isHolder, limit }: Contender, runsAhead: number): number {
  return isHolder || limit.overlap !== 'Replace' ? 0 : Math.max(0, runsAhead + 1 - limit.maxRunning);
}

/** No run overtakes one that waits, whatever its own `maxRunning` allows. A cancelled run needs no permit to end. */
function verdictOfNewcomer(run: Contender, ahead: readonly Contender[], isBlocked: boolean): LimitVerdict {
  if (run.isCancelled) return { is: 'Wait' };
  if (!isBlocked && ahead.length < run.limit.maxRunning) return { is: 'Run' };
  return run.limit.overlap === 'Skip' ? { is: 'Skip', by: ahead[0]?.name ?? '' } : { is: 'Wait' };
}

function byOrder(one: Contender, other: Contender): number {
  if (one.isHolder !== other.isHolder) return one.isHolder ? -1 : 1;
  const [first, second] = one.order === other.order ? [one.name, other.name] : [one.order, other.order];
  return first < second ? -1 : 1;
}
