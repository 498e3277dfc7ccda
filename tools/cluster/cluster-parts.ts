import type { ControlPlane } from './control-plane.ts';
import type { Launcher } from './processes.ts';
import type { Slot } from './slot.ts';

/**
 * What is needed to start a kubelet, kube-proxy or CoreDNS in a local cluster whose control plane is already running.
 */
export type ClusterParts = {
  readonly launcher: Launcher;
  readonly binary: string;
  readonly slot: Slot;
  readonly controlPlane: ControlPlane;
};
