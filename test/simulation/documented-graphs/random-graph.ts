import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';
import { conditions, type Bound, type Element, type Graph, type MapFields, type TaskFields } from './graph.ts';

interface Spot {
  /** The levels that may still follow. */
  readonly depth: number;
  /** How many maps are around it. */
  readonly maps: number;
  readonly input: 'none' | 'list' | 'any';
  /** The names of the steps that have certainly ended. */
  readonly ended: readonly string[];
}

/** One graph, or two for the same cache: the second has its last step mended, and sometimes other versions. */
export function randomSubmissions(seed: number): Graph[] {
  const chance = new SeededRandom(seed, 'graph');
  const drawer = new Drawer(chance);
  const spot: Spot = { depth: chance.between(2, 4), maps: 0, input: 'none', ended: [] };
  const root = drawer[chance.pickWeighted({ composite: 70, doomed: 28.5, wideMap: 1.5 })](spot);
  const ending = { ...drawer.handlers(), ...(chance.happens(0.4) && { finally: [{ task: 'cleanUp' }] }) };
  if (!JSON.stringify(root).includes('"cache"') || chance.happens(0.6)) return [{ ...root, ...ending }];
  const first: Element = chance.happens(0.5) ? { ...root, onFailure: 'Continue' } : root;
  const changed = JSON.parse(JSON.stringify(first).replaceAll('"version":"1"', '"version":"2"')) as Element;
  const again = [chance.happens(0.3) ? changed : first, { task: 'work' }];
  return [
    { chain: [first, { task: 'broken' }], ...ending },
    { chain: again, ...ending, noCache: chance.happens(0.1) },
  ];
}

/** The names that a later step may refer to: all but those within a map. */
function namesIn({ name, chain = [], group = [], chord }: Element): string[] {
  const parts = [...chain, ...group, ...(chord === undefined ? [] : [...chord.header, chord.body])];
  return [...(name === undefined ? [] : [name]), ...parts.flatMap(namesIn)];
}

class Drawer {
  readonly #chance: SeededRandom;
  #count = 0;

  constructor(chance: SeededRandom) {
    this.#chance = chance;
  }

  composite(around: Spot): Element {
    const spot = { ...around, depth: around.depth - 1 };
    const kind = this.#chance.pickWeighted({ chain: 3, group: 3, chord: 1.5, map: spot.maps < 3 ? 5 : 0 });
    if (kind === 'chain') return { chain: this.#chain(spot) };
    if (kind === 'group') return { group: this.#members(spot), ...this.#bound() };
    if (kind === 'map') return this.#mapWithItems(spot);
    const header = this.#members(spot);
    const body = this.#element({ ...spot, input: 'list', ended: [...spot.ended, ...header.flatMap(namesIn)] });
    return { chord: { header, body, ...this.#bound() } };
  }

  /** A group that gives up at some moment, so that its other members are stopped in every kind of state. */
  doomed(spot: Spot): Element {
    const member = (): Element => ({ ...this.composite({ ...spot, depth: 2 }), linkError: [{ task: 'errback' }] });
    const fuse = { task: 'broken', args: [this.#chance.between(0, 999)], countdown: this.#delay(3) };
    return { group: [member(), member(), fuse], maxFailures: this.#chance.pick<Bound>([0, 0, '10%']) };
  }

  /** The engine evaluates the members of a wide map in blocks of 256. */
  wideMap(spot: Spot): Element {
    const chance = this.#chance;
    const each = this.#element({ ...spot, depth: 0, maps: 1, input: 'any' });
    const maxFailures = chance.pick<Bound>([90, '35%', '100%']);
    return { map: { range: chance.between(260, 300), each, maxFailures, maxParallel: chance.pick([7, 100, 258]) } };
  }

  handlers(): Element {
    return {
      ...this.#maybe(0.15, () => ({ link: [{ task: this.#chance.pick(['work', 'shaky']) }] })),
      ...this.#maybe(0.3, () => ({ linkError: [{ task: 'errback' }] })),
    };
  }

  #element(spot: Spot, core = this.#core(spot)): Element {
    return {
      ...core,
      ...this.handlers(),
      ...this.#maybe(0.3, () => ({ name: this.#name() })),
      ...this.#maybe(0.12, () => ({ onFailure: 'Continue' as const })),
      ...this.#maybe(0.12, () => ({ when: this.#condition(spot) })),
    };
  }

  #core(spot: Spot): Element {
    const isTask = spot.depth <= 0 || this.#chance.happens(0.35 + 0.1 * spot.maps);
    return isTask ? this.#task(spot) : this.composite(spot);
  }

  #condition({ ended, input }: Spot): string {
    const chance = this.#chance;
    if (ended.length === 0 || chance.happens(0.5))
      return input === 'none' ? chance.pick(['true', 'false']) : chance.pick(Object.keys(conditions));
    return `steps.${chance.pick(ended)}.state == "${chance.pick(['Succeeded', 'Succeeded', 'Failed'])}"`;
  }

  #task(spot: Spot): Element {
    const task = this.#chance.pickWeighted({ work: 8, shaky: 4, flaky: 3, broken: 0.5, list: 1, sloppy: 0.5 });
    const fields = this.#taskFields(task, spot);
    return { ...fields, ...this.#maybe(fields.cache === undefined ? 0.05 : 0.3, () => ({ immutable: true })) };
  }

  /** Tasks with `cache` have few arguments to choose from, so that equal calls are frequent. */
  #taskFields(task: string, { ended }: Spot): TaskFields {
    const chance = this.#chance;
    const isCached = chance.happens(0.35);
    const args: unknown[] = [isCached ? chance.between(0, 1) : (this.#count += 1)];
    if (ended.length > 0 && chance.happens(0.25)) args.push({ $result: chance.pick(ended) });
    const cache = {
      ttl: chance.happens(0.2) ? '150000ms' : '36000000ms',
      ...this.#maybe(0.3, () => ({ version: '1' })),
    };
    const retry = { maxRetries: chance.between(1, 2), backoff: this.#delay(), jitter: false as const };
    return {
      task,
      args,
      ...(isCached && { cache }),
      ...this.#maybe(task === 'flaky' ? 0.8 : 0.2, () => ({ retry })),
      ...this.#maybe(0.25, () => ({ countdown: this.#delay(2) })),
    };
  }

  #chain(spot: Spot): Element[] {
    const chain: Element[] = [];
    for (let left = this.#width(); left > 0; left -= 1) {
      const input = chain.length === 0 ? spot.input : 'any';
      chain.push(this.#element({ ...spot, input, ended: [...spot.ended, ...chain.flatMap(namesIn)] }));
    }
    return chain;
  }

  /** Parents are drawn before the members that wait for them. Then the members are shuffled. */
  #members(spot: Spot): Element[] {
    const chance = this.#chance;
    if (chance.happens(0.5)) return Array.from({ length: this.#width() }, () => this.#element(spot));
    const members: Element[] = [];
    for (let left = this.#width() + 1; left > 0; left -= 1) {
      const parents = members.filter(() => chance.happens(0.5));
      const input = ([spot.input, 'any'] as const)[parents.length] ?? 'list';
      const member = this.#element({ ...spot, input, ended: [...spot.ended, ...parents.flatMap(namesIn)] });
      const dependsOn = parents.map(({ name }) => name!);
      members.splice(chance.between(0, members.length), 0, {
        name: this.#name(),
        ...member,
        ...(parents.length > 0 && { dependsOn }),
      });
    }
    return members;
  }

  #mapWithItems(spot: Spot): Element {
    const chance = this.#chance;
    const input = { none: 0, any: 0.5, list: 12 }[spot.input];
    const source = chance.pickWeighted({ input, task: 3, range: 2, over: 2, lists: 2 });
    const length = chance.happens(0.05) ? 0 : chance.between(2, spot.maps === 0 ? 6 : 3);
    const numbers = (count: number): number[] => Array.from({ length: count }, () => chance.between(0, 7));
    const map = this.#map(spot, source === 'lists' ? 'list' : 'any');
    if (source === 'input') return { map };
    if (source === 'task') return { chain: [this.#taskFields('list', spot), { map, ...this.handlers() }] };
    if (source === 'range') return { map: { ...map, range: length } };
    if (source === 'over') return { map: { ...map, over: numbers(length) } };
    return { map: { ...map, over: numbers(length).map((n) => (n === 7 ? n : numbers(n % 5))) } };
  }

  #map(spot: Spot, input: Spot['input']): MapFields {
    const chance = this.#chance;
    const bounds = { ...this.#bound(), ...this.#maybe(0.45, () => ({ maxParallel: chance.between(1, 3) })) };
    const kind = chance.pickWeighted({
      task: 2,
      batch: 2,
      each: spot.depth > 0 ? 4 : 1,
      inner: [5, 1][spot.maps] ?? 0,
    });
    const within = { ...spot, maps: spot.maps + 1, input };
    if (kind === 'each') return { ...bounds, each: this.#element(within) };
    if (kind === 'inner')
      return { ...bounds, each: this.#element(within, this.#mapWithItems({ ...within, depth: spot.depth - 1 })) };
    if (kind === 'task') return { ...bounds, ...this.#taskFields(chance.pick(['work', 'shaky', 'flaky']), spot) };
    return { ...bounds, ...this.#taskFields(chance.pick(['embed', 'sloppy']), spot), batch: chance.between(1, 3) };
  }

  #bound(): { maxFailures?: Bound } {
    return this.#maybe(0.55, () => ({ maxFailures: this.#chance.pick<Bound>([0, 0, 1, 1, 2, '34%', '50%', '100%']) }));
  }

  #width(): number {
    return this.#chance.happens(0.03) ? 0 : this.#chance.between(2, 3);
  }

  /** The operator sends a task within 100 ms of its time, so all times are multiples of that. */
  #delay(times = 1): string {
    return `${100 * times * this.#chance.between(50, 900)}ms`;
  }

  #name(): string {
    return `s${(this.#count += 1)}`;
  }

  #maybe<T extends object>(probability: number, fields: () => T): Partial<T> {
    return this.#chance.happens(probability) ? fields() : {};
  }
}
