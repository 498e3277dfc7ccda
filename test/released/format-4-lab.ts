/** What the recorder of the folder `format-4` and its test have in common, beside `keyed-calls.ts`. */
import { join } from 'node:path';
import { REPOSITORY } from '../../tools/cluster/folders.ts';

/** With these limits of the operator, a list of a few kilobytes is a long list. That keeps the recording small. */
export const smallLimits = { ARPEGGIO_MAX_RESULT_BYTES: '2048', ARPEGGIO_MAX_LIST_BYTES: '2048' } as const;

/** The lengths of texts that are a long list together. */
export const lengths = [600, 601, 602, 603, 604, 605] as const;

export const cache = { ttl: '12h' } as const;

/** The ids under which the client sent small runs. Each run is named `canvas-<id>`. */
export const smallRunIds = {
  chain: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c01',
  chord: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02',
  countdown: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c03',
  unreported: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c04',
  rabbit: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c05',
  ended: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c06',
} as const;

/** Both have the task `talk`, which writes to the log. */
export const loggingTasks = {
  typeScript: join(REPOSITORY, 'test/integration/worker/logging-tasks.ts'),
  celery: join(REPOSITORY, 'test/integration/celery/logging_tasks.py'),
} as const;

/** What the data API is asked for. */
export const shownPaths = ['canvasruns', 'queuedtasks', 'keybacklogs', 'tasklogs', 'cacheentries'];
