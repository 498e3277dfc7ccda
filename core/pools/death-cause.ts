// Formats the cause of a worker's death, such as "out of memory (limit 256Mi)", and finds it again in an error message.
// The cause is embedded in errors, so everything that shows an error shows it.

/**
 * Why a process or a pod died, as a phrase that can follow a colon. `python/arpeggio_launcher/endings/killed_child.py`
 * uses the same phrases.
 */
export type DeathCause = string;

export const unknownCause: DeathCause = 'cause unknown';

/** `limit` is a quantity such as `256Mi`. Undefined if none is set. */
export function outOfMemoryCause(limit: string | undefined): DeathCause {
  return `out of memory (${limitText(limit)})`;
}

/** For a container that was killed without a reported reason: container runtimes sometimes miss the kernel's OOM event. */
export function unexplainedKillCause(limit: string | undefined): DeathCause {
  return `${signalCause(9)}, ${exitCodeCause(137)}, probably for lack of memory (${limitText(limit)}; Kubernetes gave no reason)`;
}

function limitText(limit: string | undefined): string {
  return limit === undefined ? 'no limit is set' : `limit ${limit}`;
}

/** Joins the causes of several deaths, the earliest first, dropping consecutive repeats. */
export function joinDeathCauses(causes: readonly DeathCause[]): DeathCause {
  return causes.filter((cause, at) => cause !== causes[at - 1]).join(', then ');
}

/** The exception types whose messages contain a cause. */
export const deathErrorTypes: ReadonlySet<string> = new Set(['WorkerLost', 'WorkerLostError', 'PoisonMessage']);

const causePattern =
  /out of memory \((?:limit [\w.]+|no limit is set)\)|signal \d+ \(SIG\w+\)(?:, exit code 137, probably for lack of memory)?|exit ?code \d+|server [\w-]+ went down|its pod was (?:deleted|evicted|preempted)|(?:spot )?node [\w.-]+ (?:shut down|was lost)/;

/** The first cause in the message of such an error, in short form. It never contains user data. */
export function findDeathCause(message: string): DeathCause | undefined {
  return causePattern.exec(message)?.[0];
}

export function isMemoryDeath(cause: DeathCause): boolean {
  return /out of memory|lack of memory/.test(cause);
}

/**
 * The cause of a death as read from Redis. `Awaited`: the operator may still write it. Undefined if it cannot, because
 * the worker did not record its start time.
 */
export type StoredDeathCause = { readonly cause: DeathCause } | 'Awaited' | undefined;

/** How long, and at what interval, a worker polls for the cause of the latest death before it fails a task for good. */
export const deathCauseTimings = { waitMs: 5_000, checkIntervalMs: 200 } as const;

/** Signal names in the order of their numbers on Linux. */
const signalNames =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ'.split(
    ' ',
  );

/** Uses the wording of billiard, which Celery users know. */
export function signalCause(signal: number, name: string | undefined = signalNames[signal - 1]): DeathCause {
  return name === undefined ? `signal ${signal}` : `signal ${signal} (SIG${name.replace(/^SIG/, '')})`;
}

export function exitCodeCause(code: number): DeathCause {
  return `exit code ${code}`;
}

/** Formats a limit in bytes as the Kubernetes quantity that its author most likely wrote. */
export function formatMemoryLimit(bytes: number): string {
  const [unit, size] = units.find(([, each]) => bytes % each === 0) ?? mebibytes;
  return `${Math.round(bytes / size)}${unit}`;
}

const mebibytes = ['Mi', 2 ** 20] as const;
const units = [['Gi', 2 ** 30], mebibytes] as const;
