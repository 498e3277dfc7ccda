/**
 * HTTP header that turns a worker's `GET /healthz` into a readiness probe, which asks whether the worker is online.
 */
export const readinessHeader = 'arpeggio-readiness';
