// Tells from the status of a starting pod what it waits for. The kubelet handles a pod's containers in their order, so
// the first one that is not done decides.
import { defined } from '#core/base/defined.ts';
import { attachContainer } from '#core/celery/launcher-protocol.ts';
import { isSamePhase, type StartPhase } from '#core/resources/worker-pool/start-phases.ts';
import { findMainContainer } from '#core/resources/worker-pool/worker-labels.ts';
import type { ContainerStatus, Pod } from '../observed-objects.ts';
import { workerContainerOf } from './pod-facts.ts';

/** `servers` are the names of the sidecars that tasks need. */
export function startPhaseOf(pod: Pod, servers: readonly string[]): StartPhase {
  const { metadata, spec = {}, status = {} } = pod;
  if (spec.nodeName === undefined) return { phase: 'Node' };
  const hasWorker = hasBegun(workerContainerOf(pod));
  // Once the worker has begun, only a server can still hold it up.
  const waiting = (spec.initContainers ?? [])
    .filter(({ name }) => !hasWorker || servers.includes(name))
    .map(({ name, restartPolicy }) => {
      const container = status.initContainerStatuses?.find((each) => each.name === name);
      if (!hasBegun(container)) return { phase: 'Image', container: name } as const;
      const phase = restartPolicy === 'Always' ? sidecarPhaseOf(container, servers) : initPhaseOf(container);
      return phase && { phase, container: name };
    })
    .find((each) => each !== undefined);
  // The container that attaches the launcher has the worker's image.
  if (waiting !== undefined && !isSamePhase(waiting, { phase: 'Image', container: attachContainer })) return waiting;
  if (hasWorker) return { phase: 'Loading' };
  return { phase: 'Image', ...defined({ container: findMainContainer(metadata, spec.containers)?.name }) };
}

/** A container that waits for its restart has its image. */
function hasBegun(container: ContainerStatus | undefined): container is ContainerStatus {
  const { state = {}, lastState = {} } = { ...container };
  return (state.running ?? state.terminated ?? lastState.terminated) !== undefined;
}

function initPhaseOf({ state }: ContainerStatus): StartPhase['phase'] | undefined {
  return state?.terminated?.exitCode === 0 ? undefined : 'InitContainer';
}

/** Later containers may start while a server is not ready, but the pod would be no faster without them. */
function sidecarPhaseOf(container: ContainerStatus, servers: readonly string[]): StartPhase['phase'] | undefined {
  if (servers.includes(container.name)) return container.ready === true ? undefined : 'Server';
  return container.started === true ? undefined : 'Sidecar';
}
