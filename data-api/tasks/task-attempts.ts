// Serves the TaskAttempt resource of the data API (`kubectl get taskattempts`): the running, scheduled and ended
// attempts of all tasks, whoever sent them, merged from all Redis servers into one sorted, paginated list.
import { etaInWorkersBy } from '#core/resources/task-queue/eta-in-workers.ts';
import {
  attemptName,
  latestAttemptsOf,
  runIdOfAttempt,
  type EndedAttempt,
} from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import {
  attemptSortKeyOf,
  showEndedAttempt,
  showRunningAttempt,
  showScheduledAttempt,
  taskAttemptColumns,
  type TaskAttempt,
} from '#core/tasks/attempts/show/show-attempt.ts';
import { defined } from '#core/base/defined.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { taskAttemptSchema } from '#core/resources/queue-contents/task-attempt.ts';
import { attemptRings, findTraceback, searchTaskSamples, searchRing } from '#io/attempts/find-attempts.ts';
import type { ContentsOptions } from '../contents/dead-letters.ts';
import type { ObjectRef, Page, Selection, ServedResource } from '../contents/served-resource.ts';
import { invalidToken } from '../serving/continue-token.ts';
import { searchAttempts, isAttemptWanted } from './search-attempts.ts';
import { parseTaskSelection, foundOrUnavailable, type AttemptGateway, type RecordLocation } from './attempt-gateway.ts';

const defaultPageSize = 500;
const maxPageSize = 2_000;
/**
 * Maximum number of scheduled messages that are read per queue. A schedule may hold millions, and users want to see
 * what comes next.
 */
const maxScheduled = 2_000;
const selectors = ['task', 'taskId', 'state', 'queue', 'pod', 'pool', 'text', 'since', 'until'];

interface ScheduleSearch {
  readonly hasQueue: (name: string) => boolean;
  readonly isWanted: (attempt: TaskAttempt) => boolean;
  /** Maximum number of attempts that are kept in memory, however many queues there are. */
  readonly maxMatches: number;
}

/** Scheduled attempts are listed only if a selector asks for that state. */
export class TaskAttempts implements ServedResource<TaskAttempt> {
  readonly kind = 'TaskAttempt';
  readonly plural = 'taskattempts';
  readonly singular = 'taskattempt';
  readonly shortNames = [];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(taskAttemptSchema);
  readonly columns = taskAttemptColumns;
  readonly #records: AttemptGateway;
  readonly #contents: Pick<ContentsOptions, 'gateway' | 'workflows'>;

  constructor(records: AttemptGateway, contents: Pick<ContentsOptions, 'gateway' | 'workflows'>) {
    this.#records = records;
    this.#contents = contents;
  }

  async list(selection: Selection): Promise<Page<TaskAttempt>> {
    const { namespace, limit = defaultPageSize } = selection;
    const nowMs = Date.now();
    const size = Math.min(limit, maxPageSize);
    const after = decodeCursor(selection.after);
    const taskSelection = parseTaskSelection(selection, selectors, nowMs);
    let found: readonly TaskAttempt[] = [];
    const { warnings } = await this.#records.visit({ namespace, sinceMs: taskSelection.sinceMs }, async (location) => {
      const own = await searchAttempts(location, { selection: taskSelection, after, maxMatches: size + 1, nowMs });
      found = found.concat(own.items);
      return own.warnings;
    });
    if (taskSelection.valuesOf('state')?.includes('Scheduled') === true) {
      const scheduled = await this.#scheduled(namespace, warnings, {
        hasQueue: (queue) => taskSelection.allows('queue', queue),
        isWanted: (each) => isAttemptWanted(taskSelection, each) && attemptSortKeyOf(each) > after,
        maxMatches: size + 1,
      });
      found = found.concat(scheduled);
    }
    // An attempt that ends during the request is found twice. Its end comes later in `found`, and wins.
    const distinct = [...new Map(found.map((each) => [each.metadata.uid, each])).values()];
    const ordered = inOrder(distinct).filter(({ order }) => order > after);
    const last = ordered.length > size ? ordered[size - 1]?.order : undefined;
    const next = last === undefined ? undefined : Buffer.from(last).toString('base64url');
    return { items: ordered.slice(0, size).map(({ item }) => item), next, warnings: [...new Set(warnings)] };
  }

  async get({ namespace, name }: ObjectRef): Promise<TaskAttempt | undefined> {
    const { attempt: recorded, visited } = await findAttempt(this.#records, { namespace, name });
    const isWanted = ({ metadata, taskId }: TaskAttempt): boolean => metadata.name === name || taskId === name;
    const attempt =
      recorded?.shown ?? (await this.#scheduled(namespace, [], { hasQueue: () => true, isWanted, maxMatches: 1 }))[0];
    const run48 = recorded?.run48 ?? decodeTaskId(attempt?.taskId ?? '')?.run48;
    const workflow = run48 && (await this.#contents.workflows.nameOfRun(namespace, run48));
    return foundOrUnavailable(attempt && { ...attempt, ...defined({ workflow }) }, visited);
  }

  async #scheduled(
    namespace: string | undefined,
    warnings: string[],
    { hasQueue, isWanted, maxMatches }: ScheduleSearch,
  ): Promise<readonly TaskAttempt[]> {
    const { gateway } = this.#contents;
    let items: readonly TaskAttempt[] = [];
    const queues = (await gateway.list(namespace)).filter(({ metadata }) => hasQueue(metadata.name));
    await gateway.visit(
      queues,
      warnings,
      async ({ contents: { waiting }, name, namespace: home }, { spec, status }) => {
        const setting =
          etaInWorkersBy(spec) ??
          (status?.scheduledInRabbitMQ === undefined ? undefined : 'a results Redis that may lose data');
        if (setting !== undefined)
          warnings.push(
            `TaskQueue ${name} has ${setting}, so its scheduled tasks are held by workers and cannot be listed`,
          );
        const count = await waiting.countScheduled();
        if (count > maxScheduled)
          warnings.push(`TaskQueue ${name}: only the next ${maxScheduled} of ${count} scheduled tasks were searched`);
        if (count === 0) return false;
        const own = (await waiting.readScheduled(maxScheduled)).flatMap(
          (each) => showScheduledAttempt(each, name, home) ?? [],
        );
        // Two TaskQueues may refer to the same queue in the broker.
        const distinct = new Map([...items, ...own.filter(isWanted)].map((each) => [each.metadata.uid, each]));
        items = inOrder([...distinct.values()])
          .slice(0, maxMatches)
          .map(({ item }) => item);
        return false;
      },
    );
    return items;
  }
}

interface FoundAttempt {
  readonly shown: TaskAttempt;
  readonly run48: string | undefined;
}

/** Finds the running or ended attempt with this name, or the latest one of the task with this id. */
export async function findAttempt(records: AttemptGateway, { namespace, name }: ObjectRef) {
  const found: FoundAttempt[] = [];
  const visited = await records.visit({ namespace }, async (location) => {
    found.push(...(await findIn(location, name)));
    return undefined;
  });
  const first = inOrder(found.map(({ shown }) => shown))[0]?.item;
  return { attempt: found.find(({ shown }) => shown === first), visited };
}

async function findIn({ kept, namespace }: RecordLocation, name: string): Promise<readonly FoundAttempt[]> {
  const isWanted = (each: Pick<EndedAttempt, 'id' | 'retries' | 'beganAtMs'>): boolean =>
    each.id === name || attemptName(each) === name;
  const running = [...(await kept.read('workers')).values()].flatMap(({ at, running: own }) =>
    own
      .filter(isWanted)
      .map((each) => ({ shown: showRunningAttempt(each, at, namespace, Date.now()), run48: runIdOfAttempt(each) })),
  );
  if (running.length > 0) return running;
  const beganAtMs = /\.\d+\.(\d+)$/.exec(name)?.[1];
  const clues = [JSON.stringify(name), ...(beganAtMs === undefined ? [] : [`,${beganAtMs},`])];
  const search = { sinceMs: 0, untilMs: Infinity, maxMatches: 1, clues, isWanted };
  const inRings = (await Promise.all(attemptRings.map((ring) => searchRing(kept, ring, search)))).flat();
  const [ended] = latestAttemptsOf(inRings.length > 0 ? inRings : await searchTaskSamples(kept, undefined, search), 1);
  if (ended === undefined) return [];
  const traceback = await findTraceback(kept, ended);
  const tracebackOf = traceback?.id === ended.id ? undefined : traceback?.id;
  const shown = { ...showEndedAttempt(ended, namespace), ...defined({ traceback: traceback?.text, tracebackOf }) };
  return [{ shown, run48: runIdOfAttempt(ended) }];
}

function inOrder(items: readonly TaskAttempt[]): readonly { readonly item: TaskAttempt; readonly order: string }[] {
  return items
    .map((item) => ({ item, order: attemptSortKeyOf(item) }))
    .sort((one, other) => (one.order < other.order ? -1 : 1));
}

function decodeCursor(text: string | undefined): string {
  const order = Buffer.from(text ?? '', 'base64url').toString();
  if (text === undefined || /^[012] \d/.test(order)) return order;
  throw invalidToken();
}
