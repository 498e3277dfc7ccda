// Keeps a WorkerPool from starting pods of an older release until the runs that need the newer one have withdrawn their
// tasks. Workers do not know their release, so only this order keeps those tasks from the restored pods.
import { limits } from '#core/base/limits.ts';
import { mustWithdrawBefore } from '#core/pools/releases/release-failure.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import { releaseOfTemplate, templateHashOf } from '../../observed/releases/release.ts';
import type { ControllerDeps } from '../controller-deps.ts';

/** A run that cannot reach its Redis must not block a rollback. Any other has stopped its tasks within half of this. */
const maxHoldMs = 2 * limits.stopGraceSeconds * 1_000;
/** The pool's controller does not watch Workflows. */
const recheckMs = 250;

type Deps = Pick<ControllerDeps, 'reflectors' | 'nowMs'>;

export interface NextPods {
  readonly replicas: number;
  /** The release that an undo restores. Default: that of the pool's spec. */
  readonly release: string | undefined;
}

export class RestoreHold {
  readonly #deps: Deps;
  #endsAtMs: number | undefined;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Whether the Deployment must stay as it is for now. */
  holds(pool: WorkerPool, deployment: Deployment | undefined, next: NextPods): boolean {
    const nowMs = this.#deps.nowMs();
    this.#endsAtMs = this.#isNeeded(pool, deployment, next) ? (this.#endsAtMs ?? nowMs + maxHoldMs) : undefined;
    return this.recheckAtMs(nowMs) !== undefined;
  }

  /** Undefined unless the Deployment is being held. */
  recheckAtMs(nowMs: number): number | undefined {
    return this.#endsAtMs !== undefined && nowMs < this.#endsAtMs ? nowMs + recheckMs : undefined;
  }

  #isNeeded({ metadata, spec }: WorkerPool, deployment: Deployment | undefined, next: NextPods): boolean {
    if (deployment === undefined || next.replicas === 0) return false;
    const pool = { pool: metadata.name, wanted: templateHashOf(spec) };
    const { release = pool.wanted } = next;
    const current = releaseOfTemplate(deployment, deployment);
    if (current === release && deployment.spec?.replicas !== 0) return false;
    // A template that `kubectl rollout undo` has restored stays too, or a run might never learn of it.
    return this.#deps.reflectors.workflows
      .group(metadata.namespace)
      .some(({ status = {} }) => [current, release].some((each) => mustWithdrawBefore(status, pool, each)));
  }
}
