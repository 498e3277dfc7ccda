import type { Image } from './images.ts';

/**
 * A handle to a Kubernetes cluster that runs real pods, for the demo and the tests: the local one of `npm run cluster`,
 * or the one in the user's kubeconfig.
 */
export type Cluster = {
  /** A kubeconfig of the cluster's administrator. */
  readonly kubeconfigPath: string;
  /** Default: the file's current context. */
  readonly context?: string;
  /** The client programs for this cluster: the user's own if installed, else ours. */
  readonly kubectl: string;
  readonly helm: string;
  /** False if images must come from a registry: for an existing cluster that has no `ImageLoader`. */
  readonly takesImages: boolean;
  /** Loads every image of this archive into every node. */
  loadImage(image: Image): Promise<void>;
};
