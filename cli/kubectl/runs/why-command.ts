// The `kubectl arpeggio why` subcommand: explains what blocks a run, task, queue, pool, schedule or template.
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { canvasBound } from '#core/why/canvas-bound.ts';
import { runSeenOf } from '#core/why/run-troubles.ts';
import { partsOf, together } from '#core/why/together.ts';
import { whySchedule } from '#core/why/why-schedule.ts';
import { whyTemplate } from '#core/why/why-template.ts';
import { whyPool } from '#core/why/why-pool.ts';
import { whyQueue } from '#core/why/why-queue.ts';
import type { Surroundings, Why } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { readObject } from '#io/kube/verbs.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { Call } from '../call.ts';
import { findObject, kinds, surroundingsOf, type Kind } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { printValue } from '../print-objects.ts';
import { whyIfTask, whyTask, whyWithStep, withKeys, withWaitingNames } from '../tasks/why-waiting.ts';
import { inTypedContext } from '../typed-context.ts';
import { Unusable } from '../../exit-code.ts';
import { namedObject } from './steer.ts';
import { stoppingPodsOf } from './stopping-pods.ts';

/** Runs `why`: prints every cause, each with a suggested command. */
export async function showWhy(call: Call): Promise<number> {
  const words = call.words.length === 0 ? ['@latest'] : call.words;
  const around = await surroundingsOf(call, call.cluster.namespace);
  for (const word of words) {
    const why = inTypedContext(call, await whyOf(call, word, around));
    if (printValue(call, why)) continue;
    const lead = words.length === 1 ? '' : `${word}: `;
    for (const [at, { sentence, command }] of partsOf(why).entries()) {
      call.terminal.out(`${at === 0 ? lead : 'Also: '}${plainLine(sentence)}\n`);
      if (command !== undefined) call.terminal.out(`Try: ${plainLine(command)}\n`);
    }
  }
  return outcomes.Succeeded;
}

type Answer = (object: KubeObject, around: Surroundings, call: Call) => Why | Promise<Why>;

const answers: Readonly<Record<Kind, Answer>> = {
  workflow: async (object, around, call) => {
    const workflow = object as Workflow & KubeObject;
    return whyWithStep(call, workflow, { ...around, stoppingPods: await stoppingPodsOf(call, workflow) });
  },
  schedule: async (object, around, call) => {
    const schedule = object as CronWorkflow & KubeObject;
    const { behind, failing, active } = schedule.status ?? {};
    const names = [behind, failing, active?.[0]].flatMap((run) => run?.workflow ?? []);
    const found = await Promise.all(names.map((name) => readIfAllowed<Workflow & KubeObject>(call, 'workflow', name)));
    return whySchedule(schedule, { ...around, runs: found.flatMap((run) => (run ? [runSeenOf(run, around)] : [])) });
  },
  template: (object) => whyTemplate(object as WorkflowTemplate & KubeObject),
  queue: async (object, around, call) => {
    const queue = object as TaskQueue & KubeObject;
    return withKeys(call, queue, await withWaitingNames(call, queue.metadata.name, whyQueue(queue, around)));
  },
  pool: (object, around) => whyPool(object as WorkerPool & KubeObject, around),
};

async function whyOf(call: Call, word: string, around: Surroundings): Promise<Why> {
  if (word.startsWith('task/')) return whyTask(call, word.slice('task/'.length), around);
  const { kind, name } = namedObject(word);
  try {
    return await answers[kind](await findObject<KubeObject>(call, kind, name), around, call);
  } catch (error) {
    if (kind !== 'workflow') throw error;
    const other = error instanceof Unusable && word === name ? await whyOfNamesake(call, name, around) : undefined;
    if (other === undefined) throw withBounds(error, around);
    return other;
  }
}

/**
 * Explains a name without a kind that matches no run, by trying the other kinds and then task ids. If several objects
 * have the name, all are explained.
 */
async function whyOfNamesake(call: Call, name: string, around: Surroundings): Promise<Why | undefined> {
  const whys: Why[] = [];
  for (const kind of ['schedule', 'template', 'queue', 'pool'] as const) {
    const object = await readIfAllowed(call, kind, name);
    if (object !== undefined) whys.push(await answers[kind](object, around, call));
  }
  return together(whys) ?? whyIfTask(call, name, around);
}

async function readIfAllowed<T extends KubeObject>(
  { cluster }: Call,
  kind: Kind,
  name: string,
): Promise<T | undefined> {
  return readObject<T>(cluster.client, kinds[kind], { namespace: cluster.namespace, name }).catch((error: unknown) => {
    if (!isKubeError(error, 'Forbidden')) throw error;
    return undefined;
  });
}

/**
 * Adds the canvas limits that queues have reached to a "not found" error, because a canvas that a limit holds in its
 * queue has no run yet.
 */
function withBounds(error: unknown, { queues = [] }: Surroundings): unknown {
  const bounds = queues.flatMap((queue) => canvasBound(queue)?.sentence ?? []);
  if (!(error instanceof Unusable) || bounds.length === 0) return error;
  return new Unusable(`${error.message}; a canvas may still wait in its queue: ${plainLine(bounds.join('; '))}`);
}
