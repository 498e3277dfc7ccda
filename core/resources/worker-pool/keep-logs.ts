// The schema of the `keepLogs` field, which selects the task attempts whose logs are stored in Redis and so outlive
// their pod.
import { z } from 'zod';
import { keepLogsModes } from '../../logs/stored-log.ts';

export const keepLogsSchema = z
  .enum(keepLogsModes)
  .exactOptional()
  .describe(
    'Which task logs are stored to outlive the pod. Failures, the default, stores the last 16 KiB of each ' +
      'unsuccessful attempt in the Redis that holds task results. All also stores those of successful attempts. ' +
      'None stores no logs.',
  );
