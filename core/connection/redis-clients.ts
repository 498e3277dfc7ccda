// Tracks from successive readings of `INFO` whether a Redis server refuses new clients at its `maxclients`.

export interface ClientsReading {
  /** `maxclients`. Undefined if the server does not report it. */
  readonly limit: number | undefined;
  /** How many connections the server has refused since it started. */
  readonly rejected: number;
  readonly connected: number;
}

export interface ClientsState extends ClientsReading {
  /** Undefined unless the server counts as refusing. */
  readonly refusedAtMs: number | undefined;
}

/** Celery waits up to 32 s between two attempts to connect. */
const REFUSAL_HOLD_MS = 40_000;

export const clientLimitMessage =
  'refuses new clients because it has reached maxclients: raise maxclients, or run fewer worker pods';

export function nextClientsState(
  previous: ClientsState | undefined,
  reading: ClientsReading,
  nowMs: number,
): ClientsState {
  // Earlier refusals say nothing about a new limit.
  const { rejected = Infinity, refusedAtMs = -Infinity } = previous?.limit === reading.limit ? { ...previous } : {};
  const atMs = reading.rejected > rejected || reading.connected >= (reading.limit ?? Infinity) ? nowMs : refusedAtMs;
  return { ...reading, refusedAtMs: nowMs - atMs < REFUSAL_HOLD_MS ? atMs : undefined };
}

/** Whether the server with the workers' leases, the first of a connection, refuses new clients. */
export function refusesLeaseClients(servers: readonly { readonly refusesClients: boolean }[] | undefined): boolean {
  return servers?.[0]?.refusesClients === true;
}
