import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

/**
 * The schema of the status in which a WorkerPool with an accelerator reports the busy and idle time of its GPUs or
 * other devices.
 */
export const deviceTimeSchema = z.strictObject({
  busySeconds: count().describe('Seconds spent running tasks, summed over all devices.'),
  idleSeconds: count().describe(
    'Seconds in which devices were reserved and no task ran. A starting pod counts as idle.',
  ),
  unknownSeconds: count().describe(
    'Seconds in which devices were reserved but usage is unknown, because no operator was watching or the ' +
      'broker did not respond.',
  ),
  since: timestamp().describe('The start of the counted period.'),
  until: timestamp().describe(
    'The end of the counted period. The numbers are written every five minutes, and when the last pod is gone.',
  ),
});

export type DeviceTime = z.output<typeof deviceTimeSchema>;
