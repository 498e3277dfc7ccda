import { Charges } from '#core/reports/cost/charges.ts';
import { showRunCost, withCharges } from '#core/reports/cost/run-cost.ts';
import type { StatusCost } from '#core/resources/workflow/cost.ts';
import type { CallRunner } from '#worker/runtime/runners/call-runner.ts';
import type { TaskModules } from './task-modules.ts';

/**
 * Measures the cost of a local run: the time for which its tasks occupied worker slots. A local run has no pods, so it
 * has no idle cost.
 */
export class LocalCost {
  readonly #charges = new Charges();

  /** Wraps the task runners of `modules`, so that the duration of each call is charged. */
  withMetering(modules: TaskModules): TaskModules {
    return { ...modules, threads: this.#metered(modules.threads), inline: this.#metered(modules.inline) };
  }

  charge(taskId: string, task: string, slotMs: number): void {
    this.#charges.ofAttempt(taskId, task).slotMs += slotMs;
  }

  /** Returns the cost of an ended run, in the format of `status.cost`. */
  statusCostOf(run48: string): StatusCost {
    return { ...showRunCost(withCharges(undefined, this.#charges.runs.get(run48) ?? new Map())), settled: true };
  }

  #metered(runner: CallRunner): CallRunner {
    return {
      run: async (call, support) => {
        const beganAtMs = performance.now();
        const outcome = await runner.run(call, support);
        this.charge(call.request.id, call.request.task, performance.now() - beganAtMs);
        return outcome;
      },
      close: () => runner.close(),
    };
  }
}
