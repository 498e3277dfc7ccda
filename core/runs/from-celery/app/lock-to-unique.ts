// Translates a task's celery-once or celery-singleton lock into the equivalent deduplication rule (`unique` of a
// TaskQueue), which `kubectl arpeggio init` suggests.
import { uniqueSchema } from '#core/resources/task-queue/key-fields.ts';

/** How a task is locked against equal calls. `python/arpeggio_launcher/user_app/app_locks.py` finds it. */
export interface TaskLock {
  readonly library: 'celery-once' | 'celery-singleton';
  /** The parameters that make two calls equal. Null: all of them. */
  readonly keys: readonly string[] | null;
  /** The task's class overrides the method that computes the key. */
  readonly hasOwnKey: boolean;
  /** `unlock_before_run`: a call during a run is not lost. */
  readonly endsBeforeRun: boolean;
  /** celery-once's `blocking`: a repeated call waits for the lock, and then runs too. */
  readonly isBlocking?: boolean;
  /** Its arguments are sent as JSON, without compression. */
  readonly isReadable: boolean;
  /** `kind` is that of Python's `inspect.Parameter`. */
  readonly parameters: readonly { readonly name: string; readonly kind: string; readonly hasDefault: boolean }[];
}

export interface UniqueEntry {
  readonly task: string;
  readonly key?: string;
  readonly keep?: 'Last';
  readonly includeScheduled: true;
}

/** `remarks` tell the user how the entry differs from the lock, or why there is no equivalent. */
export interface UniqueSuggestion {
  readonly entry?: UniqueEntry;
  readonly remarks: readonly string[];
}

type Key = { readonly key?: string; readonly remark?: string } | { readonly obstacle: string };

/** Builds the entry of `unique` that replaces a lock. */
export function suggestUniqueForLock(task: string, lock: TaskLock): UniqueSuggestion {
  const refused = (obstacle: string): UniqueSuggestion => ({
    remarks: [`${task} still needs its lock, because ${obstacle}`],
  });
  if (lock.isBlocking === true)
    return refused('with the blocking option a duplicate call waits and then runs, whereas unique would merge it');
  const found = keyOf(task, lock);
  if ('obstacle' in found) return refused(found.obstacle);
  const { remark, ...key } = found;
  // With `unlock_before_run`, a call that arrives during a run must run too, which First would prevent.
  const keep = lock.endsBeforeRun ? { keep: 'Last' as const } : {};
  // A lock is taken when the call is sent, whatever its countdown.
  const entry = { task, ...key, ...keep, includeScheduled: true as const };
  if (!uniqueSchema.safeParse([entry]).success)
    return refused('the unique rules of a TaskQueue cannot express this task name or its key');
  const keepLastRemark =
    `Among waiting calls of ${task}, the lock keeps the first, whereas keep: Last keeps the newest, with its ` +
    'arguments and countdown. To batch a steady stream of calls, replace the countdown with debounce and ' +
    'maxDelay. A call that arrives while the task is running waits until it finishes';
  return { entry, remarks: [remark ?? [], lock.endsBeforeRun ? keepLastRemark : []].flat() };
}

function keyOf(task: string, lock: TaskLock): Key {
  const { keys, parameters, hasOwnKey, isReadable } = lock;
  if (hasOwnKey) return { obstacle: 'its class computes the key with custom code' };
  const names = new Set(keys ?? parameters.map(({ name }) => name));
  if (names.size === 0) return parameters.length === 0 && isReadable ? {} : { key: 'task' };
  if (!isReadable) return { obstacle: 'unique can read only uncompressed JSON arguments' };
  const chosen = parameters.filter(({ name }) => names.has(name));
  if (chosen.length < names.size) return { obstacle: `its key (${[...names].join(', ')}) is not among its parameters` };
  return chosen.length === parameters.length ? keyOfAllArguments(task, lock) : keyOfSome(chosen, parameters);
}

/** Without a key, `unique` compares arguments as they were passed. Only celery-singleton without `unique_on` does so too. */
function keyOfAllArguments(task: string, { library, keys, parameters }: TaskLock): Key {
  const ambiguous = parameters.find(({ kind }) => kind === 'POSITIONAL_OR_KEYWORD');
  if (ambiguous === undefined || (library === 'celery-singleton' && keys === null)) return {};
  // A call that omits an optional argument would lack the key, and never be merged.
  if (parameters.length === 1 && !ambiguous.hasDefault) return keyOfSome(parameters, parameters);
  return {
    remark: `Unlike the lock, unique treats calls of ${task} as different if one passes an argument such as ${ambiguous.name} by name and the other by position`,
  };
}

function keyOfSome(chosen: TaskLock['parameters'], parameters: TaskLock['parameters']): Key {
  const [only] = chosen;
  if (only === undefined || chosen.length > 1 || only.kind.startsWith('VAR_')) {
    const names = chosen.map(({ name }) => name).join(', ');
    return {
      obstacle:
        `the key of a unique rule must be one argument or all of them; pass ${names} as a single argument, such as ` +
        'a list',
    };
  }
  const byPosition = `args[${parameters.indexOf(only)}]`;
  const byName = `kwargs.${only.name}`;
  if (only.kind === 'KEYWORD_ONLY') return { key: byName };
  return { key: only.kind === 'POSITIONAL_ONLY' ? byPosition : `${byName} | ${byPosition}` };
}
