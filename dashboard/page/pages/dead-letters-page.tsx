// The dashboard's Dead letters page. It lists the messages that no worker could handle and the retained messages of
// failed tasks, each with its reason, and lets the user resend or drop them.
import { useContext, useRef, useState, type Ref } from 'react';
import { ActionButtons } from '../actions/action-buttons.tsx';
import {
  bulkDeadLetterActions,
  deadLetterActions,
  readDeadLetters,
  type DeadLetterObject,
} from '../actions/dead-letter-actions.ts';
import type { Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { useObservable } from '../connection/observable.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { lists, useUnlistedNamespaces } from '../connection/live-lists.ts';
import { mayChangeIn, SessionContext, useMayChange } from '../connection/session.ts';
import { remoteOf, useRead } from '../connection/use-remote.ts';
import { FilterChip } from '../parts/filter-chip.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Arguments } from '../parts/arguments.tsx';
import { Notice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { useHeldUnderPointer } from '../parts/use-held-under-pointer.ts';

/** Maximum number of dead letters that are rendered. The filter and the bulk actions also cover the others. */
const MAX_CARDS = 200;
const REFRESH_MS = 10_000;

export function DeadLettersPage({ route }: { readonly route: Route }) {
  const { q = '', queue, release } = route.query;
  const cards = useRef<HTMLDivElement>(null);
  const latest = useDeadLetters();
  const read = { ...remoteOf(useHeldUnderPointer(latest.result, cards)), reload: latest.reload };
  const all = read.value?.items;
  const text = q.trim().toLowerCase();
  const shown = (all ?? []).filter(
    (letter) =>
      (queue ?? letter.queue) === letter.queue &&
      (release ?? letter.release) === letter.release &&
      searchTextOf(letter).includes(text),
  );
  const session = useContext(SessionContext);
  // The list that is held under the pointer may still have dead letters that are gone.
  const present = new Set(latest.value?.items.map(keyOf));
  const changeable = shown.filter(
    (each) => present.has(keyOf(each)) && mayChangeIn(session, 'letters', each.metadata.namespace),
  );
  return (
    <section className="page" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Dead letters</h1>
        <SearchField
          label="Filter dead letters"
          hint="Queue, task, id, error…"
          value={q}
          onChange={(typed) => replaceQuery(route, { q: typed })}
        />
      </header>
      <FilterChip route={route} name="queue" />
      <FilterChip route={route} name="release" />
      <ActionButtons actions={changeable.length > 1 ? bulkDeadLetterActions(changeable, latest.value?.items) : []} />
      <Loaded read={read} what="dead letters" command="kubectl get deadletters -A">
        {({ items }) =>
          shown.length === 0 && items.length > 0 ? (
            <Notice title="No dead letter matches" />
          ) : (
            <DeadLetterList letters={shown} present={present} ref={cards} />
          )
        }
      </Loaded>
    </section>
  );
}

const keyOf = ({ metadata }: DeadLetterObject): string => `${metadata.namespace} ${metadata.name}`;

function useDeadLetters() {
  const { queues } = useObservable(lists);
  // Skip the namespaces whose queues are known to have no dead letters.
  const candidates = (queues ?? []).filter(({ dead, isReady }) => dead !== 0 || !isReady);
  const unlisted = useUnlistedNamespaces('queues');
  const namespaces = [...new Set([...candidates.map(({ namespace }) => namespace), ...unlisted])];
  const key = `letters ${useNamespaces().join(' ')}`;
  return useRead(
    queues && key,
    (signal) => readAcrossNamespaces(namespaces, (name) => readDeadLetters(name, {}, signal)),
    { version: namespaces.join(' '), everyMs: REFRESH_MS },
  );
}

function DeadLetterList({
  letters,
  present,
  ref,
}: {
  readonly letters: readonly DeadLetterObject[];
  readonly present: ReadonlySet<string>;
  readonly ref: Ref<HTMLDivElement>;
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
    <div ref={ref}>
      {newest.map((letter) => (
        <DeadLetterCard key={keyOf(letter)} letter={letter} isGone={!present.has(keyOf(letter))} />
      ))}
      {letters.length > MAX_CARDS ? (
        <p className="faint">
          These are the newest {MAX_CARDS} of {letters.length.toLocaleString('en')}.
        </p>
      ) : null}
    </div>
  );
}

function searchTextOf({ queue, task, taskId, reason, message, metadata }: DeadLetterObject): string {
  return [queue, task, taskId, reason, message, metadata.namespace].join('\n').toLowerCase();
}

function DeadLetterCard({ letter, isGone }: { readonly letter: DeadLetterObject; readonly isGone: boolean }) {
  const { metadata, queue, task, taskId, reason, message, count, lastTime } = letter;
  const { namespace } = metadata;
  const mayChange = useMayChange('letters', namespace);
  // A card stays until the pointer has left the list, so it must show that its dead letter is gone.
  const [hasActed, setActed] = useState(false);
  const isHandled = isGone || hasActed;
  return (
    <article className={isHandled ? 'failure handled' : 'failure'}>
      <div className="title-row">
        <h2>{task === '' ? 'A message without a task' : task}</h2>
        {mayChange ? (
          <ActionButtons actions={deadLetterActions(letter)} done={setActed} isDisabled={isHandled} />
        ) : null}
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
