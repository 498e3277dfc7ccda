// The schema of `status.startup` of a WorkerPool: what a starting pod waits for, which pod is loading the user's code,
// and what failed while loading.
import { z } from 'zod';
import { timestamp } from '../scalar-schemas.ts';
import { startPhaseSchema } from './start-phases.ts';

export const maxStartupErrorLength = 600;

const pod = () => z.string().max(253).describe('The name of the pod.');

export const startupStatusSchema = z.strictObject({
  waiting: startPhaseSchema
    .extend({ pod: pod(), since: timestamp().describe('When the operator first saw it in this phase.') })
    .exactOptional()
    .describe('The phase of the oldest pod that is starting, from its fifth second until its worker loads.'),
  loading: z
    .strictObject({
      pod: pod(),
      since: timestamp().describe('When it began to load.'),
      isConnected: z.boolean().describe('Whether its worker reports. If not, it may also be waiting for the broker.'),
    })
    .exactOptional()
    .describe('The pod that has been loading for the longest time, at its start or after a process ended.'),
  error: z
    .strictObject({
      pod: pod(),
      message: z
        .string()
        .max(maxStartupErrorLength * 4)
        .describe("What failed. If the Helm chart sets showResults: false, the exception's text is left out."),
    })
    .exactOptional()
    .describe(
      'An exception in a startup hook, a process that died while loading, or repeated uncaught errors, in a pod that ' +
        'kept running. It stays while the pool is scaled to zero, until the pod template changes.',
    ),
});

export type StartupStatus = z.output<typeof startupStatusSchema>;
