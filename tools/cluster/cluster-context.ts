import type { ControlPlane } from './control-plane.ts';
import type { ProcessLauncher } from './processes.ts';
import type { ClusterSlot } from './slot.ts';

/**
 * What is needed to start a kubelet, kube-proxy or CoreDNS in a local cluster whose control plane is already running.
 */
export type ClusterContext = {
  readonly launcher: ProcessLauncher;
  readonly binary: string;
  readonly slot: ClusterSlot;
  readonly controlPlane: ControlPlane;
};
