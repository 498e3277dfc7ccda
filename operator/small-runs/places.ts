import { guestsInWindow } from '../runs/window/bid.ts';
import type { Window } from '../runs/window/window.ts';

/**
 * `Held`: due, and without a place in the window. `Sent`: in its queue or at a worker; `Ahead` counts those of them once
 * more that overtook others. `Resting`: a worker has put it off until a retry. `Scheduled`: its time has not come.
 */
export type PlaceKind = 'Held' | 'Sent' | 'Ahead' | 'Resting' | 'Scheduled';

/** Where tasks are. Only held ones are told apart by priority. */
export interface Place {
  readonly kind: PlaceKind;
  /** The name on the wire. */
  readonly queue: string;
  readonly priority: number;
  tasks: number;
}

interface Placed {
  places: readonly Place[];
}

/** The places of one queue. */
interface QueuePlaces<Run> extends Readonly<Record<Exclude<PlaceKind, 'Held'>, Place>> {
  /** By priority. The runs stand in the order in which their tasks became due, as messages do in Celery's queues. */
  readonly lines: Map<number, { readonly place: Place; readonly runs: Set<Run> }>;
  /** How many sent tasks the window knows of, and how many held ones the ledger has. */
  toldSent: number;
  toldHeld: number;
}

/** A run may send so many of its tasks that are held in this place. The first `ahead` of them overtake others. */
export interface Grant<Run> {
  readonly run: Run;
  readonly place: Place;
  readonly count: number;
  readonly ahead: number;
}

/** Counts where the tasks of all small runs are, and bids for them in the window as if they were one run. */
export class Places<Run extends Placed> {
  readonly #window: Window;
  readonly #queues = new Map<string, QueuePlaces<Run>>();

  constructor(window: Window, ledger: ReadonlyMap<string, number>) {
    this.#window = window;
    window.assign(guestsInWindow, guestsInWindow);
    for (const [queue, held] of ledger) this.#of(queue).toldHeld = held;
  }

  at(kind: PlaceKind, queue: string, priority = 0): Place {
    const places = this.#of(queue);
    if (kind !== 'Held') return places[kind];
    const line = places.lines.get(priority) ?? { place: { kind, queue, priority, tasks: 0 }, runs: new Set<Run>() };
    places.lines.set(priority, line);
    return line.place;
  }

  /** A run keeps its position in a line while it has any task there. */
  move(run: Run, places: readonly Place[]): void {
    for (const place of run.places) {
      place.tasks -= 1;
      if (place.kind === 'Held' && !places.includes(place)) this.#lineAt(place)?.delete(run);
    }
    for (const place of places) {
      place.tasks += 1;
      if (place.kind === 'Held') this.#lineAt(place)?.add(run);
    }
    run.places = places;
  }

  /** Asks the window for places, and gives them to the runs whose turn it is. Call `giveBackUnused` after sending. */
  grants(most: number): readonly Grant<Run>[] {
    this.#tellSent();
    const wanted = new Map<string, Map<number, number>>();
    for (const [queue, { lines }] of this.#queues)
      for (const [priority, { place }] of lines)
        if (place.tasks > 0)
          wanted.set(queue, (wanted.get(queue) ?? new Map<number, number>()).set(priority, place.tasks));
    this.#window.request(guestsInWindow, wanted);
    const grants: Grant<Run>[] = [];
    let left = most;
    for (const [queue, counts] of wanted)
      for (const priority of counts.keys()) {
        const count = this.#window.grant(guestsInWindow, queue, priority, left);
        if (count > 0) this.#share(this.at('Held', queue, priority), count, grants);
        left -= count;
      }
    return grants;
  }

  giveBackUnused(): void {
    for (const [queue, places] of this.#queues) {
      const unused = places.toldSent - places.Sent.tasks;
      if (unused <= 0) continue;
      this.#window.giveBack(guestsInWindow, queue, unused);
      places.toldSent -= unused;
    }
  }

  /** The numbers of held tasks that have changed since the last call. */
  ledgerChanges(): readonly (readonly [queue: string, held: number])[] {
    const changes: (readonly [string, number])[] = [];
    for (const [queue, places] of this.#queues) {
      let held = 0;
      for (const { place } of places.lines.values()) held += place.tasks;
      if (held !== places.toldHeld) changes.push([queue, held]);
      places.toldHeld = held;
    }
    return changes;
  }

  scheduled(): ReadonlyMap<string, number> {
    const counts = [...this.#queues].map(([queue, { Scheduled }]) => [queue, Scheduled.tasks] as const);
    return new Map(counts.filter(([, tasks]) => tasks > 0));
  }

  close(): void {
    this.#window.drop(guestsInWindow);
  }

  #share(place: Place, granted: number, grants: Grant<Run>[]): void {
    this.#of(place.queue).toldSent += granted;
    let [left, ahead] = [granted, this.#window.grantAhead(guestsInWindow, place.queue, granted)];
    for (const run of this.#lineAt(place) ?? []) {
      const count = Math.min(left, run.places.filter((each) => each === place).length);
      grants.push({ run, place, count, ahead });
      [left, ahead] = [left - count, ahead - count];
      if (left === 0) return;
    }
  }

  /** There are more than the window has granted after a change of leader or of a route. */
  #tellSent(): void {
    let areMore = false;
    for (const [queue, places] of this.#queues) {
      const ended = places.toldSent - places.Sent.tasks;
      if (ended > 0) this.#window.noteEnded(guestsInWindow, queue, ended, places.Ahead.tasks);
      areMore ||= ended < 0;
      places.toldSent = places.Sent.tasks;
    }
    if (areMore)
      this.#window.setInFlight(
        guestsInWindow,
        new Map([...this.#queues].map(([queue, { Sent }]) => [queue, Sent.tasks])),
      );
  }

  #lineAt({ queue, priority }: Place): Set<Run> | undefined {
    return this.#of(queue).lines.get(priority)?.runs;
  }

  #of(queue: string): QueuePlaces<Run> {
    const known = this.#queues.get(queue);
    if (known !== undefined) return known;
    const at = (kind: PlaceKind): Place => ({ kind, queue, priority: 0, tasks: 0 });
    const kinds = { Sent: at('Sent'), Ahead: at('Ahead'), Resting: at('Resting'), Scheduled: at('Scheduled') };
    const places: QueuePlaces<Run> = { ...kinds, lines: new Map(), toldSent: 0, toldHeld: 0 };
    this.#queues.set(queue, places);
    return places;
  }
}
