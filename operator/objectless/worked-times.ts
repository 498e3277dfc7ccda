import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import { slotBytes, slotStates, type Slots } from '#core/workflow/state/slots.ts';

interface Timed {
  readonly run: ObjectlessRun;
  readonly slots: Slots | undefined;
}

interface Worked {
  readonly ms: number;
  /** When a task of the run was last seen running, if that was at the latest look. */
  readonly runningAtMs?: number;
}

/**
 * Adds up for how long runs had a task running, from looks at their slots. Time in a queue and countdowns do not count. A
 * new leader counts from zero.
 */
export class WorkedTimes {
  #worked = new Map<string, Worked>();

  /** Returns those of the runs that have worked for long enough. Others keep their times while `isKnown` says so. */
  look<T extends Timed>(runs: readonly T[], isKnown: (uid: string) => boolean, nowMs: number): T[] {
    const worked = new Map<string, Worked>();
    for (const [uid, { ms }] of this.#worked) if (ms > 0 && isKnown(uid)) worked.set(uid, { ms });
    const long = runs.filter(({ run: { metadata, objectless }, slots }) => {
      const { ms = 0, runningAtMs = nowMs } = this.#worked.get(metadata.uid) ?? {};
      const next = hasRunning(slots) ? { ms: ms + nowMs - runningAtMs, runningAtMs: nowMs } : { ms };
      worked.set(metadata.uid, next);
      return next.ms > 0 && next.ms >= (objectless.workflowAfterMs ?? 0);
    });
    this.#worked = worked;
    return long;
  }
}

function hasRunning(slots: Slots = new Uint8Array()): boolean {
  for (let at = 0; at < slots.length; at += slotBytes) if (slots[at] === slotStates.Running) return true;
  return false;
}
