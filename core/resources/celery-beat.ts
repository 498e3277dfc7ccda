import { z } from 'zod';
import { podSettings } from './pod-settings.ts';

/** The schema of `spec.celery.beat` of a WorkerPool, which runs Celery's periodic task scheduler in an extra pod. */
export const celeryBeatSchema = z.strictObject({
  scheduler: z
    .string()
    .min(1)
    .max(255)
    .regex(/^[A-Za-z_][\w.:-]*$/, 'is no scheduler; write it as after celery beat -S: django, or proj.beat:Scheduler')
    .exactOptional()
    .describe(
      'The scheduler, as celery beat -S names it. django is that of django-celery-beat. The default is beat_scheduler of the app.',
    ),
  resources: podSettings.resources
    .unwrap()
    .exactOptional()
    .describe(
      'CPU and memory of the pod. By default it requests 10m and 64Mi, and has the limits of the workers for both.',
    ),
  nodeSelector: podSettings.nodeSelector
    .unwrap()
    .exactOptional()
    .describe(
      'Labels that the node of the pod must carry. The default is that of the workers, unless they have devices.',
    ),
  tolerations: podSettings.tolerations
    .unwrap()
    .exactOptional()
    .describe('The node taints that the pod tolerates. The default is that of the workers, unless they have devices.'),
});
