// Finds the pods of a namespace that run Celery beat for the same app as a WorkerPool does, such as the beat of a chart
// that its next release has started again. Such a beat does not know the pool's lease, so both send every entry.
import { listObjects } from '#io/kube/list.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { isOtherApp } from '#core/celery/command-line/worker-settings.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import { workloadKindOf } from '#core/resources/worker-pool/workload-ref.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { commandsOf, type Container } from '../../desired/workload/workload-template.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** The operator does not watch the pods of others, so it lists them: less often in a namespace with many. */
const minIntervalMs = 30_000;
const intervalPerPodMs = 1_000;
/** Nothing sends between the end of the last followed pod and the next list. */
const standbySpeedUp = 10;

export interface ListedPod extends KubeObject {
  readonly spec?: { readonly containers?: readonly Container[] };
  readonly status?: { readonly phase?: string };
}

export interface FoundBeats {
  readonly otherBeats: readonly string[];
  /** A pod that runs the command of an attached pool, and so its beat, even while it starts or terminates. */
  readonly followedPod: string | undefined;
}

/** Remembers the other beats of one pool. */
export class OtherBeats {
  #found: FoundBeats | undefined;
  #nextListAtMs = 0;

  /** After an error, it returns what was found before. For an attached pool, that is undefined at first. */
  async find(pool: WorkerPool, { client, log, nowMs, term }: ControllerDeps): Promise<FoundBeats | undefined> {
    if (!isAttached(pool.spec)) this.#found ??= { otherBeats: [], followedPod: undefined };
    if (nowMs() < this.#nextListAtMs) return this.#found;
    const { namespace, name } = pool.metadata;
    const scope = {
      resource: resources.pods,
      namespace,
      labelSelector: 'app.kubernetes.io/managed-by!=arpeggio',
      fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
    };
    this.#nextListAtMs = nowMs() + minIntervalMs;
    try {
      const { objects } = await listObjects<ListedPod & Partial<Record<'beat' | 'followed', string | undefined>>>(
        client,
        scope,
        term,
        (pod) => ({
          metadata: { name: pod.metadata.name },
          beat: describeOtherBeat(pod, pool),
          followed: describeFollowedPod(pod, pool),
        }),
      );
      const followedPod = objects.find(({ followed }) => followed !== undefined)?.followed;
      this.#found = { otherBeats: objects.flatMap(({ beat }) => beat ?? []), followedPod };
      const intervalMs = Math.max(minIntervalMs, objects.length * intervalPerPodMs);
      this.#nextListAtMs = nowMs() + intervalMs / (followedPod === undefined ? 1 : standbySpeedUp);
    } catch (error) {
      log.debug({ namespace, name, err: error }, 'could not look for other pods that run Celery beat');
    }
    return this.#found;
  }
}

/** Names the pod and its owner, if it runs a beat of the pool's app. */
export function describeOtherBeat({ metadata, spec, status }: ListedPod, pool: WorkerPool): string | undefined {
  const isRunning = metadata.deletionTimestamp === undefined && status?.phase !== 'Pending';
  if (!isRunning || !spec?.containers?.some((each) => runsBeat(each, pool))) return undefined;
  const owner = ownerOf(metadata);
  return `pod ${metadata.name}${owner === undefined ? '' : ` of ${owner}`}`;
}

function describeFollowedPod({ metadata }: ListedPod, { spec }: WorkerPool): string | undefined {
  const followed = `${workloadKindOf(spec)} ${spec.workloadRef?.name}`;
  return isAttached(spec) && ownerOf(metadata) === followed ? `pod ${metadata.name} of ${followed}` : undefined;
}

function ownerOf(metadata: ListedPod['metadata']): string | undefined {
  const [owner] = metadata.ownerReferences ?? [];
  const hash = metadata.labels?.['pod-template-hash'];
  if (owner === undefined) return undefined;
  return hash === undefined ? `${owner.kind} ${owner.name}` : `Deployment ${owner.name.replace(`-${hash}`, '')}`;
}

/** If a script hides the app, the image stands for it. */
function runsBeat(container: Container, { spec }: WorkerPool): boolean {
  const repositoryOf = (image = ''): string => image.replace(/(:[^:/@]+)?(@.*)?$/, '');
  const hasSameImage = repositoryOf(container.image) === repositoryOf(spec.image);
  return commandsOf(container).some(({ role, options, script = '' }) => {
    const isBeat = role === undefined ? /(\b|_|celery)beat\b/.test(script) : role === 'beat' || options.has('--beat');
    const app = options.get('--app');
    const isHidden = app === undefined || app.includes('$') || isAttached(spec);
    return isBeat && (isHidden ? hasSameImage : !isOtherApp(app, spec.celery?.app));
  });
}
