// The section of a keyed queue's page that lists the keys (`perKey` or `unique`) with the most tasks, with their
// waiting, running and deduplicated counts.
import { keyCell, numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { BusyKey } from '#core/resources/queue-contents/parked.ts';
import { keyRuleWarnings, keysText } from '#core/reports/why/queues/why-keys.ts';
import type { QueueRow } from '../../messages.ts';
import { asProblem } from '../connection/problem.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';

const REFRESH_MS = 10_000;

/** Renders nothing for a queue without `perKey`. */
export function BusiestKeys({ namespace, name, seen }: QueueRow) {
  const path = seen.spec.perKey?.key;
  const read = useRemote(path && `${namespace}/${name}`, (signal) => readKeys(namespace, name, signal), {
    everyMs: REFRESH_MS,
  });
  if (path === undefined) return null;
  return (
    <section className="keys" aria-label="Busiest keys">
      <h2>Busiest keys</h2>
      <Loaded read={read} what="the keys" isSection>
        {(backlog) => <KeyCounts queue={seen} backlog={backlog} />}
      </Loaded>
    </section>
  );
}

function KeyCounts({ queue, backlog }: { readonly queue: QueueRow['seen']; readonly backlog: BacklogFields }) {
  const { busiestKeys = [] } = backlog;
  const areHidden = busiestKeys.some(({ line, key }) => line === 'Key' && key === undefined);
  return (
    <>
      <p className="faint">
        {keysText(backlog)}, read from <code>{queue.spec.perKey?.key}</code>.
        {areHidden
          ? ' The keys are hidden because they are task arguments: to see them, you need the ClusterRole "edit" ' +
            `in ${queue.metadata.namespace}.`
          : ''}
      </p>
      {keyRuleWarnings(queue, backlog).map(({ sentence }) => (
        <p key={sentence}>Note: {sentence}.</p>
      ))}
      {busiestKeys.length === 0 ? null : <KeyTable keys={busiestKeys} />}
    </>
  );
}

function KeyTable({ keys }: { readonly keys: readonly BusyKey[] }) {
  return (
    <div className="durations">
      <table>
        <thead>
          <tr>
            {['Key', 'Waiting', 'Running', 'Merged'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {keys.map((each, at) => (
            <tr key={at}>
              <th scope="row" className={each.key === undefined ? 'faint' : undefined}>
                {keyCell(each)}
              </th>
              <td>{numberText(each.waiting)}</td>
              <td>{numberText(each.running)}</td>
              <td>{numberText(each.merged)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/**
 * Keys are task arguments. For a user who may not see those, falls back to the Backlog, which has the counts without
 * the keys.
 */
async function readKeys(namespace: string, name: string, signal: AbortSignal): Promise<BacklogFields> {
  return readJson<BacklogFields>(dataPath('keybacklogs', namespace, name), signal).catch((error: unknown) => {
    if (asProblem(error).kind !== 'Denied') throw error;
    return readJson<BacklogFields>(dataPath('backlogs', namespace, name), signal);
  });
}
