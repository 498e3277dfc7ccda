// The schemas of `spec.ejection` and `status.ejections` of a WorkerPool: when a pod that keeps failing tasks is taken
// out of service, and which pods have been.
import { z } from 'zod';
import { ejectionReasons, ejectionStates } from '#core/tasks/attempts/ejection.ts';
import { count, timestamp } from '../scalar-schemas.ts';

export const maxEjectionsInStatus = 20;
export const maxEjectionTextLength = 256;

const text = () => z.string().max(maxEjectionTextLength);

const fatalErrorSchema = z
  .strictObject({
    type: text()
      .min(1)
      .exactOptional()
      .describe('The class of the error or one of its base classes, such as RuntimeError. A module is ignored.'),
    message: text().min(1).exactOptional().describe('Text that the message contains, such as "CUDA error".'),
  })
  .meta({
    'x-kubernetes-validations': [
      { rule: 'has(self.type) || has(self.message)', message: 'give the type of the error, its message, or both' },
    ],
  });

export const ejectionSchema = z
  .strictObject({
    enabled: z
      .boolean()
      .exactOptional()
      .describe('If false, no pod is ejected or restarted, not even for fatalErrors. The default is true.'),
    fatalErrors: z
      .array(fatalErrorSchema)
      .max(32)
      .meta({ 'x-kubernetes-list-type': 'atomic' })
      .exactOptional()
      .describe(
        'Errors after which a worker cannot continue. It finishes its running tasks and restarts, with a backoff. ' +
          'This also works in a pool of one pod.',
      ),
  })
  .exactOptional()
  .describe(
    'A pod that keeps failing a task which other pods of the pool complete leaves it to them for a growing period.',
  );

const podEjectionSchema = z.strictObject({
  pod: text().describe('The name of the pod.'),
  node: text().describe('The name of its node.'),
  state: z
    .enum(ejectionStates)
    .describe(
      'Ejected: the pod does not run the task that failed, and others only while its siblings are busy. Restarting: ' +
        'its worker restarts after its running tasks. Probation: it takes tasks, and one more failure may eject it. ' +
        'Readmitted: it is back in service. Deleted: it was deleted before that.',
    ),
  reason: z.enum(ejectionReasons).describe('Whether the pod failed where others succeeded, or had one of fatalErrors.'),
  task: text().describe('The task that failed.'),
  errorType: text().describe('The class of the error.'),
  error: text()
    .exactOptional()
    .describe('The error with its message. Absent if the Helm chart sets showResults: false.'),
  at: timestamp().describe('When the pod was last ejected.'),
  until: timestamp()
    .exactOptional()
    .describe('In the state Ejected: the latest time at which the pod tries the task again.'),
  count: count().describe('How often the pod has been ejected.'),
  restarts: count().describe('How often its worker has restarted because of that.'),
});

export const ejectionsSchema = z
  .array(podEjectionSchema)
  .max(maxEjectionsInStatus)
  .meta({ 'x-kubernetes-list-type': 'atomic' })
  .exactOptional()
  .describe('The pods that were ejected in the last day. Those that are still out come first.');

export type FatalError = z.output<typeof fatalErrorSchema>;
export type PodEjection = z.output<typeof podEjectionSchema>;
