// Recognizes from a pod's status that it will not become ready: its image cannot be pulled, its container cannot start,
// or it keeps crashing. `npm run deploy` then fails early, with advice.
import type { ContainerState } from '#cli/kubectl/init/inspection-result.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { LOCAL_REPOSITORY } from './local-images.ts';

interface Container {
  readonly name: string;
  readonly image: string;
  readonly restartCount: number;
  readonly state?: ContainerState;
  readonly lastState?: ContainerState;
}

export interface Pod extends KubeObject {
  readonly status?: { readonly phase?: string; readonly containerStatuses?: readonly Container[] };
}

export interface PodTrouble {
  readonly sentence: string;
  /** The container whose log has the details. */
  readonly logOf?: string;
}

const PULLS = /^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName)$/;
const STARTS = /^(CreateContainerConfigError|CreateContainerError|RunContainerError)$/;
/** Errors that a busy node reports before it succeeds. */
const BUSY = /failed to sync \w+ cache|deadline exceeded|failed to reserve container name/;
/** One crash may be transient, because the roles of a new ServiceAccount take a moment to apply. */
const LASTING_RESTARTS = 2;

/** Why it is pointless to wait for this pod. Undefined while it may still become ready. */
export function troubleOf({ metadata, status }: Pod): PodTrouble | undefined {
  const troubles = (status?.containerStatuses ?? []).map((each) => containerTrouble(`pod ${metadata.name}`, each));
  return troubles.find((each) => each !== undefined);
}

function containerTrouble(pod: string, container: Container): PodTrouble | undefined {
  const { reason = '', message = reason } = container.state?.waiting ?? {};
  if (PULLS.test(reason) && !message.includes('pull QPS exceeded')) {
    const way = container.image.startsWith(`${LOCAL_REPOSITORY}/`)
      ? 'The node does not have the loaded image. Its disk may be full: the kubelet then deletes unused images'
      : `The nodes must reach the registry by that name. If it asks for a login, make a Secret of type docker-registry beside the pod, and add --set 'imagePullSecrets[0].name=SECRET'`;
    return { sentence: `${pod} cannot pull ${container.image}: ${message.replaceAll(container.image, '…')}\n${way}` };
  }
  if (!STARTS.test(reason)) return crashOf(pod, container);
  return BUSY.test(message) ? undefined : { sentence: `${pod} cannot start: ${message}` };
}

function crashOf(pod: string, { name, restartCount, state = {}, lastState = {} }: Container): PodTrouble | undefined {
  const end = state.terminated ?? lastState.terminated;
  if (end === undefined || state.running !== undefined || restartCount < LASTING_RESTARTS) return undefined;
  const how = [end.reason, `exit code ${String(end.exitCode)}`, end.message].filter(Boolean).join(', ');
  return { sentence: `${pod} ends again and again (${how})`, logOf: name };
}
