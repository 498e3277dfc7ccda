// Parses the journal of the Celery endurance test: a file to which every task appends a line when it begins and when it
// ends.

/** One execution of a task. */
export interface Call {
  /** Identifies the container start in which it ran: `<pod UID>.<n>`. */
  readonly start: string;
  readonly beganMs: number;
  /** Absent while it has not ended. */
  readonly endedMs?: number;
}

/** The calls by their key, in the order in which they began. A line is `began|ended KEY START MILLISECONDS`. */
export function readCalls(text: string): ReadonlyMap<string, readonly Call[]> {
  const calls = new Map<string, Call[]>();
  for (const line of text.split('\n')) {
    const [what, key, start = '', at] = line.split(' ');
    if (key === undefined) continue;
    const known = calls.get(key) ?? [];
    calls.set(key, known);
    const open = known.findIndex((call) => call.start === start && call.endedMs === undefined);
    if (what === 'began') known.push({ start, beganMs: Number(at) });
    else if (open !== -1) known[open] = { ...known[open]!, endedMs: Number(at) };
  }
  return calls;
}
