import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { Outcome } from '#core/execution/outcome.ts';
import type { CallRunner, CallSupport } from '#worker/runtime/runners/call-runner.ts';
import type { TaskCall } from '#worker/tasks/calls/call.ts';
import { stepMemberKey } from './pulled-run.ts';

/**
 * A task runner for `arpeggio run --from`. For a task that already succeeded on a cluster, it returns the pulled result
 * instead of running the task. All other tasks go to the wrapped runner.
 */
export class ReplayRunner implements CallRunner {
  readonly #runner: CallRunner;
  readonly #results: ReadonlyMap<string, JsonText>;

  constructor(runner: CallRunner, results: ReadonlyMap<string, JsonText>) {
    this.#runner = runner;
    this.#results = results;
  }

  run(call: TaskCall, support: CallSupport): Promise<Outcome> {
    const decodedId = decodeTaskId(call.request.id);
    const resultText = decodedId === undefined ? undefined : this.#results.get(stepMemberKey(decodedId));
    if (resultText === undefined) return this.#runner.run(call, support);
    support.begin();
    return Promise.resolve({ kind: 'Succeeded', resultText });
  }

  close(): Promise<void> {
    return this.#runner.close();
  }
}
