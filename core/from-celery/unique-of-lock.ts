import { uniqueSchema } from '#core/resources/key-fields.ts';

/** How a task is locked against equal calls. `python/arpeggio_launcher/app_locks.py` finds it. */
export interface TaskLock {
  readonly library: 'celery-once' | 'celery-singleton';
  /** The parameters that make two calls equal. Null: all of them. */
  readonly keys: readonly string[] | null;
  /** The task's class makes the key by a method of its own. */
  readonly hasOwnKey: boolean;
  /** `unlock_before_run`: a call during a run is not lost. */
  readonly endsBeforeRun: boolean;
  /** Its arguments are sent as JSON, without compression. */
  readonly isReadable: boolean;
  /** `kind` is that of Python's `inspect.Parameter`. */
  readonly parameters: readonly { readonly name: string; readonly kind: string; readonly hasDefault: boolean }[];
}

export interface UniqueEntry {
  readonly task: string;
  readonly key?: string;
  readonly keep?: 'Last';
}

/** `remark` is a sentence for the person who decides. Without an entry it says why none fits. */
export interface UniqueOfLock {
  readonly entry?: UniqueEntry;
  readonly remark?: string;
}

type Key = { readonly key?: string; readonly remark?: string } | { readonly obstacle: string };

/** The entry of `unique` that does the work of a lock. It never merges calls that the lock tells apart. */
export function uniqueOfLock(task: string, lock: TaskLock): UniqueOfLock {
  const refused = (obstacle: string): UniqueOfLock => ({ remark: `${task} needs its lock, because ${obstacle}` });
  const found = keyOf(task, lock);
  if ('obstacle' in found) return refused(found.obstacle);
  const { remark, ...key } = found;
  // A merged call is not run, so with First it would never give up such a lock.
  const entry = { task, ...key, ...(lock.endsBeforeRun ? { keep: 'Last' as const } : {}) };
  if (!uniqueSchema.safeParse([entry]).success) return refused('a TaskQueue cannot name this task or its key');
  return remark === undefined ? { entry } : { entry, remark };
}

function keyOf(task: string, { keys, parameters, hasOwnKey, isReadable }: TaskLock): Key {
  if (hasOwnKey) return { obstacle: 'its class makes the key by code of its own' };
  const names = new Set(keys ?? parameters.map(({ name }) => name));
  if (names.size === 0) return parameters.length === 0 && isReadable ? {} : { key: 'task' };
  if (!isReadable) return { obstacle: 'unique reads only arguments in JSON, without compression' };
  const chosen = parameters.filter(({ name }) => names.has(name));
  if (chosen.length < names.size) return { obstacle: `its key (${[...names].join(', ')}) is not among its parameters` };
  return chosen.length === parameters.length ? {} : pathOf(task, chosen, parameters);
}

/** A call that passes the argument the other way has nothing at the path, so it is merged with no other. */
function pathOf(task: string, chosen: TaskLock['parameters'], parameters: TaskLock['parameters']): Key {
  const [only] = chosen;
  if (only === undefined || chosen.length > 1 || only.kind.startsWith('VAR_')) {
    const names = chosen.map(({ name }) => name).join(', ');
    return { obstacle: `the key of unique is one argument or all of them; pass ${names} as one, such as a list` };
  }
  const [byPlace, byName] = [`args[${parameters.indexOf(only)}]`, `kwargs.${only.name}`];
  if (only.kind === 'KEYWORD_ONLY') return { key: byName };
  if (only.kind === 'POSITIONAL_ONLY') return { key: byPlace };
  const [key, way, other] = only.hasDefault ? [byName, 'name', byPlace] : [byPlace, 'place', byName];
  return {
    key,
    remark: `${key} fits calls of ${task} that pass ${only.name} by ${way}; for the others write ${other}. No path fits both, so keep the lock if your calls do both`,
  };
}
