// An in-memory store for large values, which simulated tasks pass by reference. It never fails.
import type { JsonText } from '#core/base/json-text.ts';
import type { PayloadLimits } from '#core/base/payload-limits.ts';
import { resolveReferences, type ListSources } from '#core/celery/values/list-parts.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { Violation } from '../oracle/violation.ts';

/**
 * The payload limits of a world with a value store. They are low, so that short lists are already passed by reference.
 */
export const shortLists: PayloadLimits = { resultBytes: 1_000, listBytes: 1_500, byReference: 'ForTasks' };

export class FakeValues {
  readonly #texts = new Map<string, JsonText>();

  /** Stores the text, and returns its URL. */
  put(text: JsonText): string {
    const url = `memory://values/run/${this.#texts.size}`;
    this.#texts.set(url, text);
    return url;
  }

  readonly stored: ListSources['stored'] = ({ url }) => {
    const text = this.#texts.get(url);
    return text === undefined ? Promise.reject(new Violation('P4', `nobody stored ${url}`)) : Promise.resolve(text);
  };

  /** Returns the run with all references resolved, as if every result had been stored in Redis. */
  async filledIn(run: StoredRun): Promise<StoredRun> {
    if (this.#texts.size === 0) return run;
    const kept = new Map(run.kept);
    const sources = { stored: this.stored, kept: () => Promise.reject(new Violation('P4', 'a run keeps a range')) };
    for (const [at, text] of kept) if (typeof text === 'string') kept.set(at, await resolveReferences(text, sources));
    return { ...run, kept };
  }
}
