import type { Delivery } from '#io/brokers/broker.ts';
import { usualQueue } from '../queues.ts';
import type { Surroundings } from '../surroundings.ts';
import { losing } from './aftermath.ts';
import { callIn, KeyModel, type Call } from './key-model.ts';

/** Faults after which the operator returns the messages of a worker that still runs them. */
const doubting = /^(WorkerThoughtDead|PodVanishes|SpotNodeLost)/;

/** One time that a worker had a message. */
export interface Take {
  readonly call: Call;
  readonly tag: string;
  readonly atMs: number;
  /** What its worker has for merged calls. */
  outcome?: string | undefined;
  storedAtMs?: number;
}

/** When the first and the last copy of a message were sent: their numbers among all messages, and the first's time. */
export interface Sending {
  readonly first: number;
  readonly last: number;
  readonly atMs: number;
}

/** What was sent to the queue and taken from it, for the judges of keys. */
export class KeyHistory {
  /** The rules that workers read now. */
  model = new KeyModel({});
  /** Since when they have had this `key` and `unique`. */
  sortedSinceMs = 0;
  readonly takes: Take[] = [];
  readonly #world: Surroundings;
  readonly #workingTags: () => ReadonlySet<string>;
  readonly #calls = new Map<string, Call>();
  /** The ids whose message was taken away from a worker that lived. */
  readonly #doubted = new Set<string>();

  constructor(world: Surroundings, workingTags: () => ReadonlySet<string>) {
    [this.#world, this.#workingTags] = [world, workingTags];
  }

  get waiting(): readonly Call[] {
    return this.#world.broker.data.broker.textsOf(usualQueue).map((text) => this.#callIn(text));
  }

  /** The calls that the broker records as taken, without the merged ones. */
  get booked(): readonly Call[] {
    const held = this.#world.broker.data.broker.heldWithTagPrefix('').map(({ text }) => this.#callIn(text));
    return held.filter(({ outcome }) => outcome === undefined);
  }

  /** The tasks that living workers have and have not run to their end. */
  get working(): readonly Take[] {
    const tags = this.#workingTags();
    return this.takes.filter(({ tag, call }) => tags.has(tag) && call.outcome === undefined);
  }

  noteTake({ tag, text }: Delivery): Take {
    const { broker, oracle, timeline } = this.#world;
    const booked = new Set(broker.data.broker.heldWithTagPrefix('').map((each) => each.tag));
    for (const each of this.working)
      if (!booked.has(each.tag) && oracle.aftermath.touches(doubting, each.atMs)) this.#doubted.add(each.call.id);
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

  /** Why the lines may not count a task that a worker has. */
  excusesOf({ call, atMs }: Take) {
    return {
      KeyRulesChanged: atMs <= this.sortedSinceMs,
      TakenForDead: this.#doubted.has(call.id),
      PlacesForgotten: this.hasLostSince(atMs),
    };
  }

  /** Whether the Redis of the queues has lost data since then, or so shortly before that its workers had not noticed. */
  hasLostSince(atMs: number): boolean {
    const { oracle } = this.#world;
    return oracle.brokerLosses > 0 && oracle.aftermath.touches(losing, atMs);
  }

  #callIn(text: string): Call {
    return this.#calls.get(text) ?? this.#calls.set(text, callIn(text)).get(text)!;
  }
}
