// Wraps the progress display of `arpeggio run` so that it can be paused while a debugger, such as pdb, uses the
// terminal.
import { setTimeout as after } from 'node:timers/promises';
import type { LogEntry } from './log-line.ts';
import type { RunDisplay } from './run-display.ts';

/** How long to wait for pending lines. It must exceed the throttle delay of `LineDisplay`. */
const flushDelayMs = 40;

/** A display that buffers logs and messages while it is paused. */
export class YieldingDisplay implements RunDisplay {
  readonly #make: () => RunDisplay;
  readonly #isLive: boolean;
  #display: RunDisplay;
  #held: LogEntry[] | undefined;
  #said: string[] = [];

  /** `isLive` means that the display redraws in place, so it has to be recreated below the debugger's output. */
  constructor(make: () => RunDisplay, isLive: boolean) {
    this.#make = make;
    this.#isLive = isLive;
    this.#display = make();
  }

  show(): void {
    if (this.#held === undefined) this.#display.show();
  }

  log(entry: LogEntry): void {
    if (this.#held === undefined) this.#display.log(entry);
    else this.#held.push(entry);
  }

  say(text: string): void {
    if (this.#held === undefined) this.#display.say(text);
    else this.#said.push(text);
  }

  end(): void {
    this.resume();
    this.#display.end();
  }

  /** Pauses the display. Resolves once it has stopped writing. */
  async yield(): Promise<void> {
    this.#held = [];
    if (this.#isLive) this.#display.end();
    else await after(flushDelayMs);
  }

  resume(): void {
    const held = this.#held;
    if (held === undefined) return;
    this.#held = undefined;
    if (this.#isLive) this.#display = this.#make();
    for (const entry of held) this.log(entry);
    for (const text of this.#said.splice(0)) this.say(text);
    this.show();
  }
}
