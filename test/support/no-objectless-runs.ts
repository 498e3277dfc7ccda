import type { CanvasRunOptions } from '#operator/sent-canvases/canvas-runs/canvas-run-options.ts';
import { CanvasRunRegistry } from '#operator/sent-canvases/canvas-runs/canvas-run-registry.ts';

/** The runs without an object of an operator that has no connection. `workflows` is its copy of the Workflows. */
export function noObjectlessRuns(workflows: object = { subscribe: () => undefined }): CanvasRunRegistry {
  const silent = { subscribe: () => undefined };
  const options = {
    connections: silent,
    reflectors: { workflows, taskQueues: silent, workerPools: silent },
    engines: { onOpen: () => undefined },
    config: {},
  };
  return new CanvasRunRegistry(options as unknown as CanvasRunOptions);
}
