// Explains why a task's child process died: its exit code or signal, and whether the kernel's OOM killer did it, judged
// by the cgroup's kill counter.
import { constants } from 'node:os';
import {
  exitCodeCause,
  signalCause,
  formatMemoryLimit,
  outOfMemoryCause,
  unknownCause,
} from '#core/deaths/death-cause.ts';
import type { Outcome } from '#core/execution/outcome.ts';
import { Cgroup } from '../cgroup.ts';

type Lost = Extract<Outcome, { kind: 'Lost' }>;

/** Takes the arguments of a child's `exit` event, and returns the outcome of its task. */
export type ChildDeath = (code: number | null, signal: NodeJS.Signals | null) => Lost;

/** The kernel only counts its kills, so each kill is attributed to one death. */
export class ChildDeaths {
  readonly #cgroup: Cgroup;
  #explainedKills = 0;

  /** `read` returns the text of a file, or '' if there is none. */
  constructor(read?: (path: string) => string) {
    this.#cgroup = new Cgroup(read);
  }

  /** Call this when a child starts a task. Earlier kills are not attributed to it. */
  watch(): ChildDeath {
    const before = this.#cgroup.oomKills();
    return (code, signal) => {
      const known = Math.max(before, this.#explainedKills);
      const isOutOfMemory = signal === 'SIGKILL' && this.#cgroup.oomKills() > known;
      if (isOutOfMemory) this.#explainedKills = known + 1;
      const cause = isOutOfMemory
        ? `${outOfMemoryCause(this.#limitText())}, ${describeExit(code, signal)}`
        : describeExit(code, signal);
      return { kind: 'Lost', message: `Worker exited prematurely: ${cause}`, isOutOfMemory, cause };
    };
  }

  #limitText(): string | undefined {
    const bytes = this.#cgroup.limitBytes();
    return bytes === undefined ? undefined : formatMemoryLimit(bytes);
  }
}

function describeExit(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal !== null) return signalCause(constants.signals[signal], signal);
  return code === null ? unknownCause : exitCodeCause(code);
}
