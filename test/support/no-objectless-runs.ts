import type { ObjectlessOptions } from '#operator/objectless/objectless-options.ts';
import { ObjectlessRuns } from '#operator/objectless/objectless-runs.ts';

/** The runs without an object of an operator that has no connection. `workflows` is its copy of the Workflows. */
export function noObjectlessRuns(workflows: object = { subscribe: () => undefined }): ObjectlessRuns {
  const silent = { subscribe: () => undefined };
  const options = {
    connections: silent,
    reflectors: { workflows, taskQueues: silent, workerPools: silent },
    engines: { onOpen: () => undefined },
    config: {},
  };
  return new ObjectlessRuns(options as unknown as ObjectlessOptions);
}
