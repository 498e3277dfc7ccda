import { WriteRateLimiter } from '#operator/controllers/workflow/write-rate-limiter.ts';
import type { PlantedBug } from './planted-bug.ts';
import { reporting } from './reports.ts';
import { replaced } from './replaced.ts';

/** A bug in how often status is written for what tasks report. The budget has no ports: its own method is replaced. */
export const reportBugs: Readonly<Record<string, PlantedBug>> = {
  noTurns: {
    what: 'nobody gets a turn to show what tasks report: it is written as seldom as anything else',
    within: 100,
    options: {
      kinds: [],
      swarm: reporting,
      spoil: () => replaced(WriteRateLimiter.prototype, 'waitMs', () => () => 600_000),
    },
  },
};
