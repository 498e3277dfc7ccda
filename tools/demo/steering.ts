// Plays the user for the example `steered`: it patches the Workflow to cancel, retry and resume it, each time that it
// reaches the expected state.
import { join, relative } from 'node:path';
import { ROOT } from '../../scripts/command.ts';
import type { Kubectl } from './kubectl.ts';
import type { Observation } from './observation.ts';

export const steeredWorkflow = 'steered';

const folder = join(ROOT, 'examples', steeredWorkflow);

/** The actions in order: the state to wait for, and the file with the patch. */
const steeringSteps: readonly (readonly [state: string, patch: string])[] = [
  ['Suspended', join(folder, 'cancel.json')],
  ['Cancelled', join(folder, 'retry.json')],
  ['Suspended', join(folder, 'resume.json')],
];

/** Tracks which action is next. */
export class Steering {
  readonly #kubectl: Kubectl;
  readonly #namespace: string;
  #done = 0;

  constructor(kubectl: Kubectl, namespace: string) {
    this.#kubectl = kubectl;
    this.#namespace = namespace;
  }

  get isDone(): boolean {
    return this.#done === steeringSteps.length;
  }

  /** Performs the next action once the workflow is in the expected state, and returns what it did. */
  async applyNextPatch({ workflows }: Observation): Promise<string | undefined> {
    const [state, patch] = steeringSteps[this.#done] ?? [];
    if (patch === undefined || workflows.get(steeredWorkflow)?.state !== state) return undefined;
    const patchArgs = ['patch', 'workflow', steeredWorkflow, '-n', this.#namespace];
    await this.#kubectl.run([...patchArgs, '--type', 'merge', '--patch-file', patch]);
    this.#done += 1;
    return `patched with ${relative(ROOT, patch)}`;
  }
}
