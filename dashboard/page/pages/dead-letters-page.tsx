// The dashboard's Dead letters page. It lists the messages that no worker could handle and the retained messages of
// failed tasks, each with its reason, and lets the user resend or drop them.
import { useContext } from 'react';
import { ActionButtons } from '../actions/action-buttons.tsx';
import {
  bulkDeadLetterActions,
  deadLetterActions,
  readDeadLetters,
  type DeadLetterObject,
} from '../actions/dead-letter-actions.ts';
import type { Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useObservable } from '../connection/observable.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { lists } from '../connection/live-lists.ts';
import { mayChangeIn, SessionContext, useMayChange } from '../connection/session.ts';
import { useRemote } from '../connection/use-remote.ts';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Arguments } from '../parts/arguments.tsx';
import { Loading, Notice, ProblemNotice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';

/** Maximum number of dead letters that are rendered. The filter and the bulk actions also cover the others. */
const MAX_CARDS = 200;
const REFRESH_MS = 10_000;

export function DeadLettersPage({ route }: { readonly route: Route }) {
  const { queues } = useObservable(lists);
  const { q = '' } = route.query;
  // Query only the namespaces whose queues have dead letters.
  const queuesWithDeadLetters = (queues ?? []).filter(({ dead = 0 }) => dead > 0);
  const namespaces = [...new Set(queuesWithDeadLetters.map(({ namespace }) => namespace))];
  const { value, problem, reload } = useRemote(
    queues === undefined ? undefined : `letters ${namespaces.join(' ')}`,
    (signal) => readAcrossNamespaces(namespaces, (name) => readDeadLetters(name, {}, signal)),
    { everyMs: REFRESH_MS },
  );
  const shown = value?.filter((letter) => searchTextOf(letter).includes(q.toLowerCase()));
  const session = useContext(SessionContext);
  const changeable = (shown ?? []).filter(({ metadata }) => mayChangeIn(session, 'letters', metadata.namespace));
  return (
    <section className="page" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Dead letters</h1>
        <SearchField
          label="Filter dead letters"
          hint="Queue, task, id, error…"
          value={q}
          onChange={(text) => {
            replaceQuery(route, { q: text });
          }}
        />
      </header>
      <ActionButtons actions={changeable.length > 1 ? bulkDeadLetterActions(changeable, value) : []} done={reload} />
      {problem === undefined ? null : (
        <ProblemNotice problem={problem} retry={reload} command="kubectl get deadletters -A" />
      )}
      {shown !== undefined ? (
        <DeadLetterList letters={shown} reload={reload} />
      ) : problem === undefined ? (
        <Loading what="dead letters" />
      ) : null}
    </section>
  );
}

function DeadLetterList({
  letters,
  reload,
}: {
  readonly letters: readonly DeadLetterObject[];
  readonly reload: () => void;
}) {
  if (letters.length === 0)
    return (
      <Notice title="No dead letters">
        <p>
          A message becomes a dead letter when its task has killed three workers, or when it cannot be decoded. With{' '}
          <code>deadLetters.keepFailed</code>, a TaskQueue also keeps the messages of failed tasks.
        </p>
      </Notice>
    );
  const newest = letters.toSorted((a, b) => (b.lastTime ?? '').localeCompare(a.lastTime ?? '')).slice(0, MAX_CARDS);
  return (
    <>
      {newest.map((letter) => (
        <DeadLetterCard key={`${letter.metadata.namespace} ${letter.metadata.name}`} letter={letter} done={reload} />
      ))}
      {letters.length > MAX_CARDS ? (
        <p className="faint">
          These are the newest {MAX_CARDS} of {letters.length.toLocaleString('en')}.
        </p>
      ) : null}
    </>
  );
}

function searchTextOf({ queue, task, taskId, reason, message, metadata }: DeadLetterObject): string {
  return [queue, task, taskId, reason, message, metadata.namespace].join('\n').toLowerCase();
}

function DeadLetterCard({ letter, done }: { readonly letter: DeadLetterObject; readonly done: () => void }) {
  const { metadata, queue, task, taskId, reason, message, count, lastTime } = letter;
  const { namespace } = metadata;
  const mayChange = useMayChange('letters', namespace);
  return (
    <article className="failure">
      <div className="title-row">
        <h2>{task === '' ? 'A message without a task' : task}</h2>
        {mayChange ? <ActionButtons actions={deadLetterActions(metadata)} done={done} /> : null}
      </div>
      <p className="error-text">
        <strong>{reason}</strong>: {message}
      </p>
      <p className="faint">
        queue {queue} in {namespace} · died {count === 1 ? 'once' : `${count} times`} · <RelativeTime time={lastTime} />{' '}
        · {taskId}
      </p>
      <Arguments {...letter} />
    </article>
  );
}
