// Whether the past runs of a namespace are being kept. The operator publishes this in an annotation of its heartbeat,
// where `kubectl arpeggio doctor` reads it.
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';

export const historyHealthAnnotation = 'arpeggio.dev/history';

/** Lost runs are counted until none was lost for this long. */
export const lostRunsKeptDays = 7;

export interface HistoryHealth {
  /** Absent without an archive in PostgreSQL. */
  readonly archive?: {
    /** The runs that wait in Redis to be copied. */
    readonly waiting: number;
    readonly failure?: { readonly message: string; readonly since: string };
  };
  /** The ended runs that were not recorded, or that Redis dropped before the archive had them. */
  readonly lost: number;
}

/** Undefined for the heartbeat of an operator that has nothing to report. */
export function parseHistoryHealth(text: string | undefined): HistoryHealth | undefined {
  const health = fieldsOf(jsonIn(text));
  return typeof health['lost'] === 'number' ? (health as unknown as HistoryHealth) : undefined;
}
