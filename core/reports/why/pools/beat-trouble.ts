// Part of `kubectl arpeggio why`: finds the problems of a pool's Celery beat in the pool's status. The beat may not be
// sending, an entry may fail to be sent, its task may keep failing, or runs may have been missed.
import type { BeatEntry, BeatFailing, BeatStatus } from '#core/resources/worker-pool/beat-status.ts';
import { pluginCommand, shellQuote } from '../suggested-commands.ts';
import { blamedRootOf, troubleOf } from '../doctor/root-cause.ts';
import { conditionOf, pluralize, type ObservedPool, type Trouble } from '../why.ts';

const maxEntries = 10;

/** The number of consecutive failures from which an entry is reported. A single failure may be bad luck. */
const minFailuresInRow = 2;

/** Returns the entries that could not be sent or whose task keeps failing, up to the number that is reported. */
export function failedEntries(beat: BeatStatus | undefined): readonly BeatEntry[] {
  return beat?.entries.filter((entry) => entry.error !== undefined || keepsFailing(entry)).slice(0, maxEntries) ?? [];
}

function keepsFailing({ failing }: BeatEntry): boolean {
  return (failing?.runs ?? 0) >= minFailuresInRow;
}

/** Describes the failures of an entry: `failed 3 times in a row, most recently with KeyError('shop')`. */
export function describeBeatFailures({ runs, error }: BeatFailing): string {
  return runs === 1 ? `failed with ${error}` : `failed ${runs} times in a row, most recently with ${error}`;
}

/** Describes the first failing entry, for the condition of a beat that is sending. Undefined if no entry fails. */
export function failedEntriesText(beat: BeatStatus | undefined): string | undefined {
  const [first, ...others] = failedEntries(beat);
  if (first === undefined) return undefined;
  const { name, error, failing } = first;
  const text =
    error === undefined
      ? `the task of entry ${name} keeps failing: ${failing?.error ?? ''}`
      : `entry ${name} could not be sent: ${error}`;
  return others.length === 0 ? text : `${text}; status.beat lists more failing entries`;
}

function entryTroubles(entry: BeatEntry, { metadata }: ObservedPool): readonly Trouble[] {
  const { name, task, error, failing } = entry;
  const beat = `the Celery beat of WorkerPool ${metadata.name}`;
  if (error !== undefined) {
    const sentence = `${beat} could not send entry ${name}: ${error}`;
    return [troubleOf({ cause: 'BeatEntryFails', sentence, command: pluginCommand('beat', metadata) })];
  }
  if (failing === undefined) return [];
  const sentence = `${beat} sends entry ${name}, but its task ${task} ${describeBeatFailures(failing)}`;
  const command = pluginCommand('tasks show', { ...metadata, name: shellQuote(failing.taskId) });
  return [troubleOf({ cause: 'BeatTaskFails', sentence, command })];
}

/**
 * Explains why a pool's beat does not send its schedule or some entries, or why their tasks fail. A beat that is merely
 * starting is not a problem.
 */
export function beatTroubles(pool: ObservedPool): readonly Trouble[] {
  const subject = `the Celery beat of WorkerPool ${pool.metadata.name}`;
  const command = pluginCommand('beat', pool.metadata);
  const ofEntries = failedEntries(pool.status?.beat).flatMap((entry) => entryTroubles(entry, pool));
  const { status, reason, message = '' } = conditionOf(pool, 'BeatSending') ?? {};
  if (reason === 'OldPodSends')
    return [
      troubleOf({
        cause: 'BeatNotReplaced',
        sentence: `${subject} is still running with its old settings: ${message}`,
        command,
      }),
      ...ofEntries,
    ];
  if (reason === 'SecondBeat') {
    const sentence = `${subject} is not the only one: ${message}`;
    // The other beat may use another broker.
    return [{ ...troubleOf({ cause: 'SecondBeat', sentence, command }), level: 'Warning' }, ...ofEntries];
  }
  if (status === undefined || status === 'True' || ['BeatStarting', 'Standby'].includes(String(reason)))
    return ofEntries;
  const [verb, doubt] = status === 'False' ? ['is not', {}] : ['may not be', { isUncertain: true } as const];
  const sentence = `${subject} ${verb} sending scheduled tasks: ${message}`;
  const trouble = troubleOf(
    { cause: 'BeatNotSending', sentence, command },
    blamedRootOf(conditionOf(pool, 'BeatSending')),
  );
  return [{ ...trouble, ...doubt }, ...ofEntries];
}

/** Reports missed runs as a warning. They are in the past, but they may be what the user is asking about. */
export function missedRuns({ metadata, status }: ObservedPool): readonly Trouble[] {
  const missed = status?.beat?.entries.filter((entry) => entry.missed > 0) ?? [];
  const [latest] = missed.toSorted((a, b) => ((a.lastMissedAt ?? '') < (b.lastMissedAt ?? '') ? 1 : -1));
  if (latest?.lastMissedAt === undefined) return [];
  const runs = pluralize(
    missed.reduce((sum, entry) => sum + entry.missed, 0),
    'run',
  );
  const sentence =
    `the Celery beat of WorkerPool ${metadata.name} has missed ${runs}, most recently for entry ${latest.name} ` +
    `at ${latest.lastMissedAt}`;
  return [{ ...troubleOf({ sentence, command: pluginCommand('beat', metadata) }), level: 'Warning' }];
}
