// The section about a pool's Celery beat, on its page and on the Schedules page: whether it is sending, and the last
// run, next run and missed runs of each periodic task.
import type { ReactNode } from 'react';
import type { BeatEntry } from '#core/resources/worker-pool/beat-status.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { describeBeatFailures } from '#core/reports/why/pools/beat-trouble.ts';
import { RelativeTime } from '../parts/relative-time.tsx';

/** Renders nothing for a pool without `celery.beat`. */
export function PoolBeat({
  pool: { spec, status = {} },
  title = 'Beat',
}: {
  readonly pool: WorkerPool;
  readonly title?: ReactNode;
}) {
  if (spec.celery?.beat === undefined) return null;
  const { entries = [], entryCount = 0 } = status.beat ?? {};
  return (
    <>
      <h2>{title}</h2>
      <BeatCondition conditions={status.conditions} />
      <BeatTable entries={entries} />
      {entryCount > entries.length ? <p className="faint">{`${entries.length} of ${entryCount} entries`}</p> : null}
    </>
  );
}

function BeatCondition({ conditions = [] }: { readonly conditions: readonly Condition[] | undefined }) {
  const { reason, message = "the operator has not reported the status of this pool's Celery beat yet" } =
    conditions.find(({ type }) => type === 'BeatSending') ?? {};
  return (
    <p className={reason === 'Sending' ? 'faint' : 'tone-held'}>{message.charAt(0).toUpperCase() + message.slice(1)}</p>
  );
}

function BeatTable({ entries }: { readonly entries: readonly BeatEntry[] }) {
  if (entries.length === 0) return null;
  return (
    <div className="beat" role="region" aria-label="Entries of beat" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {['Entry', 'Schedule', 'Last run', 'Next run', 'Sent', 'Missed'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {entries.map((entry) => (
            <EntryRow key={entry.name} entry={entry} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function EntryRow({ entry }: { readonly entry: BeatEntry }) {
  const { name, task, schedule, lastRunAt, nextRunAt, sent, missed, lastMissedAt, error, failing } = entry;
  return (
    <tr>
      <th scope="row">
        {name} {task === name ? null : <span className="faint">{task}</span>}
        {error === undefined ? null : <p className="tone-bad">Not sent: {error}</p>}
        {failing === undefined ? null : <p className="tone-bad">Its task {describeBeatFailures(failing)}</p>}
      </th>
      <td>{schedule}</td>
      <td>{lastRunAt === undefined ? 'not yet' : <RelativeTime time={lastRunAt} />}</td>
      <td>{nextRunAt === undefined ? '–' : <RelativeTime time={nextRunAt} />}</td>
      <td>{sent}</td>
      <td className={missed === 0 ? undefined : 'tone-held'}>
        {missed}
        {lastMissedAt === undefined ? null : ', last '}
        <RelativeTime time={lastMissedAt} />
      </td>
    </tr>
  );
}
