// Adds random limits to generated canvases: `maxFailures` on groups, chords and maps, and `maxParallel` and `batch` on
// maps.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import type { Canvas, Element, MapElement } from './canvas.ts';

/** Changes the configuration of a world, so that its canvases get these limits. */
export function withLimitedCanvases(drawn: SwarmConfig): SwarmConfig {
  const { size } = drawn;
  const more = { depth: Math.max(size.depth, 3), width: Math.max(size.width, 3), tasks: Math.max(size.tasks, 6) };
  return { ...drawn, isBounded: true, size: { ...size, ...more, maps: 4, failing: 0.4, graphs: true } };
}

/** Adds limits to some elements of a canvas. */
export function withRandomLimits(chance: SeededRandom, canvas: Canvas): Canvas {
  return { ...canvas, root: addLimits(chance, canvas.root) };
}

function addLimits(chance: SeededRandom, element: Element): Element {
  const inner = (each: Element): Element => addLimits(chance, each);
  switch (element.kind) {
    case 'task':
      return { ...element, failsEvery: chance.between(1, 3) };
    case 'chain':
      return { ...element, members: element.members.map(inner) };
    case 'group':
      return { ...element, members: element.members.map(inner), ...maxFailures(chance) };
    case 'chord':
      return { ...element, header: element.header.map(inner), body: inner(element.body), ...maxFailures(chance) };
    case 'map':
      return addMapLimits(chance, { ...element, each: inner(element.each), ...maxFailures(chance) });
    default:
      return element;
  }
}

function maxFailures(chance: SeededRandom): Pick<Element, 'maxFailures'> {
  if (chance.happens(0.3)) return {};
  return { maxFailures: chance.pick([0, 0, 1, 2, { percent: 34 }, { percent: 50 }, { percent: 100 }]) };
}

function addMapLimits(chance: SeededRandom, map: MapElement): MapElement {
  const over = typeof map.over === 'number' ? map.over + chance.between(0, 4) : map.over;
  // With one item at a time, a wide map would take longer than a world lasts.
  const more = typeof over === 'number' ? Math.floor(over / 8) : 0;
  const limited = { ...map, over, ...(chance.happens(0.5) ? { maxParallel: chance.between(1, 3) + more } : {}) };
  return chance.happens(0.7) ? withBatch(chance, limited) : limited;
}

function withBatch(chance: SeededRandom, map: MapElement): MapElement {
  const { each, isBare, chunk, unpack } = map;
  if (each.kind !== 'task' || isBare !== true || chunk !== undefined || unpack === true) return map;
  const batched = chance.pickWeighted({ Whole: 6, TooLong: 1, NoList: 1 });
  return { ...map, batch: chance.between(1, 3), each: { ...each, batched } };
}
