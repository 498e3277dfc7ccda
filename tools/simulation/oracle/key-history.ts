// Records which messages were sent to a keyed queue and which ones workers claimed. The checkers of `perKey` and
// `unique` query this history.
import type { Delivery } from '#io/brokers/broker.ts';
import { usualQueue } from '../queues.ts';
import type { Surroundings } from '../surroundings.ts';
import { losing } from './aftermath.ts';
import { callIn, KeyModel, type Call } from './key-model.ts';

/** Faults after which the operator requeues the messages of a worker that still runs them. */
const doubting = /^(WorkerThoughtDead|PodVanishes|SpotNodeLost)/;

/** One claim of a message by a worker. */
export interface Take {
  readonly call: Call;
  readonly tag: string;
  readonly atMs: number;
  /** The outcome that its worker reports for the duplicates of the call. */
  outcome?: string | undefined;
  storedAtMs?: number;
}

/** The positions of the first and the last copy of a message among all sent messages, and the time of the first. */
export interface Sending {
  readonly first: number;
  readonly last: number;
  readonly atMs: number;
}

export class KeyHistory {
  /** The rules that workers read now. */
  model = new KeyModel({});
  /** Since when the rules have had their current `key` and `unique`. */
  sortedSinceMs = 0;
  readonly takes: Take[] = [];
  readonly #world: Surroundings;
  readonly #workingTags: () => ReadonlySet<string>;
  readonly #calls = new Map<string, Call>();
  /** The ids whose message was requeued while its worker was alive. */
  readonly #doubted = new Set<string>();

  constructor(world: Surroundings, workingTags: () => ReadonlySet<string>) {
    [this.#world, this.#workingTags] = [world, workingTags];
  }

  get waiting(): readonly Call[] {
    return this.#world.broker.data.broker.textsOf(usualQueue).map((text) => this.#callIn(text));
  }

  /** The calls that the broker records as in flight, without duplicates. */
  get inFlight(): readonly Call[] {
    const held = this.#world.broker.data.broker.heldWithTagPrefix('').map(({ text }) => this.#callIn(text));
    return held.filter(({ outcome }) => outcome === undefined);
  }

  /** The claims of live workers whose task has not ended yet. */
  get working(): readonly Take[] {
    const tags = this.#workingTags();
    return this.takes.filter(({ tag, call }) => tags.has(tag) && call.outcome === undefined);
  }

  recordClaim({ tag, text }: Delivery): Take {
    const { broker, oracle, timeline } = this.#world;
    const inFlight = new Set(broker.data.broker.heldWithTagPrefix('').map((each) => each.tag));
    for (const each of this.working)
      if (!inFlight.has(each.tag) && oracle.aftermath.touches(doubting, each.atMs)) this.#doubted.add(each.call.id);
    const take = { call: this.#callIn(text), tag, atMs: timeline.nowMs };
    this.takes.push(take);
    return take;
  }

  takesOf({ attempt }: Call): readonly Take[] {
    return this.takes.filter(({ call }) => call.attempt === attempt);
  }

  /** Undefined if Redis has lost the message. */
  sendingOf({ attempt }: Call): Sending | undefined {
    const { published } = this.#world.broker.data.broker;
    const isMeant = ({ text }: { readonly text: string }): boolean => this.#callIn(text).attempt === attempt;
    const first = published.findIndex(isMeant);
    return published[first] && { first, last: published.findLastIndex(isMeant), atMs: published[first].atMs };
  }

  /** The allowances under which the keyed queue may not count a task that a worker holds. */
  excusesOf({ call, atMs }: Take) {
    return {
      KeyRulesChanged: atMs <= this.sortedSinceMs,
      TakenForDead: this.#doubted.has(call.id),
      PlacesForgotten: this.hasLostSince(atMs),
    };
  }

  /** Whether the broker has lost data since then, or so shortly before that its workers had not noticed yet. */
  hasLostSince(atMs: number): boolean {
    const { oracle } = this.#world;
    return oracle.brokerLosses > 0 && oracle.aftermath.touches(losing, atMs);
  }

  #callIn(text: string): Call {
    return this.#calls.get(text) ?? this.#calls.set(text, callIn(text)).get(text)!;
  }
}
