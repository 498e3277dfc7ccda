// The constructor arguments of `LiveRun`, the in-memory state of one Workflow run: the run's own data, and the
// dependencies that it shares with the other runs of its engine.
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { ClientIdRegistry } from '../client-ids/client-id-registry.ts';
import type { InboxBudget } from '../memory/inbox-budget.ts';
import type { Router } from '../ports/route.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { RunSettings } from '../ports/run-settings.ts';
import type { StoreClock } from '../ports/store-clock.ts';
import type { Backpressure } from '../backpressure/backpressure.ts';
import type { CachePorts } from '../cache/cache-ports.ts';

export interface LiveRunOptions {
  readonly key: RunKey;
  readonly plan: Plan;
  readonly router: Router;
  readonly stored: StoredRun;
  readonly settings: RunSettings;
}

export interface LiveRunPorts
  extends
    CachePorts,
    Pick<
      RunPorts,
      | 'store'
      | 'results'
      | 'broker'
      | 'newTag'
      | 'clock'
      | 'log'
      | 'payloadLimits'
      | 'memory'
      | 'telemetry'
      | 'tracing'
      | 'revoked'
    > {
  readonly clientIds: ClientIdRegistry;
  /** The clock of the run's Redis. */
  readonly storeClock: Pick<StoreClock, 'nowMs' | 'latestMs' | 'offsetMs'>;
  readonly backpressure: Backpressure;
  readonly inboxBudget: InboxBudget;
}
