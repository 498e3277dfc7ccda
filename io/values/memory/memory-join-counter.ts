// An in-memory `JoinCounter` for local runs and tests: adds up the result sizes of the members of a join (such as a
// chord's header), and reads retained results from the in-memory run store.
import type { JsonText } from '#core/base/json-text.ts';
import { slotOfField } from '#core/runs/workflow/state/retained-field.ts';
import type { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import type { JoinCounter } from '../join-counter.ts';

export class MemoryJoinCounter implements JoinCounter {
  readonly #runs: Pick<MemoryRunStore, 'read'>;
  readonly #counts = new Map<string, number>();

  constructor(runs: Pick<MemoryRunStore, 'read'>) {
    this.#runs = runs;
  }

  count(run: string, key: string, member: string, bytes: number): Promise<number> {
    const ofJoin = `${run} ${key}`;
    const ofMember = `${run} ${member}`;
    const before = this.#counts.get(ofMember) ?? this.#counts.get(ofJoin) ?? 0;
    if (!this.#counts.has(ofMember)) this.#counts.set(ofMember, before).set(ofJoin, before + bytes);
    return Promise.resolve(before);
  }

  async readRetained(uid: string, fields: readonly string[]): Promise<readonly (JsonText | undefined)[]> {
    const run = await this.#runs.read({ uid, run48: '' });
    return fields.map((field) => {
      const text = run?.kept.get(slotOfField(run.maps, field));
      return typeof text === 'string' ? text : undefined;
    });
  }
}
