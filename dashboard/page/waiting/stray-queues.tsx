// The section of the dashboard's overview that warns about stray queues: queues in the broker that have waiting tasks
// but no TaskQueue.
import { parseWarningHeader } from '#core/base/http-warnings.ts';
import { strayLabel, type Backlog } from '#core/queue-contents/show-backlog.ts';
import { whyStray } from '#core/why/queues/why-stray.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { dataPath, request } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Diagnosis } from '../parts/diagnosis.tsx';
import { useNamespacesWithQueues } from '../tasks/task-lists.ts';
import type { Why } from '#core/why/why.ts';

/** The interval is long, because each request scans the keys of Redis. */
const REFRESH_MS = 300_000;
const MAX_WARNINGS = 10;

/** Renders nothing if there are no warnings. */
export function StrayQueues() {
  const namespaces = useNamespacesWithQueues();
  const { value: warnings = [] } = useRemote(
    namespaces && `strays ${namespaces.join(' ')}`,
    (signal) => readAcrossNamespaces(namespaces ?? [], (namespace) => readStrayWarnings(namespace, signal)),
    { everyMs: REFRESH_MS },
  );
  if (warnings.length === 0) return null;
  return (
    <>
      <h2>Queues without a TaskQueue</h2>
      {warnings.slice(0, MAX_WARNINGS).map((why) => (
        <Diagnosis key={why.sentence} why={why} />
      ))}
      {warnings.length > MAX_WARNINGS ? <p className="faint">{warnings.length - MAX_WARNINGS} more</p> : null}
    </>
  );
}

async function readStrayWarnings(namespace: string, signal: AbortSignal): Promise<readonly Why[]> {
  const query = new URLSearchParams({ labelSelector: strayLabel }).toString();
  const response = await request(`${dataPath('backlogs', namespace)}?${query}`, { signal });
  const { items } = (await response.json()) as { items: readonly Backlog[] };
  const found = items.flatMap(({ queueName, stray }) => (stray ? [whyStray(queueName, stray, namespace)] : []));
  const apiWarnings = parseWarningHeader(response.headers.get('warning') ?? '').map((sentence): Why => ({ sentence }));
  return [...found, ...apiWarnings].map((why) => ({ ...why, sentence: `${namespace}: ${why.sentence}` }));
}
