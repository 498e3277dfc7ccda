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

export interface PodFailure {
  readonly sentence: string;
  /** The container whose log has the details. */
  readonly logOf?: string;
}

const PULL_ERRORS = /^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull|InvalidImageName)$/;
const START_ERRORS = /^(CreateContainerConfigError|CreateContainerError|RunContainerError)$/;
/** Errors that a busy node reports before it succeeds. */
const TRANSIENT_ERRORS = /failed to sync \w+ cache|deadline exceeded|failed to reserve container name/;
/** One crash may be transient, because the roles of a new ServiceAccount take a moment to apply. */
const CRASH_LOOP_RESTARTS = 2;

/** Why it is pointless to wait for this pod. Undefined while it may still become ready. */
export function podFailureOf({ metadata, status }: Pod): PodFailure | undefined {
  const failures = (status?.containerStatuses ?? []).map((each) => containerFailureOf(`pod ${metadata.name}`, each));
  return failures.find((each) => each !== undefined);
}

function containerFailureOf(pod: string, container: Container): PodFailure | undefined {
  const { reason = '', message = reason } = container.state?.waiting ?? {};
  if (PULL_ERRORS.test(reason) && !message.includes('pull QPS exceeded')) {
    const advice = container.image.startsWith(`${LOCAL_REPOSITORY}/`)
      ? 'The node does not have the loaded image. Its disk may be full: the kubelet then deletes unused images'
      : `The nodes must reach the registry by that name. If it asks for a login, make a Secret of type docker-registry beside the pod, and add --set 'imagePullSecrets[0].name=SECRET'`;
    return {
      sentence: `${pod} cannot pull ${container.image}: ${message.replaceAll(container.image, '…')}\n${advice}`,
    };
  }
  if (!START_ERRORS.test(reason)) return crashOf(pod, container);
  return TRANSIENT_ERRORS.test(message) ? undefined : { sentence: `${pod} cannot start: ${message}` };
}

function crashOf(pod: string, { name, restartCount, state = {}, lastState = {} }: Container): PodFailure | undefined {
  const end = state.terminated ?? lastState.terminated;
  if (end === undefined || state.running !== undefined || restartCount < CRASH_LOOP_RESTARTS) return undefined;
  const how = [end.reason, `exit code ${String(end.exitCode)}`, end.message].filter(Boolean).join(', ');
  return { sentence: `${pod} ends again and again (${how})`, logOf: name };
}
