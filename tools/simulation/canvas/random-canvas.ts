// Generates a random canvas for a simulated Workflow: nested chains, groups, chords and maps, with handlers,
// conditions, timers and scripted failures.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { retryQueue } from '../queue-names.ts';
import type { Argument, Canvas, Element, MapElement, Retry, Task, When } from './canvas.ts';
import { randomGraph } from './random-graph.ts';

/**
 * JSON values that parsing and serializing again would change. None contains a space, so each has the same text in a
 * spec and in a message.
 */
const values = ['1.0', '-0', '1e400', '12345678901234567890', '"ü\\u0000😀"', '{"b":[1.50],"a":null}', 'true', '[]'];

/**
 * A marker in arguments and results. It must never appear in a log, Event or status, unless showing results is enabled.
 */
export const canary = 'c4n4ry';

export interface CanvasSize {
  readonly depth: number;
  readonly width: number;
  /** The approximate maximum number of tasks, without handlers and `finally`. */
  readonly tasks: number;
  /** The probability that an attempt fails. */
  readonly failing: number;
  readonly handlers: number;
  /**
   * This and the next three: the probability that an element has a name, a condition, `onFailure: Continue`, and a
   * countdown or retry.
   */
  readonly named: number;
  readonly conditions: number;
  readonly continues: number;
  readonly timers: number;
  /** The probability that a retry has `escalateTo`. */
  readonly escalated: number;
  /** The probability of each of `expires`, `waitLimit`, `timeLimit` and Celery's own retry. */
  readonly bounds: number;
  readonly maps: number;
  /** The number of items of an extra map that exceeds the backpressure limit. 0 for none. */
  readonly wide: number;
  /** Whether members of groups may have `dependsOn`, and maps may be nested. Default false. */
  readonly graphs?: boolean;
  /** The priority of every task. If absent, none is set. */
  readonly priority?: number;
}

/** Generates a canvas within the given size. */
export function randomCanvas(chance: SeededRandom, size: CanvasSize): Canvas {
  const generator = new CanvasGenerator(chance, size);
  const root = generator.root();
  const last = Array.from({ length: chance.happens(size.handlers) ? chance.between(1, 2) : 0 }, () =>
    generator.task([]),
  );
  // With one item at a time, a wide map whose tasks fail at first would take longer than a world lasts.
  const more = Math.floor(size.wide / 8);
  const maxParallel = chance.happens(0.15) ? { maxParallel: chance.between(1, 2) + more } : {};
  return { root, finally: last, ...maxParallel, ...priorityOf(size) };
}

/** The scope of an element: the names to which it may refer, and whether it may contain a map. */
interface Scope {
  readonly depth: number;
  readonly names: readonly string[];
  readonly inMap: boolean;
  /** Whether it receives a result from which a map may take its items. */
  readonly hasInput: boolean;
}

class CanvasGenerator {
  readonly #chance: SeededRandom;
  readonly #size: CanvasSize;
  #tasks = 0;
  #names = 0;
  #remainingTasks: number;

  constructor(chance: SeededRandom, size: CanvasSize) {
    this.#chance = chance;
    this.#size = size;
    this.#remainingTasks = size.tasks;
  }

  root(): Element {
    const scope = { depth: this.#size.depth, names: [], inMap: false, hasInput: false };
    const { wide } = this.#size;
    return { ...(wide > 0 ? this.#withWideMap(this.#inner(scope)) : this.#inner(scope)), ...this.#handlers([]) };
  }

  #withWideMap(element: Element): Element {
    const bare = { link: [], linkError: [] };
    const each = { ...this.task([]), immutable: false, ...this.#failingAtFirst() };
    return {
      kind: 'group',
      members: [element, { kind: 'map', each, over: this.#size.wide, isBare: true, ...bare }],
      ...bare,
    };
  }

  task(names: readonly string[]): Task {
    const chance = this.#chance;
    const { failing } = this.#size;
    return {
      kind: 'task',
      task: `t${(this.#tasks += 1)}`,
      args: Array.from({ length: chance.between(0, 2) }, () => this.#argument(names)),
      kwargs: this.#kwargs(names),
      immutable: chance.happens(0.3),
      ...priorityOf(this.#size),
      outcomes: Array.from({ length: chance.between(1, 3) }, () => (chance.happens(failing) ? 'fails' : 'succeeds')),
      result: chance.pick(values),
      ...this.#times(),
      ...this.#limits(),
      link: [],
      linkError: [],
    };
  }

  #kwargs(names: readonly string[]): Argument {
    const chance = this.#chance;
    if (names.length > 0 && chance.happens(0.1))
      return { name: chance.pick(names), before: '{"k":{"deep":[', after: ']}}' };
    return chance.happens(0.2) ? `{"k":${this.#value()}}` : '{}';
  }

  #times(): Pick<Task, 'countdownMs' | 'etaMs' | 'retry'> {
    const chance = this.#chance;
    const { timers } = this.#size;
    const begin = chance.happens(timers) ? chance.pickWeighted({ countdown: 2, eta: 1 }) : undefined;
    return {
      ...(begin === 'countdown' ? { countdownMs: chance.pick([10, 250, 3_000]) } : {}),
      ...(begin === 'eta' ? { etaMs: chance.pick([5, 700, 6_000]) + chance.between(0, 999) } : {}),
      ...(chance.happens(timers)
        ? {
            retry: {
              maxRetries: chance.between(0, 2),
              backoffMs: chance.pick([10, 400]),
              jitter: chance.happens(0.7),
              ...this.#escalation(),
            },
          }
        : {}),
    };
  }

  #escalation(): Pick<Retry, 'escalateTo'> {
    const { escalated } = this.#size;
    return escalated > 0 && this.#chance.happens(escalated) ? { escalateTo: retryQueue } : {};
  }

  /** If retries have their own queue, all items of the wide map fail once, and so go there at about the same time. */
  #failingAtFirst(): Partial<Task> {
    if (this.#size.escalated === 0) return {};
    const retry = { maxRetries: 1, backoffMs: this.#chance.pick([10, 400]), jitter: true, escalateTo: retryQueue };
    return { outcomes: ['fails', this.#chance.happens(0.9) ? 'succeeds' : 'fails'], retry };
  }

  #limits(): Pick<Task, 'expires' | 'waitLimitMs' | 'timeLimitMs' | 'ownRetries'> {
    const chance = this.#chance;
    const { bounds } = this.#size;
    const ms = (): number => chance.pick([20, 500, 5_000]) + chance.between(0, 99);
    return {
      ...(chance.happens(bounds) ? { expires: chance.happens(0.7) ? { afterMs: ms() } : { atMs: ms() } } : {}),
      ...(chance.happens(bounds) ? { waitLimitMs: ms() } : {}),
      ...(chance.happens(bounds) ? { timeLimitMs: ms() } : {}),
      ...(chance.happens(bounds) ? { ownRetries: chance.between(1, 2) } : {}),
    };
  }

  /** Any element but the root. */
  #element(scope: Scope): Element {
    const chance = this.#chance;
    const { named, conditions, continues } = this.#size;
    const when = chance.happens(conditions) ? this.#when(scope.names) : undefined;
    return {
      ...this.#inner(scope),
      ...(chance.happens(named) ? { name: `n${(this.#names += 1)}` } : {}),
      ...(when === undefined ? {} : { when }),
      ...(chance.happens(continues) ? { continues: true } : {}),
      ...this.#handlers(scope.names),
    };
  }

  #inner(scope: Scope): Element {
    const chance = this.#chance;
    const bare = { link: [], linkError: [] };
    const deeper = { ...scope, depth: scope.depth - 1 };
    const maps = scope.inMap && this.#size.graphs !== true ? 0 : this.#size.maps;
    const isLeaf = scope.depth <= 1 || this.#remainingTasks <= 1;
    const kind = isLeaf ? 'task' : chance.pickWeighted({ task: 3, chain: 3, group: 3, chord: 2, map: maps });
    switch (kind) {
      case 'task':
        this.#remainingTasks -= 1;
        return this.task(scope.names);
      case 'chain':
        return { kind, members: this.#chain(deeper), ...bare };
      case 'group':
        return { kind, members: this.#members(deeper, 0), ...bare };
      case 'chord': {
        const header = this.#members(deeper, 0);
        const names = [...scope.names, ...namesOf(header)];
        return { kind, header, body: this.#element({ ...deeper, names, hasInput: true }), ...bare };
      }
      case 'map':
        return this.#map(deeper);
    }
  }

  #map(scope: Scope): MapElement {
    const chance = this.#chance;
    const source = chance.pickWeighted({ list: 2, range: 2, input: scope.hasInput ? 3 : 0 });
    const isBare = chance.happens(0.4);
    const chunk = isBare && chance.happens(0.4) ? chance.between(1, 3) : undefined;
    const unpack = source !== 'range' && chance.happens(0.25);
    const bare = { immutable: false, ...(chunk === undefined ? {} : { args: [], kwargs: '{}' }) };
    const each = isBare
      ? { ...this.task(scope.names), ...bare }
      : this.#element({ ...scope, inMap: true, hasInput: true });
    this.#remainingTasks -= 1;
    return {
      kind: 'map',
      each,
      over: this.#over(source, unpack),
      isBare,
      unpack,
      link: [],
      linkError: [],
      ...(chunk === undefined ? {} : { chunk }),
    };
  }

  #over(source: 'list' | 'range' | 'input', unpack: boolean): MapElement['over'] {
    const chance = this.#chance;
    if (source === 'input') return 'input';
    if (source === 'range') return chance.between(0, 3);
    const some = (): string[] => Array.from({ length: chance.between(0, 3) }, () => this.#value());
    return unpack ? some().map(() => `[${some().join(',')}]`) : some();
  }

  #chain(scope: Scope): readonly Element[] {
    const members: Element[] = [];
    for (let i = this.#count(1); i > 0; i -= 1) {
      const hasInput = scope.hasInput || members.length > 0;
      members.push(this.#element({ ...scope, names: [...scope.names, ...namesOf(members)], hasInput }));
    }
    return members;
  }

  #members(scope: Scope, min: number): readonly Element[] {
    if (this.#size.graphs !== true || this.#chance.happens(0.3))
      return Array.from({ length: this.#count(min) }, () => this.#element(scope));
    return randomGraph(this.#chance, this.#count(2), (ended) => ({
      name: `n${(this.#names += 1)}`,
      ...this.#element({ ...scope, names: [...scope.names, ...ended], hasInput: scope.hasInput || ended.length > 0 }),
    }));
  }

  #count(min: number): number {
    return this.#chance.between(min, Math.max(min, Math.min(this.#size.width, this.#remainingTasks)));
  }

  #argument(names: readonly string[]): Argument {
    const chance = this.#chance;
    if (names.length === 0 || !chance.happens(0.3)) return this.#value();
    const name = chance.pick(names);
    return chance.happens(0.7) ? { name } : { name, before: '[1.0,', after: ']' };
  }

  #value(): string {
    return this.#chance.happens(0.5) ? this.#chance.pick(values) : `"${canary}-arg"`;
  }

  #when(names: readonly string[]): When {
    const chance = this.#chance;
    if (names.length === 0 || chance.happens(0.4)) {
      const holds = chance.happens(0.5);
      return { text: String(holds), holds: () => holds };
    }
    const name = chance.pick(names);
    const state = chance.pick(['Succeeded', 'Failed', 'PassedOver']);
    const isSame = chance.happens(0.5);
    const text = `steps.${name}.state ${isSame ? '==' : '!='} "${state}"`;
    return { text, holds: (stateOf) => (stateOf(name) === state) === isSame };
  }

  #handlers(names: readonly string[]): { readonly link: readonly Task[]; readonly linkError: readonly Task[] } {
    const some = (): readonly Task[] =>
      this.#chance.happens(this.#size.handlers)
        ? Array.from({ length: this.#chance.between(1, 2) }, () => this.task(names))
        : [];
    return { link: some(), linkError: some() };
  }
}

function priorityOf({ priority }: CanvasSize): { readonly priority?: number } {
  return priority === undefined ? {} : { priority };
}

/** The names of these elements, without those of their children, which may never have begun. */
function namesOf(elements: readonly Element[]): readonly string[] {
  return elements.flatMap(({ name }) => name ?? []);
}
