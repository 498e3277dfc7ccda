import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';

/**
 * Builds the plan of a spec as if a Celery client had sent it, with a client id for each task. `idOf` derives that id
 * from the task's name.
 */
export function planWithIds(spec: object, idOf: (name: string) => string = (name) => name): Plan {
  // The root of a spec must not have a name, so a named element is wrapped in a chain.
  const parsed = parseWorkflowSpec('name' in spec ? { chain: [spec] } : spec);
  if (!parsed.ok) throw new Error(parsed.error.map(({ path, message }) => `${path}: ${message}`).join('; '));
  const plan = planOf({ ...normalise(parsed.value), sent: { id: 'canvas', asCelery: true } });
  const steps = plan.steps.map((step) =>
    step.kind === 'Task' ? { ...step, sent: { id: idOf(step.name ?? step.task) } } : step,
  );
  return { ...plan, steps };
}
