// Shows the log of a task attempt. It reads the log of the worker's pod, or searches the candidate pods if the pod is
// unknown, and adds the stored logs of attempts that the pods no longer have.
import {
  logLink,
  logUrlTemplateFor,
  poolOfAttempt,
  type LogLinkContext,
  type LoggingPool,
} from '#core/tasks/logs/log-link.ts';
import { describeMissingLog, storedLogHeading } from '#core/tasks/logs/log-captions.ts';
import { linesOfTask } from '#core/tasks/logs/pod-log.ts';
import { ShownLines } from '#core/tasks/logs/shown-lines.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import { Fragment, useState } from 'react';
import { stepSelector } from '#core/tasks/logs/id-ranges.ts';
import { useObservable } from '../../connection/observable.ts';
import { lists } from '../../connection/live-lists.ts';
import { asProblem, Problem } from '../../connection/problem.ts';
import { request, dataPath, listPath, readJson, readPage } from '../../connection/request.ts';
import { useRemote } from '../../connection/use-remote.ts';
import { CopyCommand } from '../../parts/copy-command.tsx';
import { isUnfinishedState } from '../../text/result-labels.ts';
import { logCommand } from '../../text/task-commands.ts';
import {
  containerOf,
  describeEmptySearch,
  podsServing,
  searchLogs,
  type LogSearch,
  type PodLog,
} from './log-search.ts';
import { readLogContainingTask, formatLogLine } from './pod-log.ts';
import { withoutRepeatedTraceback } from './repeated-traceback.ts';

export interface LoggedAttempt {
  readonly namespace: string;
  /** The pod that runs or ran the attempt. */
  readonly worker?: string | undefined;
  /** The attempt's TaskQueue. If the pod is unknown, the pods of that queue's pools are searched. */
  readonly queue?: string | undefined;
  /** The attempt's state, if known. The result and the log are polled until it has ended. */
  readonly state?: string | undefined;
  /** Context for the link to the external log store. */
  readonly about?: Pick<LogLinkContext, 'workflow' | 'from' | 'to'> | undefined;
}

interface LogRequest extends LoggedAttempt {
  readonly taskId: string;
  /** The traceback that the page shows beside the log, which need not repeat it. */
  readonly shownTraceback?: string | undefined;
}

interface LoadedLogs extends Omit<LogSearch, 'searchedPods'> {
  /** The message to show if no pod has a log. */
  readonly emptyMessage: string;
  readonly kept: readonly TaskLogFields[];
  readonly keptProblem: Problem | undefined;
}

const LOG_LINES = 5_000;
const REFRESH_MS = 5_000;

export function LogPanel(logRequest: LogRequest) {
  const { namespace, taskId, worker, queue, state, about } = logRequest;
  const pod = worker?.replace(/^.*@/, '');
  // Celery records the worker in a result only with `result_extended`, so the pod of a short task is often unknown.
  const live = useObservable(lists);
  const pods = podsServing(live, namespace, queue);
  const container = containerOf(live, namespace, pod);
  // The list of pods may load after the run, which triggers one reload. Later changes to it must not discard a log that
  // the user is reading.
  const [hadPods, setHadPods] = useState(false);
  if (!hadPods && pod === undefined && pods.length > 0) setHadPods(true);
  const { value, reload } = useRemote(
    `${namespace} ${taskId} ${pod ?? String(hadPods)}`,
    (signal) => readLogs(logRequest, pod ?? pods, signal),
    {
      version: `${state} ${container}`,
      everyMs: pod !== undefined && isUnfinishedState(state) ? REFRESH_MS : undefined,
    },
  );
  if (value === undefined) return <p className="faint">Reading the log…</p>;
  const last = value.kept.findLast((log) => log.taskId === taskId && (pod ?? log.pod) === log.pod);
  return (
    <>
      <Logs {...value} request={logRequest} pod={pod} isKept={last !== undefined} />
      <LogStoreLink context={{ namespace, taskId, pod, ...logLinkContextOf(last), ...about }} />
      {pod === undefined ? (
        <p>
          <button type="button" className="quiet" onClick={reload}>
            Look again
          </button>
        </p>
      ) : null}
    </>
  );
}

/**
 * The pod, pool and time range for the log store link. An unfinished attempt gets no end time, because the log store
 * may have later lines.
 */
function logLinkContextOf(log: TaskLogFields | undefined): Partial<LogLinkContext> {
  if (log === undefined) return {};
  const { pod, pool, startTime: from, saveTime, state } = log;
  return { pod, pool, from, to: state === 'Unfinished' ? undefined : saveTime };
}

interface LogsProps extends LoadedLogs {
  readonly request: LogRequest;
  readonly pod: string | undefined;
  /** Whether the log of this particular attempt is stored. */
  readonly isKept: boolean;
}

function Logs({ found, kept, pod, isKept, ...rest }: LogsProps) {
  const { taskId, shownTraceback } = rest.request;
  const shown = new ShownLines();
  for (const each of found)
    for (const text of linesOfTask(each.log, taskId) ?? []) shown.record({ pod: each.pod, taskId, text });
  const stored = kept
    .filter((log) => shown.lacks(log))
    .map((log) => ({ ...log, text: withoutRepeatedTraceback(log.text, shownTraceback) }));
  return (
    <>
      <StoredLogs logs={stored} />
      {found.map((each) => (
        <Fragment key={each.pod}>
          {pod === undefined ? <p className="faint">Found in {each.pod}</p> : null}
          <LogLines {...each} {...{ taskId, shownTraceback }} />
        </Fragment>
      ))}
      {found.length > 0 || isKept ? null : <NoLog {...rest} kept={kept} pod={pod} />}
    </>
  );
}

/**
 * Offers a kubectl command only if the page's request failed. The command would not find a deleted pod either, and has
 * no more permissions.
 */
function NoLog({ problem, keptProblem, emptyMessage, request, kept, pod }: Omit<LogsProps, 'found' | 'isKept'>) {
  if (problem?.kind === 'Denied') return <p>{problem.message}</p>;
  const why = keptProblem?.kind === 'Missing' ? 'The data API is not installed, or is too old.' : keptProblem?.message;
  const missingReason = describeMissingLog(kept.length).replace(/^./, (first) => first.toUpperCase());
  return (
    <>
      <p>{problem?.message ?? emptyMessage}</p>
      <p className="faint">{why === undefined ? `${missingReason}.` : `The stored logs cannot be read. ${why}`}</p>
      {problem === undefined ? null : <CopyCommand command={logCommand(request.namespace, request.taskId, pod)} />}
    </>
  );
}

async function readLogs(
  logRequest: LogRequest,
  podOrCandidates: string | readonly string[],
  signal: AbortSignal,
): Promise<LoadedLogs> {
  const [inPods, kept] = await Promise.all([
    readPods(logRequest, podOrCandidates, signal),
    readStoredTaskLogs(logRequest.namespace, logRequest.taskId, signal).catch(asProblem),
  ]);
  return 'kind' in kept ? { ...inPods, kept: [], keptProblem: kept } : { ...inPods, kept, keptProblem: undefined };
}

async function readPods(
  { namespace, taskId }: LogRequest,
  podOrCandidates: string | readonly string[],
  signal: AbortSignal,
): Promise<Omit<LoadedLogs, 'kept' | 'keptProblem'>> {
  const readPod = (pod: string): Promise<string> => {
    const container = containerOf(lists.get(), namespace, pod);
    const path = `k8s/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/log?container=${encodeURIComponent(container)}&tailLines=${LOG_LINES}`;
    const read = async (isPrevious: boolean): Promise<string> =>
      (await request(isPrevious ? `${path}&previous=true` : path, { signal })).text();
    return readLogContainingTask(read, taskId);
  };
  if (typeof podOrCandidates !== 'string') {
    const search = await searchLogs(podOrCandidates, taskId, readPod);
    return { ...search, emptyMessage: describeEmptySearch(search.searchedPods, podOrCandidates.length) };
  }
  const log = await readPod(podOrCandidates).catch(asProblem);
  const emptyMessage = `The pod ${podOrCandidates} no longer exists.`;
  if (typeof log === 'string') return { found: [{ pod: podOrCandidates, log }], problem: undefined, emptyMessage };
  return { found: [], problem: log.kind === 'Missing' ? undefined : log, emptyMessage };
}

function LogLines({ pod, log, taskId, shownTraceback }: PodLog & Pick<LogRequest, 'taskId' | 'shownTraceback'>) {
  const [showsFullLog, setShowsFullLog] = useState(false);
  const taskLines = linesOfTask(log, taskId);
  const lines = showsFullLog ? log.split('\n') : taskLines;
  return (
    <>
      {lines === undefined ? (
        <p className="faint">
          None of the last {LOG_LINES.toLocaleString('en')} lines of {pod} mentions this task.
        </p>
      ) : (
        <pre tabIndex={0}>
          {withoutRepeatedTraceback(
            lines.slice(-2_000).map(formatLogLine).join('\n'),
            showsFullLog ? undefined : shownTraceback,
          )}
        </pre>
      )}
      <label className="check">
        <input
          type="checkbox"
          checked={showsFullLog}
          onChange={(event) => {
            setShowsFullLog(event.target.checked);
          }}
        />
        The whole log of {pod}
      </label>
    </>
  );
}

/** Reads the stored logs of all attempts of a task, oldest first. They outlive their pods. */
async function readStoredTaskLogs(
  namespace: string,
  taskId: string,
  signal: AbortSignal,
): Promise<readonly TaskLogFields[]> {
  const query = new URLSearchParams({ fieldSelector: stepSelector([taskId]) });
  const { items, warnings } = await readPage<TaskLogFields>(`${dataPath('tasklogs', namespace)}?${String(query)}`, {
    signal,
  });
  if (items.length === 0 && warnings[0] !== undefined) throw new Problem('Refused', warnings[0]);
  return items.toReversed();
}

function StoredLogs({ logs }: { readonly logs: readonly TaskLogFields[] }) {
  return logs.map((log) => (
    <Fragment key={`${log.taskId} ${log.startTime}`}>
      <p className="faint">{storedLogHeading(log)}</p>
      <pre tabIndex={0}>{log.text}</pre>
    </Fragment>
  ));
}

/** The link to the team's external log store, if the pool configures one. */
function LogStoreLink({ context }: { readonly context: LogLinkContext }) {
  const path = listPath('workerpools', context.namespace);
  const { value } = useRemote(path, (signal) => readJson<{ readonly items: readonly LoggingPool[] }>(path, signal));
  const pools = value?.items ?? [];
  const template = logUrlTemplateFor(pools, context);
  // Allow only HTTP(S) URLs, so that a user who can annotate a pool cannot run a script in this page.
  if (template === undefined || !/^https?:\/\//i.test(template)) return null;
  const href = logLink(template, { ...context, pool: poolOfAttempt(pools, context)?.metadata.name }, Date.now());
  return (
    <p>
      <a href={href} target="_blank" rel="noreferrer">
        Open in the log store
      </a>
    </p>
  );
}
