// A simulated network connection from a client to a fake server. It adds latency on virtual time, and injects lost
// requests, lost replies and slow replies.
import type { Actor } from './actor.ts';
import type { SeededRandom } from './seeded-random.ts';
import type { Faults } from './faults.ts';
import type { Timeline } from './timeline.ts';

/** The server end of a link. */
export interface Server {
  readonly actor: Actor;
  /** While false, every call fails without being performed. */
  readonly isUp: boolean;
  /** Increases when the server restarts, which breaks the open connections. */
  readonly incarnation: number;
  /** Whether it accepts calls without ever replying. */
  readonly isHanging?: boolean;
  /** Returns the error with which it refuses a call, or undefined if it performs it. */
  readonly refusalOf?: (what: string) => string | undefined;
}

export interface LinkOptions {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly client: Actor;
  readonly server: Server;
  readonly chance: SeededRandom;
  /** The typical round-trip time. */
  readonly latencyMs: number;
  /** Creates the error for a caller that cannot know whether its call was performed. */
  readonly failure: (why: string) => Error;
  /** Called before each call is sent and after it is performed. It may kill the client. */
  readonly witness?: ((when: 'Before' | 'After', client: Actor, what: string) => void) | undefined;
}

interface Call {
  readonly what: string;
  readonly perform: () => unknown;
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: unknown) => void;
}

/** How long a client waits for a server that hangs. */
const timeoutMs = 5_000;

type Outcome = { readonly value: unknown } | { readonly error: unknown };

/**
 * Calls that are made at the same virtual time travel together, as clients pipeline them. All calls are performed and
 * answered in the order in which they were made. Any request or reply may be lost.
 */
export class Link {
  readonly #options: LinkOptions;
  #batch: { readonly calls: Call[]; readonly madeAtMs: number } | undefined;
  #performsAtMs = 0;
  #repliesAtMs = 0;

  constructor(options: LinkOptions) {
    this.#options = options;
  }

  call<T>(what: string, perform: () => T | Promise<T>): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const { client, witness } = this.#options;
      witness?.('Before', client, what);
      if (client.isDead) return;
      this.#add({ what, perform, resolve: resolve as (value: unknown) => void, reject });
    });
  }

  #add(call: Call): void {
    const { timeline, server } = this.#options;
    if (this.#batch?.madeAtMs === timeline.nowMs) {
      this.#batch.calls.push(call);
      return;
    }
    const batch = { calls: [call], madeAtMs: timeline.nowMs };
    this.#batch = batch;
    const { incarnation } = server;
    this.#performsAtMs = Math.max(timeline.nowMs + this.#delay(), this.#performsAtMs + 0.001);
    timeline.at(this.#performsAtMs, server.actor, call.what, () => this.#perform(batch.calls, incarnation));
  }

  #perform(calls: readonly Call[], incarnation: number): void {
    this.#batch = undefined;
    const { faults, server, client, witness, failure } = this.#options;
    if (!server.isUp || server.incarnation !== incarnation) {
      this.#reply(calls, () => ({ error: failure('the connection is broken') }), this.#delay());
      return;
    }
    if (server.isHanging === true) {
      this.#reply(calls, () => ({ error: failure('no answer in time') }), timeoutMs);
      return;
    }
    const site = client.name;
    const lost = faults.maybeInject('RequestLost', site);
    if (lost !== undefined) {
      this.#reply(calls, () => ({ error: failure('no answer in time') }), faults.duration(lost, 1, 5_000));
      return;
    }
    const outcomes = calls.map(({ what, perform }) => {
      const refusal = server.refusalOf?.(what);
      return refusal === undefined ? performNow(perform) : () => ({ error: failure(refusal) });
    });
    for (const { what } of calls) witness?.('After', client, what);
    const lostReply = faults.maybeInject('AnswerLost', site);
    if (lostReply !== undefined) {
      this.#reply(calls, () => ({ error: failure('no answer in time') }), faults.duration(lostReply, 1, 5_000));
      return;
    }
    const slow = faults.maybeInject('Slow', site);
    const delayMs = this.#delay() + (slow === undefined ? 0 : faults.duration(slow, 20, 8_000));
    this.#reply(calls, (index) => outcomes[index]!(), delayMs);
  }

  #reply(calls: readonly Call[], outcomeOf: (index: number) => Outcome, delayMs: number): void {
    const { timeline, client } = this.#options;
    this.#repliesAtMs = Math.max(timeline.nowMs + delayMs, this.#repliesAtMs + 0.001);
    timeline.at(this.#repliesAtMs, client, `${calls[0]!.what} answered`, () => {
      calls.forEach(({ resolve, reject }, index) => {
        const outcome = outcomeOf(index);
        if ('error' in outcome) reject(outcome.error);
        else resolve(outcome.value);
      });
    });
  }

  #delay(): number {
    const { chance, latencyMs } = this.#options;
    return (latencyMs * (0.5 + chance.next())) / 2;
  }
}

const unanswered: Outcome = { error: new Error('a server in memory did not answer at once') };

/** Performs the call now. In-memory servers have their reply ready before the next event fires. */
function performNow(perform: () => unknown): () => Outcome {
  let outcome = unanswered;
  try {
    const value = perform();
    if (value instanceof Promise) {
      value.then(
        (settled: unknown) => (outcome = { value: settled }),
        (error: unknown) => (outcome = { error }),
      );
    } else outcome = { value };
  } catch (error) {
    outcome = { error };
  }
  return () => outcome;
}
