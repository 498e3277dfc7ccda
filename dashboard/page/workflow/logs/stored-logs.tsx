// Loads and renders the task logs that Arpeggio has stored, which outlive their pods, and the link to an external log
// store. The log panel uses both.
import { stepSelector } from '#core/logs/id-ranges.ts';
import {
  logLink,
  logUrlTemplateFor,
  poolOfAttempt,
  type LoggingPool,
  type LogLinkContext,
} from '#core/logs/log-link.ts';
import { storedLogHeading } from '#core/logs/log-captions.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import { Fragment } from 'react';
import { dataPath, listPath, readJson, readPage } from '../../connection/request.ts';
import { useRemote } from '../../connection/use-remote.ts';

/** Reads the stored logs of all attempts of a task, oldest first. */
export async function readStoredTaskLogs(
  namespace: string,
  taskId: string,
  signal: AbortSignal,
): Promise<readonly TaskLogFields[]> {
  const query = new URLSearchParams({ fieldSelector: stepSelector([taskId]) });
  const { items } = await readPage<TaskLogFields>(`${dataPath('tasklogs', namespace)}?${String(query)}`, signal);
  return items.toReversed();
}

export function StoredLogs({ logs }: { readonly logs: readonly TaskLogFields[] }) {
  return logs.map((log) => (
    <Fragment key={`${log.taskId} ${log.startTime}`}>
      <p className="faint">{storedLogHeading(log)}</p>
      <pre tabIndex={0}>{log.text}</pre>
    </Fragment>
  ));
}

/** The link to the team's external log store, if the pool configures one. */
export function LogStoreLink({ context }: { readonly context: LogLinkContext }) {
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
