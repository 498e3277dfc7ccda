import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { canvasBound } from '#core/why/canvas-bound.ts';
import { whyPool } from '#core/why/why-pool.ts';
import { whyQueue } from '#core/why/why-queue.ts';
import { whyWorkflow } from '#core/why/why-workflow.ts';
import type { Surroundings, Why } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { Call } from '../call.ts';
import { findObject, surroundingsOf } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { printValue } from '../print-objects.ts';
import { inTypedContext } from '../typed-context.ts';
import { Unusable } from '../../exit-code.ts';
import { namedObject } from './steer.ts';
import { stoppingPodsOf } from './stopping-pods.ts';

/** `why`: one answer, and the command that helps. */
export async function showWhy(call: Call): Promise<number> {
  const words = call.words.length === 0 ? ['@latest'] : call.words;
  const around = await surroundingsOf(call, call.cluster.namespace);
  for (const word of words) {
    const why = inTypedContext(call, await whyOf(call, word, around));
    if (printValue(call, why)) continue;
    const lead = words.length === 1 ? '' : `${word}: `;
    call.terminal.out(`${lead}${plainLine(why.sentence)}\n`);
    if (why.command !== undefined) call.terminal.out(`Try: ${plainLine(why.command)}\n`);
  }
  return outcomes.Succeeded;
}

async function whyOf(call: Call, word: string, around: Surroundings): Promise<Why> {
  const { kind, name } = namedObject(word);
  const object = await findObject<KubeObject>(call, kind, name).catch((error: unknown) => {
    throw kind === 'workflow' ? withBounds(error, around) : error;
  });
  if (kind === 'pool') return whyPool(object as WorkerPool & KubeObject, around);
  if (kind === 'queue') return whyQueue(object as TaskQueue & KubeObject, around);
  const workflow = object as Workflow & KubeObject;
  return whyWorkflow(workflow, { ...around, stoppingPods: await stoppingPodsOf(call, workflow) });
}

/** A canvas that is held back has no run yet. */
function withBounds(error: unknown, { queues = [] }: Surroundings): unknown {
  const bounds = queues.flatMap((queue) => canvasBound(queue)?.sentence ?? []);
  if (!(error instanceof Unusable) || bounds.length === 0) return error;
  return new Unusable(`${error.message}; a canvas may still wait in its queue: ${plainLine(bounds.join('; '))}`);
}
