// The section of the dashboard's overview that warns about stray queues: queues in the broker that have waiting tasks
// but no TaskQueue.
import { strayLabel, type Backlog } from '#core/queues/contents/show-backlog.ts';
import { whyStray } from '#core/reports/why/queues/why-stray.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { dataPath, readList, type ItemPage } from '../connection/request.ts';
import { useRead } from '../connection/use-remote.ts';
import { Diagnosis } from '../parts/diagnosis.tsx';
import { DataWarnings } from '../parts/loaded.tsx';
import { useNamespacesWithQueues } from '../tasks/task-lists.ts';
import type { Why } from '#core/reports/why/why.ts';

/** The interval is long, because each request scans the keys of Redis. */
const REFRESH_MS = 300_000;
const MAX_WARNINGS = 10;

/** Renders nothing if there are no warnings. */
export function StrayQueues() {
  const namespaces = useNamespacesWithQueues();
  const { value, result } = useRead(
    namespaces && `strays ${namespaces.join(' ')}`,
    (signal) => readAcrossNamespaces(namespaces ?? [], (namespace) => readStrayWarnings(namespace, signal)),
    { everyMs: REFRESH_MS },
  );
  const warnings = value?.items ?? [];
  const missing = result?.state === 'Partial' ? result.missing : [];
  if (warnings.length + missing.length === 0) return null;
  return (
    <>
      <h2>Queues without a TaskQueue</h2>
      <DataWarnings warnings={missing} />
      {warnings.slice(0, MAX_WARNINGS).map((why) => (
        <Diagnosis key={why.sentence} why={why} />
      ))}
      {warnings.length > MAX_WARNINGS ? <p className="faint">{warnings.length - MAX_WARNINGS} more</p> : null}
    </>
  );
}

async function readStrayWarnings(namespace: string, signal: AbortSignal): Promise<ItemPage<Why>> {
  const page = await readList<Backlog>(dataPath('backlogs', namespace), signal, { labelSelector: strayLabel });
  const found = page.items.flatMap(({ queueName, stray }) => (stray ? [whyStray(queueName, stray, namespace)] : []));
  return { ...page, items: found.map((why) => ({ ...why, sentence: `${namespace}: ${why.sentence}` })) };
}
