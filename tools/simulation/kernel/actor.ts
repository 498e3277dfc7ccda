// An actor is a process in the simulation, such as an operator, a worker or a server. Every scheduled event belongs to
// one, so killing or pausing the actor drops or defers its events.

/** What an actor does when one of its events fires. */
export interface Action {
  /** `Io` is a request or reply in transit. `Timer` is a wait for time to pass. */
  readonly kind: 'Io' | 'Timer';
  readonly what: string;
  readonly run: () => void;
}

/**
 * Once an actor is dead, its replies, timers and notifications are dropped. While it is paused they are deferred, and
 * all fire together when it resumes.
 */
export class Actor {
  readonly name: string;
  /** The number of calls that it has made, for tests that crash it at a given call. */
  effects = 0;
  readonly deferred: Action[] = [];
  #state: 'Alive' | 'Paused' | 'Dead' = 'Alive';

  constructor(name: string) {
    this.name = name;
  }

  get state(): 'Alive' | 'Paused' | 'Dead' {
    return this.#state;
  }

  get isDead(): boolean {
    return this.#state === 'Dead';
  }

  kill(): void {
    this.#state = 'Dead';
    this.deferred.length = 0;
  }

  pause(): void {
    if (this.#state === 'Alive') this.#state = 'Paused';
  }

  /** Returns the deferred actions, which the timeline schedules again. */
  resume(): readonly Action[] {
    if (this.#state !== 'Paused') return [];
    this.#state = 'Alive';
    return this.deferred.splice(0);
  }
}
