// The interfaces through which the task result cache (the `cache` option of tasks) reads a live run and reaches the
// outside.
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import type { RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { UnfetchedTexts } from '#core/runs/workflow/state/unfetched-texts.ts';
import type { Route } from '../ports/route.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { RunSettings } from '../ports/run-settings.ts';
import type { SharedCalls } from './shared-calls.ts';

/** What the cache needs of a run. */
export interface CachingRun {
  readonly identity: RunIdentity;
  readonly view: RunView;
  readonly settings: RunSettings;
  readonly releasedRound: number;
  readonly rev: number;
  readonly statusRev: number;
  readonly isAhead: boolean;
  readonly supplies: { need(needs: readonly UnfetchedTexts[]): void };
  routeOf(slot: number): Route | undefined;
}

export interface CachePorts extends Pick<RunPorts, 'results' | 'clock' | 'telemetry' | 'cache'> {
  readonly sharedCalls: SharedCalls;
}
