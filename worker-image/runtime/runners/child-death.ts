// Explains why a task's child process died: its exit code or signal, and whether the kernel's OOM killer did it, judged
// by the cgroup's kill counter.
import { readFileSync } from 'node:fs';
import { constants } from 'node:os';
import {
  exitCodeCause,
  signalCause,
  formatMemoryLimit,
  outOfMemoryCause,
  unknownCause,
} from '#core/deaths/death-cause.ts';
import type { Outcome } from '#core/execution/outcome.ts';

type Lost = Extract<Outcome, { kind: 'Lost' }>;

/** Takes the arguments of a child's `exit` event, and returns the outcome of its task. */
export type ChildDeath = (code: number | null, signal: NodeJS.Signals | null) => Lost;

interface CgroupMemory {
  /** How many processes of this cgroup the OOM killer has killed. */
  readonly kills: number;
  readonly limit: string | undefined;
}

/** The kernel only counts its kills, so each kill is attributed to one death. */
export class ChildDeaths {
  readonly #read: (path: string) => string;
  #explainedKills = 0;

  /** `read` returns the text of a file, or '' if there is none. */
  constructor(read: (path: string) => string = readFileOrEmpty) {
    this.#read = read;
  }

  /** Call this when a child starts a task. Earlier kills are not attributed to it. */
  watch(): ChildDeath {
    const before = this.#readCgroupMemory()?.kills ?? 0;
    return (code, signal) => {
      const memory = signal === 'SIGKILL' ? this.#readCgroupMemory() : undefined;
      const known = Math.max(before, this.#explainedKills);
      const isOutOfMemory = memory !== undefined && memory.kills > known;
      if (isOutOfMemory) this.#explainedKills = known + 1;
      const cause = isOutOfMemory
        ? `${outOfMemoryCause(memory.limit)}, ${describeExit(code, signal)}`
        : describeExit(code, signal);
      return { kind: 'Lost', message: `Worker exited prematurely: ${cause}`, isOutOfMemory, cause };
    };
  }

  /** A container sees its own cgroup as the root, although `/proc` may name its whole path. */
  #readCgroupMemory(): CgroupMemory | undefined {
    const cgroupText = this.#read('/proc/self/cgroup');
    for (const { line, root, events, limit } of cgroupVersions) {
      const path = line.exec(cgroupText)?.[1];
      for (const folder of path === undefined ? [] : [root + path, root]) {
        const kills = /^oom_kill (\d+)$/m.exec(this.#read(`${folder}/${events}`))?.[1];
        if (kills === undefined) continue;
        const bytes = Number(this.#read(`${folder}/${limit}`));
        return { kills: Number(kills), limit: bytes > 0 && bytes < 2 ** 60 ? formatMemoryLimit(bytes) : undefined };
      }
    }
    return undefined;
  }
}

const cgroupVersions = [
  {
    line: /^\d+:memory:(.*)$/m,
    root: '/sys/fs/cgroup/memory',
    events: 'memory.oom_control',
    limit: 'memory.limit_in_bytes',
  },
  { line: /^0::(.*)$/m, root: '/sys/fs/cgroup', events: 'memory.events', limit: 'memory.max' },
] as const;

function describeExit(code: number | null, signal: NodeJS.Signals | null): string {
  if (signal !== null) return signalCause(constants.signals[signal], signal);
  return code === null ? unknownCause : exitCodeCause(code);
}

function readFileOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
