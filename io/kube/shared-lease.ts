// Lets several operators hold one Kubernetes Lease together and partition the namespaces among themselves. Annotations
// of the Lease hold the assignment, and a heartbeat counter for each operator.
import type { Timers } from '#core/base/timers.ts';
import { withoutOperators, type NamespaceDemand } from '#core/resources/assign-namespaces.ts';
import { parsePartitions, encodePartitions } from '#core/resources/partitions-codec.ts';
import { noPartitions, withOperator, type Partitions } from '#core/resources/partitions.ts';
import { processTimers } from '../process-timers.ts';
import { MAX_SILENCE_PER_POLL_MS, patchLease, readLease, writeLease } from './lease-object.ts';
import type { LeaseObject, LeaseSpec } from './lease-object.ts';
import type { LeaseOptions } from './lease.ts';
import { microTime } from './micro-time.ts';
import { isLaterVersion } from './object.ts';

export const partitionsAnnotation = 'arpeggio.dev/shares';
/** Each operator has one annotation with this prefix, and changes it with each renewal. */
const renewalPrefix = 'renewed.arpeggio.dev/';

/** Maximum number of immediate attempts to join or leave, while others keep writing first. */
const MAX_ATTEMPTS = 10;

export interface SharedLeaseOptions extends Omit<LeaseOptions, 'identity'> {
  readonly pod: string;
  /** Unique to each process. Letters and digits only. */
  readonly unique: string;
  readonly demand: () => NamespaceDemand;
}

/**
 * A Lease that several operators hold together. An annotation lists them with their namespaces, and the oldest is
 * named as the holder. Each change of that list carries the resourceVersion on which it is based.
 *
 * An operator with the plain `Lease` waits until the object has stopped changing, so it never leads while one of these
 * renews. If it takes the Lease, the holder is not in the list any more, and the list is void.
 */
export class SharedLease {
  /**
   * A plain `Lease` takes over immediately from `<its pod>_<unique>`. The middle part prevents that, since other
   * operators may still be working.
   */
  readonly identity: string;
  readonly #options: SharedLeaseOptions;
  readonly #timers: Timers;
  #latest: LeaseObject | undefined;
  #parsed = { text: '', shares: noPartitions };
  #renewals = 0;
  #polledAtMs = -Infinity;
  /** Each holder's last heartbeat, and how long we have not seen it change. */
  #heartbeats = new Map<string, { readonly sign: string | undefined; readonly ms: number }>();

  constructor(options: SharedLeaseOptions) {
    this.identity = `${options.pod}_shared_${options.unique}`;
    this.#options = options;
    this.#timers = options.timers ?? processTimers;
  }

  /** The assignment as of the API server's latest response. Empty while nobody shares the Lease. */
  get partitions(): Partitions {
    return this.#partitionsIn(this.#latest);
  }

  /** The holders that have not renewed for the duration of the Lease, or whose pod now runs this process. */
  get deadHolders(): string[] {
    const { pod, durationSeconds } = this.#options;
    const leaseDurationMs = (this.#latest?.spec?.leaseDurationSeconds ?? durationSeconds) * 1_000;
    const isDead = (holder: string, silentMs: number): boolean =>
      holder === this.identity
        ? // Our own identity counts as dead only if somebody has removed the partitions annotation.
          silentMs > leaseDurationMs && this.partitions.operators.length === 0
        : silentMs > leaseDurationMs || holder.split('_')[0] === pod;
    return [...this.#heartbeats].flatMap(([holder, { ms }]) => (isDead(holder, ms) ? [holder] : []));
  }

  /** Joins the holders. False while an operator that does not share holds the Lease. Throws `KubeError`. */
  async tryAcquire(): Promise<boolean> {
    for (let tries = 0; tries < MAX_ATTEMPTS; tries += 1) {
      await this.refresh();
      const { partitions, deadHolders } = this;
      if (partitions.operators.length === 0 && this.#heartbeats.size > deadHolders.length) return false;
      const joined = withoutOperators(withOperator(partitions, this.identity), deadHolders, this.#options.demand());
      if (await this.change(joined)) return true;
    }
    return false;
  }

  /**
   * Resolves to whether we are still among the holders. It uses a patch, which cannot conflict, so a busy operator
   * cannot be crowded out by faster ones. Throws `KubeError` when the result is unknown.
   */
  async renew(): Promise<boolean> {
    const before = this.#latest;
    const patch = { metadata: { annotations: this.#renewal() }, spec: { renewTime: this.#timestamp() } };
    const renewed = await patchLease(this.#options, patch);
    this.#observe(renewed, before);
    return this.#partitionsIn(renewed).operators.includes(this.identity);
  }

  /** Leaves the holders, and gives our namespaces to them. The last one frees the Lease. */
  async release(): Promise<void> {
    for (let tries = 0; tries < MAX_ATTEMPTS && this.partitions.operators.includes(this.identity); tries += 1) {
      if (await this.change(withoutOperators(this.partitions, [this.identity], this.#options.demand()))) return;
      await this.refresh();
    }
  }

  /** Reads the Lease. Throws `KubeError`. */
  async refresh(): Promise<void> {
    const before = this.#latest;
    this.#observe(await readLease(this.#options), before);
  }

  /**
   * Replaces the partitions with `next`, which must have just been computed from the current ones. False if somebody
   * wrote first. Throws `KubeError`.
   */
  async change(next: Partitions): Promise<boolean> {
    const before = this.#latest;
    const metadata = { ...(before?.metadata ?? this.#options.name), annotations: this.#annotationsFor(next) };
    const written = await writeLease(this.#options, { metadata, spec: this.#specFor(next) });
    if (written !== undefined) this.#observe(written, before);
    return written !== undefined;
  }

  #annotationsFor(next: Partitions): Readonly<Record<string, string>> {
    const renewals = new Set(next.operators.map(renewalKeyOf));
    const all = {
      ...this.#latest?.metadata.annotations,
      ...this.#renewal(),
      [partitionsAnnotation]: encodePartitions(next),
    };
    const isKept = ([key, text]: [string, string]): boolean =>
      key.startsWith(renewalPrefix) ? renewals.has(key) : key !== partitionsAnnotation || text !== '';
    return Object.fromEntries(Object.entries(all).filter(isKept));
  }

  #specFor({ operators: [holderIdentity = ''] }: Partitions): LeaseSpec {
    const known = this.#latest?.spec ?? {};
    const renewTime = this.#timestamp();
    const isNew = holderIdentity !== '' && holderIdentity !== known.holderIdentity;
    return {
      ...known,
      holderIdentity,
      renewTime,
      leaseDurationSeconds: this.#options.durationSeconds,
      ...(isNew ? { acquireTime: renewTime, leaseTransitions: (known.leaseTransitions ?? -1) + 1 } : {}),
    };
  }

  #renewal(): Readonly<Record<string, string>> {
    this.#renewals += 1;
    return { [renewalKeyOf(this.identity)]: String(this.#renewals) };
  }

  #timestamp(): string {
    const { nowMs = Date.now } = this.#options;
    return microTime(nowMs());
  }

  #partitionsIn(lease: LeaseObject | undefined): Partitions {
    const text = lease?.metadata.annotations?.[partitionsAnnotation] ?? '';
    if (text !== this.#parsed.text) this.#parsed = { text, shares: parsePartitions(text) };
    const { shares } = this.#parsed;
    return shares.operators.includes(lease?.spec?.holderIdentity ?? '') ? shares : noPartitions;
  }

  /**
   * `before`: the Lease as known when the request was sent. Calls overlap, so a response may be older than the previous
   * one.
   */
  #observe(lease: LeaseObject | undefined, before: LeaseObject | undefined): void {
    const versions = [lease?.metadata.resourceVersion, this.#latest?.metadata.resourceVersion] as const;
    if (this.#latest !== before && !isLaterVersion(...versions)) return;
    const nowMs = this.#timers.nowMs();
    const passedMs = Math.min(nowMs - this.#polledAtMs, MAX_SILENCE_PER_POLL_MS);
    this.#latest = lease;
    this.#polledAtMs = nowMs;
    const heartbeats = this.#currentHeartbeats().map(([holder, sign]) => {
      const last = this.#heartbeats.get(holder);
      return [holder, { sign, ms: last !== undefined && last.sign === sign ? last.ms + passedMs : 0 }] as const;
    });
    this.#heartbeats = new Map(heartbeats);
  }

  #currentHeartbeats(): (readonly [holder: string, sign: string | undefined])[] {
    const { metadata, spec: { holderIdentity = '' } = {} } = this.#latest ?? {};
    const { operators } = this.partitions;
    if (operators.length > 0) return operators.map((each) => [each, metadata?.annotations?.[renewalKeyOf(each)]]);
    return holderIdentity === '' ? [] : [[holderIdentity, metadata?.resourceVersion]];
  }
}

function renewalKeyOf(identity: string): string {
  return `${renewalPrefix}${identity.slice(identity.lastIndexOf('_') + 1)}`;
}
