/**
 * What the pages on workflows, maps, conditions, retries, failures and the cache in docs/write say that a graph does. It is
 * written from these pages and uses nothing of the engine. Change it only together with them.
 */
import { CacheModel, inBatches, type Entries } from './cache-model.ts';
import { callText, factsOfCall, type Fact } from './facts.ts';
import { conditions, type Bound, type Element, type Graph, type MapFields, type TaskFields } from './graph.ts';
import { behaviourOf } from './stub-tasks.ts';
import type { Step, Timeline } from './timeline.ts';

/** When a call that was asked to stop at `askedMs` did stop. The manual gives only a bound. */
export type StopTime = (call: string, beganMs: number, askedMs: number) => number;

const stopsWithinMs = 250;

interface End {
  state: 'Succeeded' | 'PassedOver' | 'Continued' | 'Failed' | 'Cancelled' | 'Skipped';
  /** Undefined is no value: a task that gets it has only its own arguments. */
  readonly result?: unknown;
  readonly errors?: readonly string[];
}

interface Scope {
  readonly path: string;
  readonly items: readonly number[];
  readonly attempt?: number;
  readonly names: Map<string, End>;
  /** True once an element around this one has given up. */
  readonly isStopped: () => boolean;
  /** The features of the elements around this one. */
  readonly within: readonly string[];
}

/** Runs one member. `ends` has the members that have ended. */
type Member = (scope: Scope, ends: readonly (End | undefined)[]) => Promise<End>;

const isDone = ({ state }: End): boolean => ['Succeeded', 'PassedOver', 'Continued'].includes(state);
const inList = ({ state, result }: End): unknown => (state === 'Succeeded' ? (result ?? null) : null);
const isList = (value: unknown): value is unknown[] => Array.isArray(value);
const msOf = (duration = '0ms'): number => Number.parseInt(duration, 10);
const at = (scope: Scope, path: string): Scope => ({ ...scope, path: scope.path + path });
const using = (scope: Scope, feature: string, value: unknown): Scope =>
  value === undefined ? scope : { ...scope, within: [...scope.within, feature] };

/** The end of an element with these parts. */
function endOf(parts: readonly End[], result: unknown): End {
  const failed = parts.filter(({ state }) => state === 'Failed');
  if (failed.length > 0) return { state: 'Failed', errors: failed.flatMap(({ errors = [] }) => errors) };
  if (parts.every(isDone)) return { state: 'Succeeded', result };
  return { state: parts.every(({ state }) => state === 'Skipped') ? 'Skipped' : 'Cancelled' };
}

function allowedOf(bound: Bound, members: number): number {
  return typeof bound === 'number' ? bound : Math.floor((Number.parseInt(bound, 10) * members) / 100);
}

function holds(when: string, input: unknown, { names }: Scope): boolean | undefined {
  const [, name, wanted] = /^steps\.(\w+)\.state == "(\w+)"$/.exec(when) ?? [];
  if (name === undefined) return when in conditions ? conditions[when]!(input ?? null) : when === 'true';
  const state = names.get(name)?.state;
  return wanted === (state === 'Continued' ? 'Failed' : state);
}

function argumentsOf({ args = [], immutable }: TaskFields, input: unknown, { names }: Scope): unknown[] {
  const own = args.map((arg) =>
    typeof arg === 'object' ? (names.get((arg as { $result: string }).$result)?.result ?? null) : arg,
  );
  return immutable === true || input === undefined ? own : [input, ...own];
}

function delayOf({ countdown, retry }: TaskFields, attempt: number): number {
  return attempt === 0 ? msOf(countdown) : msOf(retry?.backoff) * 2 ** (attempt - 1);
}

function isRetried({ retry }: TaskFields, attempt: number, error: string): boolean {
  return error !== 'BatchMismatch' && attempt < (retry?.maxRetries ?? 0);
}

export class Model {
  readonly facts: Fact[] = [];
  /** The ends of the elements outside of maps, by their paths. An element that is missing was skipped. */
  readonly ends = new Map<string, End>();
  /** The rules that took effect, and each pair of features that applied to one task. */
  readonly occurred = new Set<string>();
  readonly cache: CacheModel;
  readonly #time: Timeline;
  readonly #handlers: Promise<unknown>[] = [];
  readonly #failures: End[] = [];
  readonly #stopTime: StopTime;
  #noCache = false;

  constructor(time: Timeline, entries: Entries, stopTime: StopTime) {
    this.#stopTime = stopTime;
    this.#time = time;
    this.cache = new CacheModel(time, entries, this.occurred);
  }

  async run(graph: Graph): Promise<void> {
    this.#noCache = graph.noCache === true;
    const scope: Scope = { path: 'spec', items: [], names: new Map(), isStopped: () => false, within: [] };
    const { state, result = null } = await this.#element(graph, undefined, scope);
    await Promise.all(this.#handlers);
    const failed = state === 'Succeeded' ? [] : this.#failures.filter((end) => end.state === 'Failed');
    if (graph.finally !== undefined)
      await this.#call('cleanUp', [state, Math.min(failed.length, 100)], at(scope, '.finally[0]'));
    const text = state === 'Succeeded' ? `Succeeded with ${JSON.stringify(result)}` : state;
    this.facts.push({ atMs: this.#time.nowMs, text });
  }

  async #element(element: Element, input: unknown, scope: Scope): Promise<End> {
    await this.#wait('begin', scope, 0);
    const end = await this.#unlessPassedOver(element, input, scope);
    this.#callHandlers(element, end, scope);
    if (end.state === 'Failed' && element.onFailure === 'Continue')
      Object.assign(end, { state: 'Continued', result: null });
    this.occurred.add(end.state);
    if (element.name !== undefined) scope.names.set(element.name, end);
    if (scope.items.length === 0) this.ends.set(scope.path, end);
    return end;
  }

  async #unlessPassedOver(element: Element, input: unknown, scope: Scope): Promise<End> {
    if (scope.isStopped()) return { state: 'Skipped' };
    const isWanted = holds(element.when ?? 'true', input, scope);
    if (isWanted === undefined) return this.#failAtOnce('ConditionFailed', scope);
    if (!isWanted) return { state: 'PassedOver', result: input ?? null };
    const { chain, group, chord, map } = element;
    if (chain !== undefined) return this.#chain(chain, input, scope);
    if (group !== undefined) return this.#group(group, element.maxFailures, input, at(scope, '.group'));
    if (chord !== undefined) return this.#chord(chord, input, at(scope, '.chord'));
    return map === undefined ? this.#task(element, input, scope) : this.#map(map, input, scope);
  }

  #callHandlers({ link, linkError }: Element, { state, result = null, errors }: End, around: Scope): void {
    const scope = { ...around, isStopped: () => false };
    if (link !== undefined && state === 'Succeeded')
      this.#handlers.push(this.#call(link[0]!.task, [result], at(scope, '.link[0]')));
    if (linkError !== undefined && (state === 'Failed' || state === 'Cancelled'))
      this.#handlers.push(this.#call('errback', [], at(scope, '.linkError[0]'), errors));
  }

  async #chain(chain: readonly Element[], input: unknown, scope: Scope): Promise<End> {
    const parts: End[] = [];
    let value = input;
    for (const [index, element] of chain.entries()) {
      if (!parts.every(isDone)) break;
      parts.push(await this.#element(element, value, at(scope, `.chain[${index}]`)));
      value = parts.at(-1)!.result;
    }
    return endOf(parts, value ?? null);
  }

  async #chord({ header, body, maxFailures }: NonNullable<Element['chord']>, input: unknown, scope: Scope) {
    const head = await this.#group(header, maxFailures, input, at(scope, '.header'));
    if (!isDone(head)) return head;
    const end = await this.#element(body, head.result, at(scope, '.body'));
    return endOf(header.length === 0 ? [end] : [head, end], end.result);
  }

  #group(group: readonly Element[], bound: Bound | undefined, input: unknown, around: Scope): Promise<End> {
    const members = group.map((element, index): Member => async (inner, ends) => {
      const scope = using(at(inner, `[${index}]`), 'dependsOn', element.dependsOn);
      const places = (element.dependsOn ?? []).map((parent) => group.findIndex(({ name }) => name === parent));
      const parents = (): End[] => places.flatMap((place) => ends[place] ?? []);
      const isDoomed = (): boolean => !parents().every(isDone);
      if (places.length === 0) return this.#element(element, input, scope);
      await this.#wait('begin', scope, Infinity, () => isDoomed() || parents().length === places.length);
      if (isDoomed()) return { state: 'Skipped' };
      this.occurred.add(places.length === 1 ? 'one parent' : 'several parents');
      return this.#element(element, places.length === 1 ? parents()[0]!.result : parents().map(inList), scope);
    });
    return this.#members(members, bound, around, (ends) => ends.map(inList));
  }

  async #map(map: MapFields, input: unknown, around: Scope): Promise<End> {
    const list = map.over ?? (map.range === undefined ? input : Array.from({ length: map.range }, (_, n) => n));
    if (!isList(list)) return this.#failAtOnce('NotAList', around);
    const { batch, each, maxParallel = Infinity } = map;
    const places = await this.#placesOf(map, list, around);
    const parts = places.map((own) => own.map((place) => list[place]));
    let ended = 0;
    const members = parts.map((part, index): Member => async (inner) => {
      const scope = { ...at(inner, '.map'), items: [...inner.items, index], names: new Map(inner.names) };
      const hasPlace = (): boolean => index - ended < maxParallel;
      if (!hasPlace()) this.occurred.add('held back');
      await this.#wait('begin', scope, Infinity, hasPlace);
      const item = batch === undefined ? part[0] : part;
      const end = await (each === undefined ? this.#task(map, item, scope) : this.#element(each, item, scope));
      ended += 1;
      return end;
    });
    const nested = using(around, 'nested map', around.items[0]);
    const scope = using(using(nested, 'maxParallel', map.maxParallel), 'batch', batch);
    return this.#members(members, map.maxFailures, scope, (ends) =>
      batch === undefined ? ends.map(inList) : inOrderOfItems(ends, places),
    );
  }

  /** The places of the items of each member. */
  async #placesOf(map: MapFields, list: readonly unknown[], around: Scope): Promise<number[][]> {
    const { task = '', cache, batch = 1 } = map;
    if (cache === undefined || batch === 1 || this.#noCache) return inBatches([...list.keys()], batch);
    await this.#wait('ask', around, 0);
    return this.cache.batchesOf({ task, cache, batch, args: argumentsOf(map, list, around) }, batch);
  }

  /** "How many members may fail" */
  async #members(members: Member[], bound: Bound | undefined, around: Scope, listOf: (ends: End[]) => unknown[]) {
    const counted: End[] = [];
    const hasGivenUp = (): boolean => bound !== undefined && counted.length > allowedOf(bound, members.length);
    const scope = { ...using(around, 'maxFailures', bound), isStopped: () => hasGivenUp() || around.isStopped() };
    const ends: End[] = [];
    const running = members.map(async (member, index) => {
      const end = await member(scope, ends);
      ends[index] = end;
      if (bound === undefined || end.state !== 'Failed') return;
      counted.push(Object.assign(end, { result: null }));
      for (const one of counted) one.state = hasGivenUp() ? 'Failed' : 'Continued';
    });
    await Promise.all(running);
    const kind = typeof bound === 'string' ? 'a share' : 'a count';
    if (counted.length > 0)
      this.occurred.add(bound === 0 ? 'fail fast' : `${hasGivenUp() ? 'beyond' : 'within'} ${kind}`);
    return hasGivenUp() ? ({ state: 'Failed', errors: ['TooManyFailures'] } satisfies End) : endOf(ends, listOf(ends));
  }

  async #task(task: TaskFields & Pick<MapFields, 'batch'>, input: unknown, scope: Scope): Promise<End> {
    this.#notePairs(using(scope, 'cache', task.cache));
    const args = argumentsOf(task, input, scope);
    for (let attempt = 0; ; attempt += 1) {
      await this.#wait(
        task.cache === undefined ? 'send' : 'ask',
        { ...scope, attempt },
        delayOf(task, attempt),
        scope.isStopped,
      );
      const end = await this.#attempt(task, args, { ...scope, attempt });
      if (end.state === 'Skipped' && attempt > 0) return { state: 'Cancelled' };
      if (end.state !== 'Failed') return end;
      const error = end.errors![0]!;
      if (scope.isStopped() || !isRetried(task, attempt, error)) return this.#fail(error);
      this.occurred.add('retry');
    }
  }

  #notePairs({ within }: Scope): void {
    for (const one of within) for (const other of within) if (one < other) this.occurred.add(`${one} with ${other}`);
  }

  /** "What happens to a task" in docs/write/cache.md */
  async #attempt(fields: TaskFields & Pick<MapFields, 'batch'>, args: unknown[], scope: Scope) {
    const { task = '', cache, batch } = fields;
    const checked = (end: End): End => (batch === undefined ? end : checkedBatch(end, args[0] as unknown[]));
    if (scope.isStopped()) return { state: 'Skipped' } satisfies End;
    if (cache === undefined) return checked(await this.#call(task, args, scope));
    const call = { ...fields, task, cache, args };
    while (!this.#noCache) {
      const hit = this.cache.hit(call);
      if (hit !== undefined) return this.#hit(hit.result);
      if (!this.cache.isUnderWay(call)) break;
      this.occurred.add('wait for an equal call');
      await this.#wait('ask', scope, Infinity, () => !this.cache.isUnderWay(call) || scope.isStopped());
      if (scope.isStopped()) return { state: 'Skipped' } satisfies End;
    }
    this.cache.sent(call);
    const end = checked(await this.#call(task, args, scope));
    this.cache.ended(call, end.state === 'Succeeded' ? end : undefined);
    return end;
  }

  #hit(result: unknown): End {
    this.occurred.add('hit');
    return { state: 'Succeeded', result };
  }

  async #call(task: string, args: unknown[], scope: Scope, errors: readonly string[] = []) {
    const { attempt = 0 } = scope;
    const { ms, result } = behaviourOf(task, args, attempt);
    const atMs = this.#time.nowMs;
    const call = { path: scope.path, item: scope.items.at(-1), task, args, attempt, errors };
    await this.#wait('end', scope, ms, scope.isStopped);
    const askedMs = this.#time.nowMs;
    if (askedMs < atMs + ms) {
      const stopMs = Math.min(this.#stopTime(callText(call), atMs, askedMs), askedMs + stopsWithinMs, atMs + ms);
      await this.#wait('end', scope, stopMs - askedMs);
    }
    const endMs = this.#time.nowMs;
    const own: End =
      result === undefined ? { state: 'Failed', errors: ['RangeError'] } : { state: 'Succeeded', result };
    const end: End = endMs < atMs + ms ? { state: 'Cancelled' } : own;
    const outcome = end.state === 'Cancelled' ? 'Stopped' : end.state;
    this.facts.push(...factsOfCall({ ...call, atMs, endMs, outcome }));
    return end;
  }

  /** Other members may begin and fail at the same moment, before this failure counts. */
  async #failAtOnce(error: string, scope: Scope): Promise<End> {
    await this.#wait('fail', scope, 0);
    return this.#fail(error);
  }

  #fail(error: string): End {
    this.occurred.add(error);
    this.#failures.push({ state: 'Failed', errors: [error] });
    return this.#failures.at(-1)!;
  }

  #wait(kind: Step['kind'], { path, items, attempt }: Scope, ms: number, isOver?: () => boolean): Promise<void> {
    return this.#time.wait({ kind, path, items, attempt, atMs: this.#time.nowMs + ms }, isOver);
  }
}

function checkedBatch(end: End, items: readonly unknown[]): End {
  const fits = Array.isArray(end.result) && end.result.length === items.length;
  return end.state !== 'Succeeded' || fits ? end : { state: 'Failed', errors: ['BatchMismatch'] };
}

function inOrderOfItems(ends: readonly End[], places: readonly (readonly number[])[]): unknown[] {
  const list: unknown[] = [];
  for (const [n, end] of ends.entries())
    for (const [at, place] of places[n]!.entries()) list[place] = (inList(end) as unknown[] | null)?.[at] ?? null;
  return list;
}
