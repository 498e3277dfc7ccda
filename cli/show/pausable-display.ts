// Wraps the progress display of `arpeggio run` so that it can be paused while a debugger, such as pdb, uses the
// terminal.
import { setTimeout as after } from 'node:timers/promises';
import type { LogEntry } from './log-line.ts';
import type { RunDisplay } from './run-display.ts';

/** How long to wait for pending lines. It must exceed the throttle delay of `LineDisplay`. */
const flushDelayMs = 40;

/** A display that buffers logs and messages while it is paused. */
export class PausableDisplay implements RunDisplay {
  readonly #make: () => RunDisplay;
  readonly #isLive: boolean;
  #display: RunDisplay;
  #bufferedLogs: LogEntry[] | undefined;
  #bufferedMessages: string[] = [];

  /** `isLive` means that the display redraws in place, so it has to be recreated below the debugger's output. */
  constructor(make: () => RunDisplay, isLive: boolean) {
    this.#make = make;
    this.#isLive = isLive;
    this.#display = make();
  }

  show(): void {
    if (this.#bufferedLogs === undefined) this.#display.show();
  }

  log(entry: LogEntry): void {
    if (this.#bufferedLogs === undefined) this.#display.log(entry);
    else this.#bufferedLogs.push(entry);
  }

  say(text: string): void {
    if (this.#bufferedLogs === undefined) this.#display.say(text);
    else this.#bufferedMessages.push(text);
  }

  end(): void {
    this.resume();
    this.#display.end();
  }

  /** Pauses the display. Resolves once it has stopped writing. */
  async pause(): Promise<void> {
    this.#bufferedLogs = [];
    if (this.#isLive) this.#display.end();
    else await after(flushDelayMs);
  }

  resume(): void {
    const buffered = this.#bufferedLogs;
    if (buffered === undefined) return;
    this.#bufferedLogs = undefined;
    if (this.#isLive) this.#display = this.#make();
    for (const entry of buffered) this.log(entry);
    for (const text of this.#bufferedMessages.splice(0)) this.say(text);
    this.show();
  }
}
