// The schema of the `keepLogs` field, which selects the task attempts whose logs are stored in Redis and so outlive
// their pod.
import { z } from 'zod';
import { keepLogsModes } from '../logs/stored-log.ts';

export const keepLogsSchema = z
  .enum(keepLogsModes)
  .exactOptional()
  .describe(
    'Whose logs outlive the pod. Failures, the default, keeps the last 16 KiB of each attempt that did not succeed, in the Redis of the results. All also keeps those of successes. None keeps no logs.',
  );
