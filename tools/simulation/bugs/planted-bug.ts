import type { SeedOptions } from '../runner/run-seed.ts';

/**
 * A deliberate bug that the simulation must detect, as in mutation testing. It proves that the checkers work. Its
 * options wrap a port or patch a method of the product, and choose worlds in which the bug shows.
 */
export interface PlantedBug {
  readonly what: string;
  /** The number of seeds within which it must be found. */
  readonly within: number;
  readonly options: SeedOptions;
}
