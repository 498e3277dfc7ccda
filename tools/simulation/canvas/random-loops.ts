// Adds loops, waits and `finally` tasks to the elements of a generated canvas.
import { defined } from '#core/base/defined.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import type { Canvas, Element, Loop, Task, Wait, When } from './canvas.ts';

const noHandlers = { link: [], linkError: [] };

/** Loops multiply the tasks of a canvas, so no more than this many are nested. */
const maxNestedLoops = 2;

/** Changes the configuration of a world, so that its canvases get these elements. */
export function withComposedCanvases(drawn: SwarmConfig): SwarmConfig {
  const { size } = drawn;
  const more = { depth: Math.max(size.depth, 3), tasks: Math.min(Math.max(size.tasks, 4), 7), failing: 0.25, wide: 0 };
  // A pool's checkers expect work that they can predict from the canvas.
  const plain = { pool: undefined, crowd: undefined, escalation: undefined, reports: false };
  return {
    ...drawn,
    ...plain,
    isComposed: true,
    isBounded: size.width > 2,
    size: { ...size, ...more, escalated: 0, graphs: true },
  };
}

export function withRandomLoops(chance: SeededRandom, canvas: Canvas): Canvas {
  // Many roots are a single task, which can have neither a wait after it nor the `retry` of an element.
  const root: Element = { kind: 'chain', members: [canvas.root], ...noHandlers };
  return { ...canvas, root: new Composer(chance).element(root, 0, true) };
}

class Composer {
  readonly #chance: SeededRandom;
  #names = 0;

  constructor(chance: SeededRandom) {
    this.#chance = chance;
  }

  /** `loops` is the number of loops around the element. */
  element(element: Element, loops: number, isRoot = false): Element {
    const kind = this.#chance.pickWeighted({
      none: loops < maxNestedLoops ? 4 : 1e9,
      repeat: 2,
      retry: element.kind === 'task' ? 0 : 3,
    });
    const inner = this.#members(element, kind === 'none' ? loops : loops + 1);
    if (kind === 'none') return isRoot ? inner : this.#withFinally(inner);
    const { name, when, dependsOn, continues, link, linkError, ...bare } = inner;
    const body = { ...bare, ...noHandlers };
    const loop: Loop = {
      ...defined({ name, when, dependsOn, continues }),
      link,
      linkError,
      kind,
      body: isRoot && kind === 'retry' ? body : this.#withFinally(body),
      test: { kind: 'test', ...noHandlers },
      passes: this.#chance.between(1, 4),
      pauseMs: this.#chance.pick([0, 0, 30, 2_000]),
    };
    return kind === 'retry' ? loop : this.#withUntil(loop);
  }

  #members(element: Element, loops: number): Element {
    const inner = (each: Element): Element => this.element(each, loops);
    switch (element.kind) {
      case 'task':
        return loops === 0 ? element : { ...element, failsEvery: this.#chance.between(1, 4) };
      case 'chain':
        return { ...element, members: element.members.flatMap((each) => [inner(each), ...this.#someWait()]) };
      case 'group':
        return { ...element, members: element.members.map(inner) };
      case 'chord':
        return { ...element, header: element.header.map(inner), body: inner(element.body) };
      case 'map':
        return element.isBare === true ? element : { ...element, each: inner(element.each) };
      default:
        return element;
    }
  }

  /** The loop runs a fixed number of times, never meets its condition, or polls until its body succeeds. */
  #withUntil(loop: Loop): Loop {
    const kind = this.#chance.pickWeighted({ none: 3, never: 1, polls: 2 });
    if (kind === 'none') return loop;
    if (kind === 'never') return { ...loop, until: { text: 'false', holds: () => false } };
    const name = this.#name('body');
    const until: When = {
      text: `steps.${name}.state == "Succeeded"`,
      holds: (stateOf) => stateOf(name) === 'Succeeded',
    };
    return { ...loop, until, body: { ...loop.body, name, continues: true } };
  }

  #withFinally(element: Element): Element {
    if (!this.#chance.happens(0.15)) return element;
    const outcomes = [this.#chance.pickWeighted({ succeeds: 4, fails: 1 })];
    const call = { args: [], kwargs: '{}', immutable: false, result: '1', ...noHandlers };
    const task: Task = { kind: 'task', task: this.#name('clean'), outcomes, ...call };
    return { ...element, finally: [task] };
  }

  #someWait(): readonly Wait[] {
    const chance = this.#chance;
    if (!chance.happens(0.4)) return [];
    const value = chance.happens(0.85) ? chance.pick(['[1.0,2]', 'true', 'null']) : undefined;
    const limit = chance.happens(0.5) ? { waitLimitMs: chance.pick([300, 3_000, 20_000]) } : {};
    return [
      { kind: 'wait', signal: this.#name('signal'), value, ...limit, continues: chance.happens(0.2), ...noHandlers },
    ];
  }

  #name(prefix: string): string {
    return `${prefix}${(this.#names += 1)}`;
  }
}
