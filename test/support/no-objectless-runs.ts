import type { CanvasRunOptions } from '#operator/objectless/objectless-options.ts';
import { CanvasRunRegistry } from '#operator/objectless/objectless-runs.ts';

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
