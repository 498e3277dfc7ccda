// Leader election among operators with a Kubernetes Lease: acquire, renew and release. `shared-lease.ts` is the variant
// in which several operators lead at once.
import type { Timers } from '#core/base/timers.ts';
import { processTimers } from '../process-timers.ts';
import { MAX_SILENCE_PER_POLL_MS, readLease, writeLease } from './lease-object.ts';
import type { LeaseObject, LeaseLocation, LeaseSpec } from './lease-object.ts';
import { microTime } from './micro-time.ts';

export interface LeaseOptions extends LeaseLocation {
  /** `<pod>_<unique>`. A new process in the same pod recognizes the Lease of its predecessor, which must be dead. */
  readonly identity: string;
  /**
   * How long a holder that does not renew still counts as alive, in whole seconds. Candidates must poll several times a
   * second.
   */
  readonly durationSeconds: number;
  /** Milliseconds since 1970, written into the Lease only for people to read. Default: the clock of this machine. */
  readonly nowMs?: () => number;
  /** The clock that measures how long a holder has not renewed. Default: the timers of the process. */
  readonly timers?: Timers;
}

/**
 * Elects one holder at a time. Another holder's lease expires by how long *we* have not seen it renew, never by
 * comparing its clock with ours. Every write carries the resourceVersion on which it is based, so two candidates can
 * never both win.
 */
export class Lease {
  readonly #options: LeaseOptions;
  readonly #timers: Timers;
  #latest: LeaseObject | undefined;
  #polledAtMs = -Infinity;
  /** How long we have not seen the holder renew. */
  #silentMs = 0;

  constructor(options: LeaseOptions) {
    this.#options = options;
    this.#timers = options.timers ?? processTimers;
  }

  /**
   * Tries to take the Lease, and resolves to whether we hold it now. This succeeds when it was free, when its holder
   * has stopped renewing, or when it was already ours. Throws `KubeError`.
   */
  async tryAcquire(): Promise<boolean> {
    await this.#read();
    if (!this.#isFree()) return false;
    const transitions = this.#latest?.spec?.leaseTransitions ?? -1;
    const now = this.#timestamp();
    return this.#write({ ...this.#specAsHolder(now), acquireTime: now, leaseTransitions: transitions + 1 });
  }

  /**
   * Renews the Lease, and resolves to whether we still hold it. May be called before the previous call has ended.
   * Throws `KubeError` when the result is unknown.
   */
  async renew(): Promise<boolean> {
    const { acquireTime, leaseTransitions } = this.#latest?.spec ?? {};
    const renewed = {
      ...this.#specAsHolder(this.#timestamp()),
      ...(acquireTime === undefined ? {} : { acquireTime }),
      ...(leaseTransitions === undefined ? {} : { leaseTransitions }),
    };
    if (await this.#write(renewed)) return true;
    // Somebody changed the Lease in between. That need not be a new holder: perhaps a label changed, or another call of
    // ours renewed it.
    await this.#read();
    if (this.#latest?.spec?.holderIdentity !== this.#options.identity) return false;
    await this.#write(renewed);
    return true;
  }

  /** Releases the Lease, so that the next holder does not have to wait. */
  async release(): Promise<void> {
    if (this.#latest?.spec?.holderIdentity !== this.#options.identity) return;
    await this.#write({
      ...this.#latest.spec,
      holderIdentity: '',
      leaseDurationSeconds: 1,
      renewTime: this.#timestamp(),
    });
  }

  #specAsHolder(now: string): LeaseSpec {
    const { identity, durationSeconds } = this.#options;
    return { holderIdentity: identity, leaseDurationSeconds: durationSeconds, renewTime: now };
  }

  #timestamp(): string {
    const { nowMs = Date.now } = this.#options;
    return microTime(nowMs());
  }

  #isFree(): boolean {
    const holder = this.#latest?.spec?.holderIdentity ?? '';
    if (holder === '' || podOf(holder) === podOf(this.#options.identity)) return true;
    const leaseDurationMs = (this.#latest?.spec?.leaseDurationSeconds ?? this.#options.durationSeconds) * 1000;
    return this.#silentMs > leaseDurationMs;
  }

  async #read(): Promise<void> {
    const lease = await readLease(this.#options);
    if (lease === undefined) this.#latest = undefined;
    else this.#observe(lease);
  }

  #observe(lease: LeaseObject): void {
    const nowMs = this.#timers.nowMs();
    const isRenewed = lease.metadata.resourceVersion !== this.#latest?.metadata.resourceVersion;
    this.#silentMs = isRenewed ? 0 : this.#silentMs + Math.min(nowMs - this.#polledAtMs, MAX_SILENCE_PER_POLL_MS);
    this.#polledAtMs = nowMs;
    this.#latest = lease;
  }

  /** Writes the Lease. Resolves to false on a conflict, which means that somebody else wrote first. */
  async #write(spec: LeaseSpec): Promise<boolean> {
    const written = await writeLease(this.#options, { metadata: this.#latest?.metadata ?? this.#options.name, spec });
    if (written !== undefined) this.#observe(written);
    return written !== undefined;
  }
}

function podOf(identity: string): string {
  return identity.replace(/_[^_]*$/, '');
}
