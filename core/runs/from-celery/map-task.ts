/**
 * The task name of the pseudo-signature with which `arpeggio/client` sends a Workflow's `map`, which Celery does not
 * have. Its `kwargs` are `each`, a signature, and optionally `it`, the items, and those of `mapLimitNames`.
 */
export const mapTask = 'arpeggio.map';

/** The `kwargs` that set limits on a map. A group or chord has only the first. */
export const mapLimitNames = ['maxFailures', 'maxParallel', 'batch'] as const;
