// What the operator and a worker tell each other about the pod's servers: the sidecars that its tasks cannot run without.

/** The variable with a JSON list of `ServerCheck`. */
export const serversVariable = 'ARPEGGIO_SERVERS';

/** A server's probe, which the worker repeats itself. Without `httpGet` and `grpc`, a connection must succeed. */
export interface ServerCheck {
  readonly name: string;
  readonly port: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
  readonly httpGet?: {
    readonly path: string;
    readonly isTls: boolean;
    readonly headers: Readonly<Record<string, string>>;
  };
  readonly grpc?: { readonly service: string };
}

/** Not the pod's address, at which the proxy of a service mesh would accept every connection. */
export const serverHost = '127.0.0.1';

export const serverTimes = {
  /** How often the worker connects to the port, and probes a server that is down. */
  checkMs: 1_000,
  /** A process that exits may close its connections before its port. So a failed task checks again after this time. */
  exitMs: 200,
  /** An open port that takes longer to accept a connection is slow, and not down. */
  connectMs: 100,
} as const;

/** The server because of which a worker takes no tasks, as its lease reports it. */
export interface DownServer {
  readonly name: string;
  readonly port: number;
  /** False if the port is open, and the probe fails. */
  readonly refuses: boolean;
  /** Whether it has not been ready since the worker started. */
  readonly isStarting: boolean;
}

export function parseDownServer(value: unknown): DownServer | undefined {
  const { name, port, refuses, isStarting } = { ...(value as Readonly<Record<string, unknown>> | undefined) };
  if (typeof name !== 'string' || typeof port !== 'number') return undefined;
  return { name: name.slice(0, 63), port, refuses: refuses === true, isStarting: isStarting === true };
}

/**
 * A task's headers name each worker that died with it as `<podUID>.<n>`, under which Redis has the cause. Workers count
 * from 1, so this number stands for the pod's servers.
 */
export const serverStartNumber = 0;

/** `python/arpeggio_launcher/sidecars/lost_attempts.py` has the same phrase. */
export function serverDeathCause(name: string): string {
  return `server ${name} went down`;
}

/** A task that was lost with a server of its pod. */
export interface ServerSuspect {
  readonly death: string;
  /** The death of which the task was a suspect so far. Its other suspects are cleared. */
  readonly earlierDeath: string | undefined;
  readonly cause: string;
}
