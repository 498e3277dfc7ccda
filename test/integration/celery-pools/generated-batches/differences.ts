// Compares how each call of a generated app has ended in a pool and on a plain Celery worker. A pool may run the
// function again, a shared run has its own `task_prerun` and `task_postrun`, and it belongs to no caller. Apart from
// the exceptions that are named below, nothing else may differ.
import type { App, Call } from './random-app.ts';
import type { Note, Observed, RunNote } from './run-apps.ts';

const SIGNALS_OF_SHARED_RUNS = new Set(['task_prerun', 'task_postrun']);

export function differencesOf(app: App, inPool: Observed, plain: Observed): readonly string[] {
  const poolLedger = inPool.ledgerOf(app);
  const plainLedger = plain.ledgerOf(app);
  const ofCalls = app.calls.flatMap((call) => {
    const found = historyOf(app, call, inPool, poolLedger);
    const wanted = historyOf(app, call, plain, plainLedger);
    return Object.entries(wanted)
      .filter(([aspect, text]) => found[aspect] !== text)
      .map(([aspect, text]) => `${aspect} of ${call.id} (${call.does})\n   pool: ${found[aspect]}\n  plain: ${text}`);
  });
  // Otherwise a fault of the generated app would fail its calls on both workers, and nothing would be compared.
  const unexpected = app.calls
    .filter(({ id, does }) => does === 'succeeds' && app.returns !== 'tuple' && plain.results[id]?.status !== 'SUCCESS')
    .map(({ id }) => `${id} has not succeeded on the plain worker: ${textOf(plain.results[id]?.result)}`);
  return [...unexpected, ...ofCalls, ...new Set(brokenRulesOf(app, poolLedger))];
}

export function runsIn(ledger: readonly Note[]): readonly RunNote[] {
  return ledger.filter((note) => note.event === 'run');
}

/** Each aspect of a call that must be equal on both workers, as text. */
function historyOf(app: App, call: Call, observed: Observed, ledger: readonly Note[]): Record<string, string> {
  const detailsOf = (event: Note['event']): string[] =>
    ledger.flatMap((note) =>
      note.event === event && 'call' in note && note.call === call.id ? textOf(note.details) : [],
    );
  const { status, result, children = [] } = observed.results[call.id]!;
  const history = {
    // The result of STARTED names the process.
    outcome: `${status} ${status === 'STARTED' ? '' : textOf(result)}`,
    hooks: withoutInterruptedAttempt(app, hooksOf(call, ledger)).join(', '),
    errbacks: detailsOf('errback').join(', '),
    messages: messagesOf(call, observed).join(', '),
    children: textOf(children.map(([[id]]) => id).filter((id) => id.includes('/') && id !== `${call.id}/sent`)),
    rows: rowsOf(call, ledger).join(', '),
    progress: [...new Set(detailsOf('progress'))].join(', '),
    'Request methods': detailsOf('request').toSorted().join(', '),
    task_revoked: detailsOf('revoked').join(', '),
    'copies in the queue': String(observed.queued.filter((id) => id === call.id).length),
  };
  // For any task, a pool calls the hooks of a success before it stores EncodeError (`docs/operate/celery-pools.md`).
  if (call.does === 'returnsUnserializable') return { outcome: history.outcome };
  const isSoftlyTerminated = app.terminateSignal === 'SIGUSR1' && /Terminate/.test(call.does);
  return isSoftlyTerminated ? withoutOwnEnding(history) : history;
}

/** After SIGUSR1, Celery's main process stores REVOKED while the task stores its own ending. Either may come last. */
function withoutOwnEnding(history: Record<'outcome' | 'hooks' | 'rows' | 'task_revoked', string>) {
  const { outcome, hooks, rows, task_revoked } = history;
  return {
    outcome: /^REVOKED|^FAILURE.*(SoftTimeLimitExceeded|BatchMismatch)|^SUCCESS ("interrupted"|null)/.test(outcome)
      ? 'ended'
      : outcome,
    hooks: String(hooks.match(/task_prerun|before_start|function|task_postrun/g)),
    rows,
    task_revoked,
  };
}

/** The hooks and signals of a call in order, and where the function has seen it, however often. */
function hooksOf(call: Call, ledger: readonly Note[]): readonly string[] {
  const steps = ledger.flatMap((note) => {
    if (note.event === 'run' && note.calls.includes(call.id)) return { attempt: note.attempt, text: 'function' };
    if (note.event !== 'hook' || note.call !== call.id) return [];
    return { attempt: note.attempt, text: `${note.hook}(${textOf(note.details).slice(1, -1)})` };
  });
  // A retry may begin before the last hooks of the attempt before it.
  const texts = steps.toSorted((a, b) => a.attempt - b.attempt).map(({ attempt, text }) => `${attempt}:${text}`);
  // At a hard limit, billiard sends SIGKILL 0.1 s after SIGTERM, so `task_postrun` may or may not fire.
  const racing = call.does === 'hangs' ? texts.indexOf('0:task_postrun(null,null)') : -1;
  return texts.filter((text, at) => at !== racing && !(text.endsWith(':function') && text === texts[at - 1]));
}

/**
 * After an interrupted job, `task_prerun` is sent again, and `before_start` runs again if its effect was in that job.
 * Otherwise the result would be wrong. Only an app whose calls can interrupt a job gets this exception.
 */
function withoutInterruptedAttempt(app: App, hooks: readonly string[]): readonly string[] {
  const hasEffect = app.hooks.includes('before_start') && app.habits.some((habit) => habit.startsWith('beforeStart'));
  const isInterrupted = app.calls.some(({ does }) => /^exits|isKilled|hangs|catches|isTerminated/.test(does));
  if (!(isInterrupted || app.seconds.sharedRun)) return hooks;
  if (!hasEffect) return withoutRepeatedPrerun(hooks);
  const attemptOf = (text: string): string => text.split(':')[0]!;
  const lastStart = (text: string): number =>
    hooks.findLastIndex((each) => each.startsWith(`${attemptOf(text)}:before_start`));
  return hooks.filter(
    (text, at) =>
      !/^\d+:(task_prerun|before_start|function)/.test(text) ||
      at >= lastStart(text) - (hooks[lastStart(text) - 1]?.includes(':task_prerun') ? 1 : 0),
  );
}

function withoutRepeatedPrerun(hooks: readonly string[]): readonly string[] {
  const kept = hooks.filter((text, at) => !text.includes(':task_prerun') || hooks.indexOf(text) === at);
  return kept.filter((text, at) => !(text.endsWith(':function') && text === kept[at - 1]));
}

/** A task that the function sends may be repeated, and may have no parent. It never has another call as its parent. */
function messagesOf(call: Call, { sent }: Observed): readonly string[] {
  const own = sent.filter((message) => message.call === call.id);
  const texts = own.map(({ id, role, args, parent_id, root_id }) => {
    const ancestors = [parent_id ?? call.id, root_id === id ? call.id : root_id];
    if (role === 'sent') return `sent(${textOf(ancestors)})`;
    return `${role}(${textOf([args, parent_id, root_id, id === call.id])})`;
  });
  return texts.filter((text, at) => !text.startsWith('sent') || texts.indexOf(text) === at).toSorted();
}

/** Each run may commit its own rows. The rows of a run that has failed must have been rolled back. */
function rowsOf(call: Call, ledger: readonly Note[]): readonly string[] {
  const commits = ledger.filter((note) => note.event === 'commit');
  const texts = commits.flatMap(({ run, rows }) =>
    rows
      .filter((row) => row.call === call.id)
      .map((row) => (row.run === run ? 'committed' : 'committed by a later run')),
  );
  return [...new Set(texts)].toSorted();
}

/** Without the parts of an error that name a process, the size of a batch, or the task that replaces this one. */
function textOf(value: unknown): string {
  return JSON.stringify(value ?? null)
    .replaceAll(/Worker exited prematurely[^"']*/g, 'lost')
    .replaceAll(/ for \d+ items|, 'arpeggio: replaced by sink'/g, '');
}

/** The rules for shared runs, of which a plain worker has none. */
function* brokenRulesOf(app: App, ledger: readonly Note[]): Generator<string> {
  const isCall = (id: unknown): boolean => app.calls.some((call) => typeof id === 'string' && id.startsWith(call.id));
  const runs = runsIn(ledger);
  for (const run of runs.filter(({ calls }) => calls.length > 1)) {
    const members = app.calls.filter(({ id }) => run.calls.includes(id));
    const rules = {
      'a shared run has the id of a call': run.request.id !== null || run.request.ids.some(isCall),
      'a shared run has a header that its calls do not share':
        run.request.tenant !== null && members.some(({ tenant }) => tenant !== run.request.tenant),
      'a batch is larger than batch_size': run.calls.length > Number(app.taskOptions['batch_size']),
      'calls share a run although their class has its own __call__': app.wrapper === 'perCall',
      'calls share a run after a time limit or a death': sharesDoomedCall(run, ledger),
    };
    yield* Object.entries(rules).flatMap(([rule, isBroken]) => (isBroken ? rule : []));
  }
  const seen = runs.flatMap(({ calls }) => calls);
  if (app.returns === 'tuple' && new Set(seen).size < seen.length)
    yield 'a value that is no list has caused another run';
  for (const note of ledger)
    if (note.event === 'hook' && !isCall(note.call) && !SIGNALS_OF_SHARED_RUNS.has(note.hook))
      yield `${note.hook} has fired for no call`;
}

/** Whether the previous run of one of its calls was a shared run that hung or died. */
function sharesDoomedCall(run: RunNote, ledger: readonly Note[]): boolean {
  const before = runsIn(ledger.slice(0, ledger.indexOf(run)));
  const doomed = new Set(ledger.flatMap((note) => (note.event === 'doomed' ? note.run : [])));
  return run.calls.some((id) => {
    const previous = before.findLast(({ calls }) => calls.includes(id));
    return previous !== undefined && previous.calls.length > 1 && doomed.has(previous.run);
  });
}
