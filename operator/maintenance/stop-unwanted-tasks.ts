import { decodeTaskId } from '#core/base/task-id.ts';
import type { OpenConnection } from '../connections/connection-state.ts';
import { namespaceDeletedAt } from '../observed/going-namespace.ts';
import type { Pod } from '../observed/observed-objects.ts';
import { isEndedPod } from '../observed/pod-facts.ts';
import { podUidGroup } from '../observed/reflectors.ts';
import type { Job, JobDeps } from './job.ts';

/** How often to ask for the namespace while its pods are being deleted. */
const lookEveryMs = 5_000;

/**
 * Notices that a namespace is being deleted while tasks run there. Kubernetes deletes the pods first and waits for them
 * before it deletes any Workflow. The pods would therefore finish their tasks, for up to `drainTimeout`, although
 * nobody needs the results.
 *
 * The engine cancels the runs. This job repeats the request to stop to workers that missed it. Messages of other
 * clients go back to their queues.
 */
export const stopUnwantedTasks: Job = (deps) => ({
  onConnection: ({ connection, attempt }) => {
    const { reflectors, timers } = deps;
    const message = 'could not stop what runs in a namespace that goes; trying again';
    let lookedAtMs = -Infinity;
    return {
      see: ({ reading }) => {
        const holders = [...new Set(reading?.taken?.map(({ podUid }) => podUid))];
        const going = holders.filter((uid) => reflectors.pods.group(podUidGroup(uid)).some(isAskedToGo));
        if (going.length === 0 || timers.nowMs() - lookedAtMs < lookEveryMs) return;
        lookedAtMs = timers.nowMs();
        void attempt({ message }, () => stop(connection, going, deps));
      },
    };
  },
});

async function stop({ ref, broker }: OpenConnection, podUids: readonly string[], deps: JobDeps): Promise<void> {
  const { namespace } = ref;
  const deletedAt = await namespaceDeletedAt(deps.client, namespace);
  if (deletedAt === undefined) return;
  if (deps.deletedNamespaces.note(namespace, deletedAt)) {
    deps.log.info({ namespace }, 'the namespace is being deleted: its runs are cancelled');
    return;
  }
  const stopIn = async (podUid: string): Promise<void> => {
    const held = await broker.heldIds(podUid);
    const unwanted = await unwantedOf(namespace, held, deps);
    if (unwanted.size > 0) await broker.revoke(unwanted);
    else if (held.length > 0) await broker.takeBack(podUid);
  };
  await Promise.all(podUids.map(stopIn));
}

/** Leaves out tasks of other namespaces: namespaces that share a Redis may run one another's tasks. */
async function unwantedOf(
  namespace: string,
  ids: readonly string[],
  { reflectors, objectless }: JobDeps,
): Promise<ReadonlySet<string>> {
  const all = [...reflectors.workflows.list(), ...objectless.list()];
  const wanted = new Set(
    all.filter(({ metadata }) => metadata.namespace !== namespace).map(({ status }) => status?.run),
  );
  const driven = await objectless.drivenOutside(
    namespace,
    ids.flatMap((id) => decodeTaskId(id)?.run48 ?? []),
  );
  return new Set(
    ids.filter((id) => {
      const run48 = decodeTaskId(id)?.run48;
      return run48 !== undefined && !wanted.has(run48) && !driven.has(run48);
    }),
  );
}

function isAskedToGo(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp !== undefined && !isEndedPod(pod);
}
