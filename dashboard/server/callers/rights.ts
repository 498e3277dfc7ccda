// Authorization for the dashboard's server. It asks Kubernetes (SubjectAccessReview) what a user may do in each
// namespace, and caches the decisions.
import type { Caller } from '#io/kube/caller.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { type AccessAttributes, isAllowed } from '#io/kube/reviews.ts';
import type { Topic } from '../../messages.ts';
import { sources } from '../rows/rows-of-cluster.ts';
import { TimedCache } from './timed-cache.ts';

/** An RBAC permission, which a user may have in some namespaces and not in others. */
export type Right = Pick<AccessAttributes, 'verb' | 'group' | 'resource' | 'subresource'>;

/** The permission that a user needs to see the rows of a topic: `list` on its resource. */
export function rightToSee(topic: Topic): Right {
  const { group, plural: resource } = sources[topic].resource;
  return { verb: 'list', group, resource };
}

/** The namespaces in which a user has a permission. */
export interface Scope {
  /** Whether the user has it cluster-wide. */
  readonly isWhole: boolean;
  readonly namespaces: ReadonlySet<string>;
}

export interface RightsOptions {
  readonly client: KubeClient;
  readonly nowMs: () => number;
}

const allowedMs = 30_000;
/**
 * Denials are cached longer, because most users see only a few of many namespaces, and their pages check all of them
 * every minute.
 */
const refusedMs = 100_000;
const maxAnswers = 50_000;
/** Maximum number of concurrent access reviews for one `scopeOf` call. */
const maxConcurrentReviews = 16;

/** Checks permissions against the API server. A grant is cached for `allowedMs`, and a denial for `refusedMs`. */
export class Rights {
  readonly #client: KubeClient;
  readonly #answers: TimedCache<boolean>;

  constructor({ client, nowMs }: RightsOptions) {
    this.#client = client;
    this.#answers = new TimedCache({
      maxEntries: maxAnswers,
      lifeMsOf: (isAllowed) => (isAllowed ? allowedMs : refusedMs),
      nowMs,
    });
  }

  /** Whether the user has the permission in a namespace. An empty namespace means cluster-wide. */
  has(caller: Caller, right: Right, namespace: string): Promise<boolean> {
    const key = JSON.stringify([caller, right, namespace]);
    return this.#answers.get(key, () => isAllowed(this.#client, caller, { ...right, namespace }));
  }

  /** The subset of these namespaces in which the user has the permission. */
  async scopeOf(caller: Caller, right: Right, namespaces: readonly string[]): Promise<Scope> {
    if (await this.has(caller, right, '')) return { isWhole: true, namespaces: new Set(namespaces) };
    const open = [...namespaces];
    const seen = new Set<string>();
    const ask = async (): Promise<void> => {
      for (let next = open.pop(); next !== undefined; next = open.pop()) {
        if (await this.has(caller, right, next)) seen.add(next);
      }
    };
    await Promise.all(Array.from({ length: maxConcurrentReviews }, ask));
    return { isWhole: false, namespaces: seen };
  }
}
