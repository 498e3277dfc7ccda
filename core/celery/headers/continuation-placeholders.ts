// Messages from the engine carry no chain, callbacks or chord, but Celery tasks may inspect or change them. So the
// launcher gives a running task placeholders for them (`python/arpeggio_launcher/request_placeholders/`), and reports with the
// result what the task changed. This file defines the header and the result fields for that.

/**
 * Our messages carry no chain, callbacks or chord. The launcher stands in for them while a task runs
 * (`python/arpeggio_launcher/request_placeholders/`), and reports beside the result what the task did with them.
 */

/**
 * Message header that says how many steps and callbacks follow, their ids and results, and whether the task may add to
 * its chord.
 */
export const followsHeader = 'arpeggio_follows';
/** A field of a stored result: which of `chain` and `callbacks` the task cleared, separated by a space. */
export const clearedField = 'arpeggio_cleared';
/** A field of a stored result: the list of the values of the tasks that were added with `add_to_chord`. */
export const addedField = 'arpeggio_added';

export type Clearable = 'chain' | 'callbacks';

const clearable: readonly Clearable[] = ['chain', 'callbacks'];

/** Undefined if the field names nothing that can be cleared. */
export function decodeCleared(field: unknown): readonly Clearable[] | undefined {
  const cleared = typeof field === 'string' ? clearable.filter((name) => field.split(' ').includes(name)) : [];
  return cleared.length === 0 ? undefined : cleared;
}
