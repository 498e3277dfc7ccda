/** Something that a user can see of a run. The model and the real run each make a list of them. */
export interface Fact {
  readonly atMs: number;
  readonly text: string;
  /** Of an errback: the type of the error that it got. The model lists all that the manual allows, or none if it allows any. */
  readonly errors?: readonly string[];
}

export interface Call {
  readonly path: string;
  readonly item: number | undefined;
  readonly task: string;
  readonly args: readonly unknown[];
  readonly attempt: number;
  readonly atMs: number;
  readonly endMs: number;
  readonly outcome: string;
  readonly errors?: readonly string[];
}

export function callText({ path, item, task, args, attempt }: Omit<Call, 'atMs' | 'endMs' | 'outcome'>): string {
  return `${path} item ${item ?? '-'} attempt ${attempt}: ${task}(${JSON.stringify(args).slice(1, -1)})`;
}

/** The begin and the end of every call also fix how many members are under way at any moment. */
export function factsOfCall(call: Call): Fact[] {
  const { atMs, endMs, outcome, errors = [] } = call;
  // A message that is withdrawn at the moment when it was sent may or may not reach a worker.
  if (endMs === atMs) return [];
  return [
    { atMs, text: `${callText(call)} begins`, errors },
    { atMs: endMs, text: `${callText(call)} ${outcome}` },
  ];
}

/** The facts that only one side has, the earliest first. */
export function differences(expected: readonly Fact[], seen: readonly Fact[]): Fact[] {
  const choices = ({ errors = [] }: Fact): number => errors.length || 1000;
  const left = expected.toSorted((a, b) => choices(a) - choices(b));
  const unexpected = seen.filter((fact) => {
    const at = left.findIndex((one) => allows(one, fact));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
  const told = (side: string) => (fact: Fact) => ({ ...fact, text: `only ${side}: ${fact.text}` });
  return [...left.map(told('the model')), ...unexpected.map(told('the run'))].toSorted((a, b) => a.atMs - b.atMs);
}

function allows({ atMs, text, errors = [] }: Fact, seen: Fact): boolean {
  if (atMs !== seen.atMs || text !== seen.text) return false;
  return errors.length === 0 || errors.includes(seen.errors?.[0] ?? '');
}
