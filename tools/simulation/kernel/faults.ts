// Lists every kind of fault that the simulation can inject, and decides deterministically from the seed when each one
// occurs.
import { hashOf } from './seeded-random.ts';

/** The faults that occur at a scheduled time, and not during a call. */
export const scheduledFaultKinds = [
  'OperatorCrash',
  'OperatorPause',
  'TwoLeaders',
  'SecretTouched',
  'SecretGone',
  'RedisOutage',
  'RedisRestart',
  'RedisTailLost',
  'RedisFailover',
  'RedisWiped',
  'RedisFull',
  'RedisReadonly',
  'RedisHangs',
  'BrokerAway',
  'RunLost',
  'ValuesLost',
  'OutboxLost',
  'ApiOutage',
  'ApiCompaction',
  'PodDrained',
] as const;

export type ScheduledFaultKind = (typeof scheduledFaultKinds)[number];

/** All kinds of faults: those that are decided anew at each occasion, such as a call, and the scheduled ones. */
export const faultKinds = [
  'RequestLost',
  'AnswerLost',
  'Slow',
  'HintLost',
  'HintRepeated',
  'HintLate',
  'SubscriberCut',
  'WatchLag',
  'WatchCut',
  'WatchSilent',
  'WatchExpired',
  'ApiConflict',
  'ApiRefuses',
  'ApiFails',
  'ApiThrottles',
  'WorkerDiesBeforeTask',
  'WorkerDiesBeforeResult',
  'WorkerDiesBeforeAck',
  'WorkerHangs',
  'WorkerSlow',
  'WorkerThoughtDead',
  'WorkerReorders',
  'TaskGreedy',
  'MessageVanishes',
  'MessageRepeated',
  'ResultVanishes',
  'ClockSkew',
  'DepthsRefused',
  'TakenUnknown',
  'PodStartsLate',
  'PodEvicted',
  'PodVanishes',
  'PodPreempted',
  'SpotNodeLost',
  'PoolHomeless',
  'DeploymentRefused',
  ...scheduledFaultKinds,
] as const;

export type FaultKind = (typeof faultKinds)[number];

/** A fault that was injected. Its key identifies it in another run of the same seed. */
export interface InjectedFault {
  readonly key: string;
  readonly atMs: number;
}

/** The interval in which one fault is active. */
export interface FaultWindow {
  readonly key: string;
  readonly kind: string;
  readonly fromMs: number;
  untilMs: number;
}

export function kindOf(key: string): string {
  return key.slice(0, key.search(/[@!]/));
}

export interface FaultsOptions {
  readonly seed: number;
  /** The probability of each kind at each occasion. Kinds that are absent never occur. */
  readonly strengths: ReadonlyMap<FaultKind, number>;
  /** If set, only the faults with these keys are injected. Used to shrink a failing seed. */
  readonly only?: ReadonlySet<string> | undefined;
  /** Offsets the count of occasions at operators, so that faults hit other calls of theirs. Default 0. */
  readonly variant?: number | undefined;
  readonly nowMs: () => number;
}

/**
 * Decides at each occasion whether to inject a fault, from the seed, the kind, the target and the number of earlier
 * occasions there. So leaving some faults out does not change the decisions elsewhere.
 */
export class Faults {
  readonly injected: InjectedFault[] = [];
  /** One window for each injected fault. */
  readonly windows: FaultWindow[] = [];
  readonly #options: FaultsOptions;
  readonly #occasionsBySite = new Map<string, number>();
  readonly #windowsByKey = new Map<string, FaultWindow>();
  #isQuiet = false;

  constructor(options: FaultsOptions) {
    this.#options = options;
  }

  /** Injects no more faults from now on. */
  stopInjecting(): void {
    this.#isQuiet = true;
  }

  get isQuiet(): boolean {
    return this.#isQuiet;
  }

  /** The probability of a kind in this world, or 0 if its configuration leaves it out. */
  strengthOf(kind: FaultKind): number {
    return this.#options.strengths.get(kind) ?? 0;
  }

  /** Returns the key of the fault if it is injected at this occasion. */
  maybeInject(kind: FaultKind, target: string): string | undefined {
    const { strengths, seed, only, variant = 0 } = this.#options;
    const strength = this.#isQuiet ? undefined : strengths.get(kind);
    if (strength === undefined) return undefined;
    const site = `${kind}@${target}`;
    const nth = (this.#occasionsBySite.get(site) ?? (target.startsWith('operator') ? variant : 0)) + 1;
    this.#occasionsBySite.set(site, nth);
    const key = `${site}#${nth}`;
    const isInjected = only === undefined ? hashOf(key, seed) / 4_294_967_296 < strength : only.has(key);
    if (!isInjected) return undefined;
    this.record(key);
    return key;
  }

  /** Records that the fault with this key occurs now. It has no duration unless `lasts` sets one. */
  record(key: string): void {
    const atMs = this.#options.nowMs();
    const window = { key, kind: kindOf(key), fromMs: atMs, untilMs: atMs };
    this.injected.push({ key, atMs });
    this.windows.push(window);
    this.#windowsByKey.set(key, window);
  }

  /** Declares that the fault with this key is active for `ms` from now on. Returns `ms`. */
  lasts(key: string, ms: number): number {
    const window = this.#windowsByKey.get(key);
    if (window !== undefined) window.untilMs = this.#options.nowMs() + ms;
    return ms;
  }

  /** Draws how long a fault is active from now on. */
  duration(key: string, minMs: number, maxMs: number): number {
    return this.lasts(key, this.size(key, minMs, maxMs));
  }

  /** Draws a parameter of an injected fault, such as a duration or an amount, from `min` to `max` inclusive. */
  size(key: string, min: number, max: number): number {
    return min + Math.floor((hashOf(`${key}/size`, this.#options.seed) / 4_294_967_296) * (max - min + 1));
  }
}
