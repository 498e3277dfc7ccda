import type { SwarmConfig } from './swarm-config.ts';

/**
 * Changes the configuration of a simulated world, so that its random canvases are larger and have `dependsOn` and
 * nested maps.
 */
export function withGraphs(drawn: SwarmConfig): SwarmConfig {
  const { size } = drawn;
  const larger = { depth: Math.max(size.depth, 4), width: size.width + 1, tasks: size.tasks + 3, maps: size.maps * 3 };
  return { ...drawn, size: { ...size, ...larger, graphs: true } };
}
