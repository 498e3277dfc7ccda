/**
 * With this header, `GET /healthz` asks whether the worker is online. It is no path of its own, because older worker
 * images answer every other path with 404, and their pods would never be ready.
 */
export const readinessHeader = 'arpeggio-readiness';
