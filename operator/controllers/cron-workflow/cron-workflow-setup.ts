// Creates the CronWorkflow controller, and subscribes it to changes of CronWorkflows, their Workflows and templates,
// and the clock.
import { keyOf, nameOf } from '#io/kube/object.ts';
import { templateGroup } from '../../observed/object-groups.ts';
import type { Partition } from '../../partitions/partition.ts';
import type { ControllerSetup } from '../controller-deps.ts';
import { CronWorkflowController } from './cron-workflow.ts';
import { OwnedWorkflows } from './owned-workflows.ts';
import type { ScheduleDeps } from './schedule-deps.ts';

/**
 * How many CronWorkflows are reconciled concurrently. It is low so that schedules that are all due use few of the
 * connections to the API server, and create Workflows no faster than those can start.
 */
const concurrency = 2;

const checkIntervalMs = 600_000;
const maxDriftMs = 1_000;

/** Creates the controller and the subscriptions that trigger it. */
export function createCronWorkflowController(deps: ScheduleDeps): ControllerSetup {
  const { cronWorkflows, workflows, workflowTemplates } = deps.reflectors;
  const { partition } = deps;
  const owned = new OwnedWorkflows(deps);
  const subscriptions: (() => void)[] = [];
  return {
    controller: new CronWorkflowController(deps, owned),
    concurrency,
    wire: (running) => {
      // All Workflows of a schedule must be indexed before it is reconciled.
      const indexWorkflows = (namespaces: Pick<Partition, 'has'>): void => {
        for (const object of workflows.list())
          if (namespaces.has(object.metadata.namespace)) owned.onChange({ key: keyOf(object), object });
      };
      indexWorkflows(partition);
      subscriptions.push(
        partition.onGain(indexWorkflows),
        workflows.subscribe((change) => {
          for (const key of owned.onChange(change)) running.enqueue(key);
        }),
        cronWorkflows.subscribe(({ key }) => running.enqueue(key)),
        onClockJump(deps, () => {
          for (const schedule of cronWorkflows.list()) running.enqueue(keyOf(schedule));
        }),
        workflowTemplates.subscribe(({ key, object, previous }) => {
          if (object?.metadata.generation === previous?.metadata.generation) return;
          for (const schedule of cronWorkflows.group(templateGroup(nameOf(key).namespace)))
            running.enqueue(keyOf(schedule));
        }),
      );
    },
    close: () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      return Promise.resolve();
    },
  };
}

/**
 * Calls `onJump` when the wall clock has moved relative to the monotonic timers, because it was corrected or the
 * machine was suspended. Timers that were set for a wall-clock time are then wrong. Returns a function that stops the
 * check.
 */
function onClockJump({ nowMs, timers }: ScheduleDeps, onJump: () => void): () => void {
  let offsetMs = nowMs() - timers.nowMs();
  const compare = (): void => {
    stop = timers.after(checkIntervalMs, compare);
    const currentOffsetMs = nowMs() - timers.nowMs();
    if (Math.abs(currentOffsetMs - offsetMs) <= maxDriftMs) return;
    offsetMs = currentOffsetMs;
    onJump();
  };
  let stop = timers.after(checkIntervalMs, compare);
  return () => stop();
}
