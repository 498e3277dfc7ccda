// Polls and lists the Kubernetes Events of one object, on the pages of a run and of a pool.
import { useRemote } from '../connection/use-remote.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { toSentenceCase } from '../text/state-styles.ts';
import { countOfEvent, readEvents, timeOfEvent } from './object-events.ts';

const REFRESH_MS = 10_000;

interface EventListProps {
  readonly namespace: string;
  readonly name: string;
}

/** The object's Events, newest first. Kubernetes deletes Events after an hour. */
export function EventList({ namespace, name }: EventListProps) {
  const { value, problem } = useRemote(`events ${namespace} ${name}`, (signal) => readEvents(namespace, name, signal), {
    everyMs: REFRESH_MS,
  });
  if (value === undefined) return <p className="faint">{problem?.message ?? 'Reading events…'}</p>;
  if (value.length === 0) return <p className="faint">No events. Kubernetes deletes them after an hour.</p>;
  return (
    <ol className="lines">
      {value.map((event) => (
        <li key={event.metadata.uid}>
          <span className="faint">
            <RelativeTime time={timeOfEvent(event)} />
          </span>
          <strong className={event.type === 'Warning' ? 'tone-held' : undefined}>
            {toSentenceCase(event.reason ?? '')}
          </strong>
          <span>
            {event.message}
            {countOfEvent(event) > 1 ? <span className="faint"> ({countOfEvent(event)} times)</span> : null}
          </span>
        </li>
      ))}
    </ol>
  );
}
