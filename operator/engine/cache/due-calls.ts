// Tracks the due tasks of one run that use the result cache: their keys, the state of their lookups, and whether
// another call has the same key.
import { entryKeysOf, maxKeysPerPass, type CachedTask, type KeyedCall } from './call-keys.ts';
import type { Caller, SharedCalls } from './shared-calls.ts';

export type CallWithKey = KeyedCall & { readonly key: string };

interface DueCachedCall {
  readonly call: KeyedCall;
  /**
   * `Asked` means that the lookup is in progress. Its reply counts only if no key of the call was invalidated since.
   */
  standing: 'Open' | 'Asked' | 'Miss';
  /** Whether another call may have one of its keys. Batches have too many keys to work that out in every pass. */
  isContested: boolean;
}

/** Lookups are tracked per task, because two tasks with one key may get different replies: each has its own `ttl`. */
export class DueCalls {
  readonly #caller: Caller;
  readonly #shared: SharedCalls;
  /** By state slot. */
  readonly #calls = new Map<number, DueCachedCall>();
  readonly #byKey = new Map<string, readonly DueCachedCall[]>();

  constructor(caller: Caller, shared: SharedCalls) {
    this.#caller = caller;
    this.#shared = shared;
  }

  /** Undefined also if the task has moved to another queue since its key was computed. */
  get({ at, route }: CachedTask): KeyedCall | undefined {
    const call = this.#calls.get(at)?.call;
    return call?.route?.queue === route?.queue && call?.route?.broker === route?.broker ? call : undefined;
  }

  isMiss(at: number): boolean {
    return this.#calls.get(at)?.standing === 'Miss';
  }

  /** The keys of a call that may also be those of a call in flight, or of another due one. */
  contestedKeys(at: number): readonly string[] {
    const due = this.#calls.get(at);
    return due?.isContested === true ? entryKeysOf(due.call) : [];
  }

  /** Drops the calls of all other tasks. Returns the tasks that have no call here. */
  keepOnly(tasks: readonly CachedTask[]): readonly CachedTask[] {
    const wanted = new Set(tasks.flatMap((task) => this.get(task)?.at ?? []));
    for (const at of this.#calls.keys()) if (!wanted.has(at)) this.take(at);
    return tasks.filter(({ at }) => !this.#calls.has(at));
  }

  add(call: KeyedCall): void {
    const due: DueCachedCall = { call, standing: 'Open', isContested: false };
    const alone = [due];
    this.#calls.set(call.at, due);
    for (const key of new Set(entryKeysOf(call))) {
      const others = this.#byKey.get(key);
      this.#byKey.set(key, others === undefined ? alone : [...others, due]);
      if (others === undefined) this.#shared.watch(key, this.#caller);
      if (others !== undefined || this.#shared.senderOf(key) !== undefined) this.contest(key);
    }
  }

  /** Removes a call and returns it. */
  take(at: number): KeyedCall | undefined {
    const due = this.#calls.get(at);
    if (due === undefined) return undefined;
    this.#calls.delete(at);
    for (const key of entryKeysOf(due.call)) {
      const others = this.#byKey.get(key)?.filter((each) => each !== due) ?? [];
      if (others.length > 0) this.#byKey.set(key, others);
      else if (this.#byKey.delete(key)) this.#shared.unwatch(key, this.#caller);
    }
    return due.call;
  }

  /** Returns the calls to look up in this pass, and marks their lookups as in progress. */
  beginLookups(): readonly CallWithKey[] {
    const open: CallWithKey[] = [];
    let keys = 0;
    for (const due of this.#calls.values()) {
      const { call } = due;
      if (call.key === undefined || due.standing === 'Miss' || keys >= maxKeysPerPass) continue;
      due.standing = 'Asked';
      open.push({ ...call, key: call.key });
      keys += call.items?.length ?? 0;
    }
    return open;
  }

  markMissed(calls: readonly Pick<CallWithKey, 'at'>[]): void {
    for (const { at } of calls) {
      const due = this.#calls.get(at);
      if (due?.standing === 'Asked') due.standing = 'Miss';
    }
  }

  forget(key: string): void {
    for (const due of this.#byKey.get(key) ?? []) due.standing = 'Open';
  }

  contest(key: string): void {
    for (const due of this.#byKey.get(key) ?? []) due.isContested = true;
  }
}
