/**
 * Why a process or a pod died, in words that fit behind a colon. It travels inside errors, so that whatever shows an error
 * shows the cause. `python/arpeggio_launcher/endings/killed_child.py` uses the same words.
 */
export type DeathCause = string;

export const unknownCause: DeathCause = 'cause unknown';

/** `limit` is a quantity such as `256Mi`. Undefined if none is set. */
export function outOfMemory(limit: string | undefined): DeathCause {
  return `out of memory (${limitText(limit)})`;
}

/** For a container that was killed without a reported reason: container runtimes sometimes miss the kernel's OOM event. */
export function unexplainedKill(limit: string | undefined): DeathCause {
  return `${bySignal(9)}, ${byExitCode(137)}, probably for lack of memory (${limitText(limit)}; Kubernetes gave no reason)`;
}

function limitText(limit: string | undefined): string {
  return limit === undefined ? 'no limit is set' : `limit ${limit}`;
}

/** The causes of several deaths, the earliest first, as one. */
export function causeOfAll(causes: readonly DeathCause[]): DeathCause {
  return causes.filter((cause, at) => cause !== causes[at - 1]).join(', then ');
}

/** The types of the errors that have a cause. */
export const deathTypes: ReadonlySet<string> = new Set(['WorkerLost', 'WorkerLostError', 'PoisonMessage']);

const causeWords =
  /out of memory \((?:limit [\w.]+|no limit is set)\)|signal \d+ \(SIG\w+\)(?:, exit code 137, probably for lack of memory)?|exit ?code \d+|its pod was (?:deleted|evicted|preempted)|(?:spot )?node [\w.-]+ (?:shut down|was lost)/;

/** The first cause that the message of such an error names, in short. It has none of a user's data. */
export function causeIn(message: string): DeathCause | undefined {
  return causeWords.exec(message)?.[0];
}

/** `Awaited`: the operator may still write it. Undefined if it cannot, because the worker did not say when it began. */
export type KeptCause = { readonly cause: DeathCause } | 'Awaited' | undefined;

/** How a worker that gives up a task waits for the cause of the latest death. */
export const causeTimes = { waitMs: 5_000, lookEveryMs: 200 } as const;

/** The numbers on Linux. */
const signalNames =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ'.split(
    ' ',
  );

/** In the words of billiard, which Celery's users know. */
export function bySignal(signal: number, name: string | undefined = signalNames[signal - 1]): DeathCause {
  return name === undefined ? `signal ${signal}` : `signal ${signal} (SIG${name.replace(/^SIG/, '')})`;
}

export function byExitCode(code: number): DeathCause {
  return `exit code ${code}`;
}

/** A limit in bytes, as its author most likely wrote it. */
export function memoryText(bytes: number): string {
  const [unit, size] = units.find(([, each]) => bytes % each === 0) ?? mebibytes;
  return `${Math.round(bytes / size)}${unit}`;
}

const mebibytes = ['Mi', 2 ** 20] as const;
const units = [['Gi', 2 ** 30], mebibytes] as const;
