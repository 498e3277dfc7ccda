// Generates the worlds that test the task cache. Their Workflows share one random canvas in which most tasks have
// `cache`, so that equal calls occur.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import type { Canvas, Element, MapElement } from './canvas.ts';
import { withLimitedCanvases } from './random-limits.ts';

/** Changes the configuration of a world, so that at least three Workflows share one canvas with cached tasks. */
export function withCachedCanvases(drawn: SwarmConfig): SwarmConfig {
  const workflows = Math.max(drawn.workflows, 3);
  // Worlds that had drawn a single Workflow also get `maxFailures` and `batch`.
  const world = drawn.workflows === 1 ? withLimitedCanvases(drawn) : drawn;
  return {
    ...world,
    isCached: true,
    workflows,
    crowd: undefined,
    size: { ...world.size, wide: Math.min(world.size.wide, 20) },
  };
}

/** Gives `cache` to most tasks of a canvas. Some entries expire while the world lasts. */
export function withCache(chance: SeededRandom, canvas: Canvas): Canvas {
  return { ...canvas, root: cached(chance, canvas.root) };
}

function cached(chance: SeededRandom, element: Element): Element {
  const inner = (each: Element): Element => cached(chance, each);
  switch (element.kind) {
    case 'task':
      return chance.happens(0.8) ? { ...element, cacheMs: chance.pick([1_000, 3_600_000, 3_600_000]) } : element;
    case 'chord':
      return { ...element, header: element.header.map(inner), body: inner(element.body) };
    case 'map':
      return { ...element, each: inner(element.each) };
    default:
      return 'members' in element ? { ...element, members: element.members.map(inner) } : element;
  }
}

/**
 * The canvas of the `nth` Workflow. Maps with `chunk` or `batch` over a literal list get extra items in front and in
 * between, so that their chunks differ from those of the other Workflows.
 */
export function withShiftedLists(canvas: Canvas, nth: number): Canvas {
  return { ...canvas, root: shifted(canvas.root, nth) };
}

function shifted(element: Element, nth: number): Element {
  const inner = (each: Element): Element => shifted(each, nth);
  switch (element.kind) {
    case 'task':
      return element;
    case 'chord':
      return { ...element, header: element.header.map(inner), body: inner(element.body) };
    case 'map':
      return { ...element, ...shiftedItems(element, nth), each: inner(element.each) };
    default:
      return 'members' in element ? { ...element, members: element.members.map(inner) } : element;
  }
}

function shiftedItems({ over, chunk, batch }: MapElement, nth: number): Partial<MapElement> {
  if (over === 'input' || nth === 0 || (chunk ?? batch) === undefined) return {};
  const items = typeof over === 'number' ? Array.from({ length: over }, (_, at) => String(at)) : over;
  return { over: items.flatMap((item, at) => (at % 3 === 0 ? [`[${nth},${at}]`, item] : [item])) };
}
