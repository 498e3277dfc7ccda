import { Redis } from 'ioredis';
import type { BeatLab } from '../support/beat-pod.ts';
import { celeryPython } from '../support/celery/celery.ts';
import { operatorName, operatorNamespace } from '../support/kubernetes/chart.ts';
import type { WorkerProcess } from '../support/worker-process.ts';
import { podOf } from './celery-container.ts';
import { booksOf, type ConnectionLab } from './connection-lab.ts';

/** What the recorder of the folder `format-3` and its test have in common. */

/** The interval of the schedule. The recording is moved by a multiple of it, so that its times stay times of the rule. */
export const scheduleSeconds = 10;

/** The ids under which the client sent runs without an object. Each run is named `canvas-<id>`. */
export const runIds = {
  live: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b01',
  asked: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b02',
  mended: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03',
  ended: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b04',
} as const;

export const leasePath = `/apis/coordination.k8s.io/v1/namespaces/${operatorNamespace}/leases/${operatorName}`;
export const queuesPath = `/api/v1/namespaces/${operatorNamespace}/configmaps/${operatorName}-queues`;

export const charts = ['queuetrends/gpu', 'pooltrends/gpu'];

/** What the data API is asked for. */
export const shownPaths = [
  ...['canvasruns', 'taskattempts', 'taskfailures', 'tasksummaries', 'taskworkers', 'queuedtasks', 'deadletters'],
  ...['cacheentries', 'poolcosts', 'pastworkflows', ...charts],
];

/** Starts the worker of the pod of the pool `gpu`, whose attempts and costs the operator counts. */
export async function serveAsPod(lab: ConnectionLab, queues: string): Promise<WorkerProcess> {
  const { uid, name } = (await podOf(lab.cluster.api, 'gpu')).metadata;
  return lab.serve('arpeggio', queues, uid, { podName: name });
}

/** The beats of the pool `timed`, which send to RabbitMQ. `Beats` says of which release they are. */
export async function openBeats(
  lab: ConnectionLab,
  Beats: typeof BeatLab,
): Promise<[BeatLab, stop: () => Promise<void>]> {
  const connection = lab.connections.rabbit;
  const redis = new Redis(connection.results);
  const env = { QUEUE: 'beats', ENTRIES: 'often daily' };
  const python = await celeryPython({});
  const beats = new Beats({ python, app: 'periodic', connection, redis, prefix: booksOf(lab), env });
  return [beats, () => beats.stop().finally(() => redis.disconnect())];
}
