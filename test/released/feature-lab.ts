import { startObjectStore, type ObjectStore } from '../support/servers/object-store.ts';
import { startPostgres } from '../support/servers/postgres.ts';
import type { WorkflowLab } from '../support/workflow-lab.ts';
import { openConnectionLab, type ConnectionLab } from './connection-lab.ts';
import type { VirtualHost } from './rabbit-text.ts';

/** The connections that have a Celery pool of their name. */
export const celeryConnections = ['redis', 'rabbit'] as const;
export type CeleryConnection = (typeof celeryConnections)[number];

/** The task ids of the canvases that a client sends: one that the operator took, and one that waits in its queue. */
export const canvasIds = {
  redis: { taken: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01', waiting: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a02' },
  rabbit: { taken: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03', waiting: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a04' },
} as const;

/** The servers and connections for the folder `features` of a recording. */
export interface FeatureLab extends ConnectionLab {
  readonly postgresUrl: string;
  readonly objects: ObjectStore;
}

/** Takes over `lab`, and ends its worker. */
export async function openFeatureLab(lab: WorkflowLab, rabbit: VirtualHost): Promise<FeatureLab> {
  const [postgres, objects] = await Promise.all([startPostgres(), startObjectStore(), lab.worker.stop('SIGKILL')]);
  const connected = await openConnectionLab(lab, rabbit, objects.keys);
  return {
    ...connected,
    postgresUrl: postgres.url,
    objects,
    stop: async () => {
      await connected.stop();
      await Promise.all([postgres.stop(), objects.stop()]);
    },
  };
}
