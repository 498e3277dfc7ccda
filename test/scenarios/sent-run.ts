import { expect } from 'vitest';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { planWorkflow } from '#operator/controllers/workflow/workflow-plan.ts';
import type { Route } from '#operator/engine/ports/route.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld } from './run-world.ts';

export function planOfSent(workflow: Workflow, apart?: string): Plan {
  const planned = planWorkflow(workflow, apart);
  if (!planned.ok) throw new Error(planned.error);
  return planned.value.plan;
}

export function decoded(raw: string): TaskMessage {
  const message = decodeTaskMessage(raw);
  if (!message.ok) throw new Error(message.error.message);
  return message.value;
}

/** The messages of a whole run, in which every task returns `value`. */
export async function rawMessagesOf(
  plan: Plan,
  route: Partial<Route> = {},
  value: unknown = 7,
  more: Partial<RunSettings> = {},
): Promise<string[]> {
  const world = new RunWorld();
  const settings = { ...world.settings, ...more };
  const order = { uid: settings.run.uid, plan, digest: '', settings, onChange: () => undefined };
  const driver = await (
    await world.engine()
  ).begin({ ...order, router: (task) => ({ ...world.router(task, undefined), ...route }) });
  driver?.release();
  await settle();
  const messages: string[] = [];
  for (let raw = world.waiting.shift(); raw !== undefined; raw = world.waiting.shift()) {
    messages.push(raw);
    await world.succeed({ ...decoded(raw), args: [], raw }, value);
  }
  expect(driver?.run.view.evaluation.states[0]).toBe('Succeeded');
  return messages;
}
