/**
 * HTTP header that turns a worker's `GET /healthz` into a readiness probe, which asks whether the worker is online. It
 * is not a separate path, because older worker images respond to other paths with 404, and their pods would never
 * become ready.
 */
export const readinessHeader = 'arpeggio-readiness';
