/**
 * A deterministic stream of random numbers, defined by a seed and a name. Each purpose has its own stream, so an extra
 * draw from one does not change the others.
 */
export class SeededRandom {
  readonly #seed: number;
  #state: number;

  constructor(seed: number, name: string) {
    this.#seed = seed;
    this.#state = hashOf(name, seed);
  }

  /** Returns an independent stream, which does not depend on what was drawn from this one. */
  split(name: string): SeededRandom {
    return new SeededRandom(hashOf(name, this.#seed), name);
  }

  /** Returns a number in [0, 1). The algorithm is Mulberry32, which is fast and good enough for simulations. */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let t = this.#state;
    t = Math.imul(t ^ (t >>> 15), t | 1);
    t ^= t + Math.imul(t ^ (t >>> 7), t | 61);
    return ((t ^ (t >>> 14)) >>> 0) / 4_294_967_296;
  }

  happens(probability: number): boolean {
    return this.next() < probability;
  }

  /** Returns an integer from `min` to `max`, inclusive. */
  between(min: number, max: number): number {
    return min + Math.floor(this.next() * (max - min + 1));
  }

  pick<T>(list: readonly T[]): T {
    const picked = list[Math.floor(this.next() * list.length)];
    if (picked === undefined) throw new RangeError('there is nothing to pick from');
    return picked;
  }

  /** Returns one of the keys, with a probability that is proportional to its weight. */
  pickWeighted<K extends string>(weights: Readonly<Record<K, number>>): K {
    const entries = Object.entries<number>(weights) as [K, number][];
    let remaining = this.next() * entries.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [key, weight] of entries) if ((remaining -= weight) < 0) return key;
    return entries.at(-1)![0];
  }
}

/** FNV-1a over UTF-16 units, mixed at the end. */
export function hashOf(text: string, seed: number): number {
  let hash = (seed ^ 0x811c9dc5) | 0;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  hash ^= hash >>> 16;
  hash = Math.imul(hash, 0x85ebca6b);
  hash ^= hash >>> 13;
  hash = Math.imul(hash, 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
