import type { CanvasRunOptions } from '#operator/sent-canvases/canvas-runs/canvas-run-options.ts';
import { CanvasRunRegistry } from '#operator/sent-canvases/canvas-runs/canvas-run-registry.ts';

/**
 * A `CanvasRunRegistry` without connections, and so without runs, for unit tests of code that requires one. `workflows`
 * is the reflector of Workflows that it subscribes to.
 */
export function emptyCanvasRunRegistry(workflows: object = { subscribe: () => undefined }): CanvasRunRegistry {
  const inert = { subscribe: () => undefined };
  const options = {
    connections: inert,
    reflectors: { workflows, taskQueues: inert, workerPools: inert },
    engines: { onOpen: () => undefined },
    config: {},
  };
  return new CanvasRunRegistry(options as unknown as CanvasRunOptions);
}
