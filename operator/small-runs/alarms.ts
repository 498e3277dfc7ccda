import type { Clock } from '../runs/ports/run-ports.ts';

/** The clock of this machine and that of Redis may drift apart, so the time is checked now and then. */
const longestMs = 60_000;

export interface Sleeper {
  alarmAtMs: number;
  /** -1 while it has no alarm. */
  alarmIndex: number;
}

/** Wakes sleepers at their times. They stand in a heap with one timer, because a timer for each takes ten times the memory. */
export class Alarms<T extends Sleeper> {
  readonly #heap: T[] = [];
  readonly #clock: Pick<Clock, 'nowMs' | 'after'>;
  readonly #wake: (sleeper: T) => void;
  #timerAtMs = Infinity;
  #stop: () => void = () => undefined;

  constructor(clock: Pick<Clock, 'nowMs' | 'after'>, wake: (sleeper: T) => void) {
    [this.#clock, this.#wake] = [clock, wake];
  }

  /** Replaces the sleeper's alarm. Undefined removes it. */
  set(sleeper: T, atMs: number | undefined): void {
    if (sleeper.alarmIndex !== -1 && sleeper.alarmAtMs === atMs) return;
    this.#remove(sleeper);
    if (atMs === undefined) return;
    sleeper.alarmAtMs = atMs;
    this.#settle(sleeper, this.#heap.push(sleeper) - 1);
    if (atMs < this.#timerAtMs) this.#wait();
  }

  close(): void {
    this.#stop();
    this.#timerAtMs = -Infinity;
  }

  #wait(): void {
    const [nowMs, first] = [this.#clock.nowMs(), this.#heap[0]];
    this.#stop();
    this.#timerAtMs = first === undefined ? Infinity : Math.min(first.alarmAtMs, nowMs + longestMs);
    if (first !== undefined) this.#stop = this.#clock.after(Math.max(0, this.#timerAtMs - nowMs), () => this.#ring());
  }

  #ring(): void {
    const nowMs = this.#clock.nowMs();
    for (let first = this.#heap[0]; first !== undefined && first.alarmAtMs <= nowMs; first = this.#heap[0]) {
      this.#remove(first);
      this.#wake(first);
    }
    this.#wait();
  }

  #remove(sleeper: T): void {
    const index = sleeper.alarmIndex;
    if (index === -1) return;
    sleeper.alarmIndex = -1;
    const last = this.#heap.pop();
    if (last !== undefined && last !== sleeper) this.#settle(last, index);
  }

  /** Puts a sleeper where it belongs, starting from a free index. */
  #settle(sleeper: T, free: number): void {
    const heap = this.#heap;
    const timeAt = (at: number): number => heap[at]?.alarmAtMs ?? Infinity;
    let index = free;
    const moveFrom = (other: number): void => {
      const moved = heap[other] as T;
      [heap[index], moved.alarmIndex, index] = [moved, index, other];
    };
    while (index > 0 && timeAt((index - 1) >> 1) > sleeper.alarmAtMs) moveFrom((index - 1) >> 1);
    for (;;) {
      const child = index * 2 + (timeAt(index * 2 + 2) < timeAt(index * 2 + 1) ? 2 : 1);
      if (timeAt(child) >= sleeper.alarmAtMs) break;
      moveFrom(child);
    }
    [heap[index], sleeper.alarmIndex] = [sleeper, index];
  }
}
