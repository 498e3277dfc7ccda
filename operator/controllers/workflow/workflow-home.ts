// Finds the home of a Workflow's run: the connection whose Redis stores the run's state, and the engine that drives it.
// If there is none yet, it says why the Workflow waits.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunOutline } from '#core/runs/workflow/admission/run-outline.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { RunObstacle } from '#core/runs/workflow/status/verdict.ts';
import {
  type ConnectionState,
  failureOf,
  hasReserve,
  type OpenConnection,
} from '../../connections/connection-state.ts';
import type { Router } from '../../engine/ports/route.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import { sentCanvasOf } from '../../canvas-intake/canvas-workflow.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PlannedWorkflow } from './workflow-plan.ts';
import { runRouter, type Routes } from './workflow-router.ts';

/** How soon a waiting Workflow is reconciled again, if no event wakes it earlier. */
const waitingRecheckMs = 5_000;
/** How soon it is reconciled again while a connection or an engine is being opened. */
const openingRecheckMs = 1_000;

/** Why a run cannot start yet, and when to check again. */
export interface StartDelay extends RunObstacle {
  readonly againMs: number;
  /** From when the deadline counts. Default: the creation of the Workflow. */
  readonly sinceMs?: number;
  /** What the status records about the wait. */
  readonly status?: Pick<WorkflowStatus, 'releases'>;
}

export type FoundHome = { readonly engine: RunEngine; readonly connection: OpenConnection } | StartDelay;

export interface HomeDeps extends Pick<ControllerDeps, 'connections' | 'engines'> {
  readonly routesOf: (namespace: string) => Routes;
}

/**
 * Returns the home that status names, which never changes. A run that has not started gets the connection of its first
 * task's queue.
 */
export function homeOf(workflow: CachedWorkflow, outline: RunOutline, deps: HomeDeps): FoundHome {
  const { namespace } = workflow.metadata;
  const name = workflow.status?.home?.connection ?? firstConnection(namespace, outline, deps);
  if (typeof name !== 'string') return { ...name, againMs: waitingRecheckMs };
  const state = deps.connections.get({ namespace, name });
  const error = mayUseReserve(workflow, state) ? undefined : homeError(name, state);
  if (error !== undefined) return { ...error, againMs: waitingRecheckMs };
  if (state.state !== 'Ready') {
    return { reason: 'Pending', message: `connection ${name} is being opened`, againMs: openingRecheckMs };
  }
  const home = deps.engines.get(state.connection);
  if ('waiting' in home) return { reason: 'Pending', message: home.waiting, againMs: openingRecheckMs };
  return { engine: home.engine, connection: state.connection };
}

/** Why runs cannot be stored on a connection. Undefined if they can, or if the connection is still being opened. */
function homeError(name: string, state: ConnectionState): RunObstacle | undefined {
  return state.state === 'Ready' && state.refusal?.isHome !== true ? undefined : sendingError(name, state);
}

/** The memory reserve of a full Redis is for existing work: runs that have started, and canvases from its queues. */
function mayUseReserve(workflow: CachedWorkflow, state: ConnectionState): boolean {
  return hasReserve(state) && (workflow.status?.home !== undefined || sentCanvasOf(workflow) !== undefined);
}

/** Why a run cannot be stored on its connection, or cannot send tasks there. */
export function sendingError(name: string, state: ConnectionState): RunObstacle | undefined {
  const failure = failureOf(state);
  const isIrrelevantToRun =
    state.state === 'Ready' && state.refusal?.isHome === false && state.refusal.isReportedByBroker !== true;
  if (failure === undefined || isIrrelevantToRun) return undefined;
  return { reason: 'ConnectionNotReady', ...reportCause('ConnectionNotReady', { connection: name }, failure.message) };
}

function firstConnection(
  namespace: string,
  { firstTask: { task, queue, path }, defaultQueue }: RunOutline,
  { routesOf }: HomeDeps,
): string | RunObstacle {
  const found = routesOf(namespace).find({ task, queue, defaultQueue });
  if ('queue' in found) return found.queue.connection;
  return { ...found, message: `${path}: ${found.message}` };
}

/** Creates the router for a Workflow's tasks. Each lookup uses the current TaskQueues and connections. */
export function routerFor(
  { metadata: { namespace } }: Workflow,
  { spec: { defaultQueue } }: PlannedWorkflow,
  home: OpenConnection,
  { routesOf, connections }: HomeDeps,
): Router {
  return runRouter({
    routes: () => routesOf(namespace),
    defaultQueue,
    home,
    connectionNamed: (name) => {
      const state = connections.get({ namespace, name });
      return state.state === 'Ready' ? state.connection : undefined;
    },
  });
}
