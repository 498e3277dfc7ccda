// Reads a Kubernetes APIService object, to find out whether the API server can reach an aggregated API such as our data
// API.
import type { KubeObject } from './object.ts';

/** The registration of an aggregated API: it says where the API server forwards the requests for a group. */
export interface ApiService extends KubeObject {
  readonly spec?: { readonly caBundle?: string };
  readonly status?: {
    readonly conditions?: readonly {
      readonly type: string;
      readonly status: string;
      readonly message?: string;
      readonly lastTransitionTime?: string;
    }[];
  };
}

/**
 * Since when the API server has been unable to reach the aggregated API, and why. Undefined if it can, or has not
 * tried.
 */
export function unreachableSince(
  service: ApiService | undefined,
): { readonly atMs: number; readonly why: string } | undefined {
  const available = service?.status?.conditions?.find(({ type }) => type === 'Available');
  if (available?.status !== 'False') return undefined;
  return { atMs: Date.parse(available.lastTransitionTime ?? ''), why: available.message ?? '' };
}
