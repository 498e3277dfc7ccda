/**
 * The task name of the wrapper signature with which `arpeggio/client` gives a step a `name` and `dependsOn`, which
 * Celery does not have. Its `kwargs` are these two and `element`, the wrapped signature. It is a wrapper because an
 * older operator would ignore unknown options and run the member too early. For the same reason, it wraps a composite
 * with limits such as `maxFailures`.
 */
export const stepTask = 'arpeggio.step';
