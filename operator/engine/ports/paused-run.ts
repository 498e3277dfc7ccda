// Decides whether a run must hold back all its messages. It must while its Workflow is suspended. It also must after it
// has begun a new round (another try, after `retryFailed` or a data loss), until the Workflow's status records that
// round. Other operators learn of the round from the status.
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import type { RunSettings } from './run-settings.ts';

interface PausableRun {
  readonly settings: RunSettings;
  readonly view: RunView;
  readonly identity: RunIdentity;
  /** The latest round whose messages may be published. */
  readonly releasedRound: number;
}

/**
 * True while no message of the run may be published, not even one in the outbox: the run is suspended, or the status
 * does not name its round yet. A cancel overrides `suspend`.
 */
export function isPaused({ settings, view, identity, releasedRound }: PausableRun): boolean {
  return (settings.suspended && view.state.cancelled === '') || identity.round > releasedRound;
}
