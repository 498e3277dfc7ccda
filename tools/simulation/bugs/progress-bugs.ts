import { WriteRateLimiter } from '#operator/controllers/workflow/workflow-status-writer.ts';
import type { PlantedBug } from './planted-bug.ts';
import { withProgressReports } from '../world-config/progress-reports.ts';
import { patchMethod } from './patch-method.ts';

/**
 * A planted bug, which the simulation must detect: the progress that tasks report reaches the Workflow's status too
 * late. The rate limiter of status writes has no port to wrap, so the bug patches its method.
 */
export const progressBugs: Readonly<Record<string, PlantedBug>> = {
  noTurns: {
    what: 'nobody gets a turn to show what tasks report: it is written as seldom as anything else',
    within: 100,
    options: {
      kinds: [],
      swarm: withProgressReports,
      spoil: () => patchMethod(WriteRateLimiter.prototype, 'waitMs', () => () => 600_000),
    },
  },
};
