// Checks the part of invariant P26 that concerns applied Workflows: no pod of an image that was already replaced takes
// one of their tasks, unless the Workflow's status says that it may.
import { decodeTaskId } from '#core/base/task-id.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { namespace, type WorldContext } from '../../world-context.ts';

/** A release that arrives this much later than a Workflow belongs to the same apply. */
const sameApplyMs = 800;

export class ReleaseChecker {
  readonly #world: WorldContext;
  /** When each image was replaced in the pool's spec. */
  readonly #replacedAtMs = new Map<string, number>();
  readonly #createdAtMs = new Map<string | undefined, number>();
  #image = 'worker';

  constructor(world: WorldContext) {
    this.#world = world;
  }

  onReleased(image: string): void {
    this.#replacedAtMs.set(this.#image, this.#world.timeline.nowMs);
    this.#image = image;
  }

  onWorkflowCreated({ metadata }: KubeObject): void {
    this.#createdAtMs.set(metadata.uid, this.#world.timeline.nowMs);
  }

  onClaimed(taskId: string, image: string): void {
    const { api, oracle } = this.#world;
    const run = oracle.caseOf(decodeTaskId(taskId)?.run48 ?? '');
    if (run === undefined) return;
    const isOlder = (this.#replacedAtMs.get(image) ?? Infinity) <= (this.#createdAtMs.get(run.uid) ?? 0) + sameApplyMs;
    const workflows = api.objects(collectionPath(resources.workflows, namespace)) as unknown as readonly Workflow[];
    const { conditions = [] } = workflows.find(({ metadata }) => metadata.uid === run.uid)?.status ?? {};
    const isReported = conditions.some(({ type }) => type === 'OlderRelease');
    oracle.assert('P26', !isOlder || isReported, () => `a task of ${run.key} ran on the replaced image ${image}`);
  }
}
