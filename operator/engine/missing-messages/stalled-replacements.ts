// Detects lost tasks in a replacement. A task that calls Celery's `self.replace()` leaves its step waiting for other
// tasks, the parts; if one of those vanishes, the step would wait forever.
import { decodeOpenParts } from '#core/tasks/attempts/open-parts.ts';
import { mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { Outstanding } from '../run/outstanding.ts';
import type { MissingMessage } from './missing-message.ts';

/** A worker updates the record of open parts every three seconds while it runs one of them. */
const stalledAfterMs = 10_000;

/** A replacement whose open parts have not changed for a while. */
export interface StalledReplacement {
  readonly step: Outstanding;
  /** The parts without a SUCCESS, and the step itself, whose id the parts have in the schedule. */
  readonly sought: readonly Outstanding[];
  /** A part that should have reported its end, and has not succeeded. */
  readonly awaited: Outstanding;
  readonly hasFailed: boolean;
}

interface PartsSnapshot {
  readonly fields: ReadonlyMap<string, string>;
  readonly sinceMs: number;
}

/** Finds the steps whose replacement has stopped making progress. */
export class StalledReplacements {
  readonly #ports: Pick<RunPorts, 'clock' | 'results'>;
  #snapshots = new Map<string, PartsSnapshot>();

  constructor(ports: Pick<RunPorts, 'clock' | 'results'>) {
    this.#ports = ports;
  }

  /**
   * Returns the stalled replacements. Pass all steps that are currently replaced. Throws what the result store throws.
   */
  async findAmong(replaced: readonly Outstanding[]): Promise<readonly StalledReplacement[]> {
    const before = this.#snapshots;
    const nowMs = this.#ports.clock.nowMs();
    const read = await this.#read(replaced);
    const stalled: StalledReplacement[] = [];
    this.#snapshots = new Map();
    for (const [index, step] of replaced.entries()) {
      const fields = read[index] ?? new Map<string, string>();
      const last = before.get(step.id);
      const snapshot = last !== undefined && areSame(last.fields, fields) ? last : { fields, sinceMs: nowMs };
      this.#snapshots.set(step.id, snapshot);
      if (nowMs - snapshot.sinceMs >= stalledAfterMs) stalled.push(...(await this.#stalled(step, fields)));
    }
    return stalled;
  }

  /**
   * The replacements of which no task can be found. Their parts are read once more, because one may have ended while the
   * queues were searched. Throws what the result store throws.
   */
  async lost(
    stalled: readonly StalledReplacement[],
    missing: readonly MissingMessage[],
  ): Promise<readonly MissingMessage[]> {
    const found = new Map(missing.map((each) => [each.outstanding, each]));
    const vanished = stalled.filter(({ sought }) => sought.every((each) => found.has(each)));
    const read = await this.#read(vanished.map(({ step }) => step));
    const lost: MissingMessage[] = [];
    for (const [index, { step, awaited, hasFailed }] of vanished.entries()) {
      const fields = read[index];
      const snapshot = this.#snapshots.get(step.id);
      const part = found.get(awaited);
      if (fields === undefined || snapshot === undefined || part === undefined || !areSame(snapshot.fields, fields))
        continue;
      const [still] = await this.#stalled(step, fields);
      if (still?.awaited.id !== awaited.id) continue;
      lost.push({ ...part, outstanding: step, fate: hasFailed ? 'NoResult' : part.fate, partId: awaited.messageId });
    }
    return lost;
  }

  async #read(steps: readonly Outstanding[]): Promise<readonly ReadonlyMap<string, string>[]> {
    return steps.length === 0 ? [] : ((await this.#ports.results.openParts?.(steps.map(({ id }) => id))) ?? []);
  }

  async #stalled(step: Outstanding, fields: ReadonlyMap<string, string>): Promise<readonly StalledReplacement[]> {
    const parts = decodeOpenParts(fields) ?? [];
    if (parts.length === 0) return [];
    const glances = await this.#ports.results.preview(parts.map(({ id }) => id));
    const open = parts.flatMap(({ id, queue, isEndKnown }, index) => {
      const head = glances[index]?.head;
      if (statusOf(head ?? '') === 'SUCCESS') return [];
      const sought: Outstanding = { ...step, id: `${step.id} ${id}`, messageId: id, queue };
      return [{ sought, isEndKnown, hasFailed: head !== undefined && mayHaveEnded(head) }];
    });
    const awaited = open.find(({ hasFailed }) => hasFailed) ?? open.find(({ isEndKnown }) => isEndKnown);
    if (awaited === undefined) return [];
    const sought = [step, ...open.map((each) => each.sought)];
    return [{ step, sought, awaited: awaited.sought, hasFailed: awaited.hasFailed }];
  }
}

function areSame(one: ReadonlyMap<string, string>, other: ReadonlyMap<string, string>): boolean {
  return one.size === other.size && [...one].every(([field, value]) => other.get(field) === value);
}
