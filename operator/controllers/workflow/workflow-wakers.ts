// Helpers that enqueue all live Workflows and CanvasRuns (runs without a Workflow object) of a namespace or a
// connection for reconciliation, after a change that may affect them all.
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import { keyOf } from '#io/kube/object.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import { GroupWaker } from '../../control/group-waker.ts';
import { homeGroup, workflowGroups } from '../../observed/object-groups.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { isLive } from './workflow-settings.ts';

/** Functions that enqueue groups of live Workflows. */
export interface WorkflowWakers {
  /** Enqueues all live Workflows of a namespace. */
  readonly enqueueLive: (namespace: string) => void;
  /** Like `enqueueLive`, and also lets runs that have no route look one up again. */
  readonly reroute: (namespace: string) => void;
  /** Enqueues the Workflows whose run is stored on a connection, or that may be waiting for it. */
  readonly enqueueOn: (ref: ConnectionRef) => void;
  readonly close: () => void;
}

export function workflowWakers(deps: ControllerDeps, enqueue: (key: string) => void): WorkflowWakers {
  const live = new GroupWaker((group) => {
    const workflows = liveIn(group, deps);
    for (const workflow of workflows) enqueue(keyOf(workflow));
    return workflows.length;
  }, deps.timers);
  const blocked = new GroupWaker((namespace) => deps.engines.reroute(namespace), deps.timers);
  return {
    enqueueLive: (namespace) => live.wake(namespace),
    reroute: (namespace) => {
      for (const waker of [blocked, live]) waker.wake(namespace);
    },
    enqueueOn: ({ namespace, name }) => {
      blocked.wake(namespace);
      for (const home of [name, undefined]) live.wake(homeGroup(namespace, home));
    },
    close: () => {
      for (const waker of [blocked, live]) waker.close();
    },
  };
}

function liveIn(group: string, { reflectors, canvasRuns }: ControllerDeps): readonly CachedWorkflow[] {
  const runsInGroup = canvasRuns.list().filter((each) => workflowGroups(each).includes(group));
  return [...reflectors.workflows.group(group), ...runsInGroup].filter(isLive);
}
