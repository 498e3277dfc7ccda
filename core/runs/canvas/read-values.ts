// Analyses the data flow of a plan (a canvas compiled into a list of steps) to find the tasks whose results the
// operator itself must read, to evaluate a condition or to split them into the items of a map. Other results can be
// passed on by reference. Also finds the tasks that make up the final result.
import { membersOf } from './members.ts';
import { listInputOf, stepAt, type MapStep, type Plan, type PlanStep, type StepInput, type TaskStep } from './plan.ts';

interface ReadTasks {
  readonly all: ReadonlySet<number>;
  readonly split: ReadonlySet<number>;
  readonly byConditions: ReadonlySet<number>;
}

const memo = new WeakMap<Plan, ReadTasks>();

/**
 * The tasks whose results a condition reads, or whose items a map needs. Such a result cannot be passed as a reference.
 */
export function tasksReadByOperator(plan: Plan): ReadonlySet<number> {
  return readTasks(plan).all;
}

/** The tasks whose results the operator splits into items, whatever their size. */
export function tasksSplitByOperator(plan: Plan): ReadonlySet<number> {
  return readTasks(plan).split;
}

/** The tasks whose results a condition reads. */
export function tasksReadByConditions(plan: Plan): ReadonlySet<number> {
  return readTasks(plan).byConditions;
}

function readTasks(plan: Plan): ReadTasks {
  const found = memo.get(plan) ?? findTasks(plan);
  memo.set(plan, found);
  return found;
}

const hasBinaryByPlan = new WeakMap<Plan, boolean>();

export function hasBinaryStep(plan: Plan): boolean {
  const has = hasBinaryByPlan.get(plan) ?? plan.steps.some((step) => step.kind === 'Task' && step.binary === true);
  hasBinaryByPlan.set(plan, has);
  return has;
}

const passedOnMemo = new WeakMap<Plan, ReadonlySet<number>>();

/** Whether another step, a condition or the cache gets the value of a task. The result of the run does not count. */
export function isValuePassedOn(plan: Plan, { index, cache, isValueNeeded }: TaskStep): boolean {
  if (cache !== undefined) return true;
  if (!isValueNeeded || !finalTasks(plan).steps.has(index)) return isValueNeeded;
  const found = passedOnMemo.get(plan) ?? findPassedOn(plan);
  passedOnMemo.set(plan, found);
  return found.has(index);
}

function findPassedOn(plan: Plan): ReadonlySet<number> {
  const tasks = plan.steps.filter((step) => step.kind === 'Task');
  const inputs = new Set(tasks.filter(({ immutable }) => !immutable).map(({ input }) => input));
  const named = tasks
    .flatMap(({ args, kwargs }) => [...args, kwargs].flat())
    .flatMap((part) => (typeof part === 'string' ? [] : part.step));
  const read = [...[...inputs].flatMap((input) => inputSteps(plan, input)), ...named, ...tasksReadByOperator(plan)];
  return new Set(reachableSteps(plan, read, (step) => valueSourcesOf(plan, step)).map(({ index }) => index));
}

const finalTasksMemo = new WeakMap<Plan, FinalTasks>();

export interface FinalTasks {
  readonly steps: ReadonlySet<number>;
  /** Their total number of results, as far as the plan determines it. */
  readonly count: number;
}

/** The tasks whose results make up the result of the run. */
export function finalTasks(plan: Plan): FinalTasks {
  const found = finalTasksMemo.get(plan) ?? findFinal(plan);
  finalTasksMemo.set(plan, found);
  return found;
}

function findFinal(plan: Plan): FinalTasks {
  const tasks = reachableSteps(plan, [0], (step) => valueSourcesOf(plan, step)).filter(({ kind }) => kind === 'Task');
  const timesOf = ({ map }: PlanStep): number => {
    const step = plan.steps[map];
    return step?.kind === 'Map'
      ? (step.over.from === 'Range' && step.loop === undefined ? step.over.stop : 1) * timesOf(step)
      : 1;
  };
  return {
    steps: new Set(tasks.map(({ index }) => index)),
    count: tasks.reduce((sum, each) => sum + timesOf(each), 0),
  };
}

function findTasks(plan: Plan): ReadTasks {
  const tasksIn = (read: (step: PlanStep) => readonly number[]): ReadonlySet<number> => {
    const made = reachableSteps(plan, plan.steps.flatMap(read), (step) => valueSourcesOf(plan, step));
    return new Set(made.filter(({ kind }) => kind === 'Task').map(({ index }) => index));
  };
  const byConditions = tasksIn((step) => readByCondition(plan, step));
  const split = tasksIn((step) => valuesSplitBy(plan, step));
  // The messages of a chunked map return lists, which become one list.
  const chunks = tasksIn((step) => (step.kind === 'Map' && step.chunk !== undefined ? [step.each] : []));
  return { all: new Set([...byConditions, ...split, ...chunks]), split, byConditions };
}

/**
 * All steps reachable from `from`. Iterative, because a long chain of conditional elements would overflow the stack.
 */
function reachableSteps(
  plan: Plan,
  from: readonly number[],
  next: (step: PlanStep) => readonly number[],
): readonly PlanStep[] {
  const seen = new Map<number, PlanStep>();
  const pending = [...from];
  for (let index = pending.pop(); index !== undefined; index = pending.pop()) {
    if (seen.has(index)) continue;
    const step = stepAt(plan, index);
    seen.set(index, step);
    for (const each of next(step)) pending.push(each);
  }
  return [...seen.values()];
}

function readByCondition(plan: Plan, { when, input }: PlanStep): readonly number[] {
  return [
    ...(when?.condition.resultNames.flatMap((name) => when.steps.get(name) ?? []) ?? []),
    ...(when?.condition.usesResult === true ? inputSteps(plan, input) : []),
  ];
}

/** The steps whose values must be split into items for this step. */
function valuesSplitBy(plan: Plan, step: PlanStep): readonly number[] {
  if (step.kind !== 'Map' || step.over.from !== 'Input') return [];
  const { named } = step.over;
  return named?.field === undefined ? splitFor(plan, step) : [named.step];
}

/** A step, and how many levels of lists in its value are split. */
type Split = readonly [step: number, levels: number];

/**
 * The tasks whose values a map has to split. The engine builds the list of a group itself, so it need not parse those
 * items, unless the map unpacks them or a nested map splits them.
 */
function splitFor(plan: Plan, map: MapStep): readonly number[] {
  const tasks: number[] = [];
  const seen = new Set<string>();
  const pending = [...splitInput(plan, listInputOf(map), map.unpack ? Infinity : 1)];
  for (let split = pending.pop(); split !== undefined; split = pending.pop()) {
    if (seen.has(split.join())) continue;
    seen.add(split.join());
    const step = stepAt(plan, split[0]);
    const levels = split[1];
    if (step.kind === 'Task') tasks.push(step.index);
    const inner = isList(step)
      ? splitItems(membersOf(step), levels)
      : membersOf(step)
          .slice(-1)
          .map((last): Split => [last, levels]);
    for (const each of [...inner, ...(mayPassInputThrough(step) ? splitInput(plan, step.input, levels) : [])])
      pending.push(each);
  }
  return tasks;
}

function splitInput(plan: Plan, input: StepInput, levels: number): readonly Split[] {
  if (input.from === 'Step') return [[input.step, levels]];
  if (input.from === 'Pass')
    return [[input.loop + 1, levels], ...splitInput(plan, stepAt(plan, input.loop).input, levels)];
  if (input.from !== 'Item') return splitItems(inputSteps(plan, input), levels);
  const map = stepAt(plan, input.map);
  const isOverInput = map.kind === 'Map' && map.over.from === 'Input';
  return isOverInput ? splitInput(plan, listInputOf(map), levels + 1) : [];
}

/**
 * The splits for steps whose values the engine collects into a list: one level fewer, because that list needs no
 * parsing.
 */
function splitItems(steps: readonly number[], levels: number): readonly Split[] {
  return levels > 1 ? steps.map((step) => [step, levels - 1]) : [];
}

/** Whether the value of an element is the list of the values of its members. */
export function isList(step: PlanStep): boolean {
  return step.kind === 'Group' || (step.kind === 'Map' && step.loop === undefined);
}

/** The steps whose values make up the value of this one. */
export function valueSourcesOf(plan: Plan, step: PlanStep): readonly number[] {
  const members = membersOf(step);
  const parts = step.kind === 'Chain' || step.kind === 'Chord' ? members.slice(-1) : members;
  return [...parts, ...(mayPassInputThrough(step) ? inputSteps(plan, step.input) : [])];
}

/** An element that `when` skips passes its input on, and so does an empty chain. */
function mayPassInputThrough(step: PlanStep): boolean {
  return step.when !== undefined || (step.kind === 'Chain' && step.members.length === 0);
}

export function inputSteps(plan: Plan, input: StepInput): readonly number[] {
  switch (input.from) {
    case 'Nothing':
    case 'Failure':
      return [];
    case 'Step':
      return [input.step];
    case 'Steps':
      return input.steps;
    case 'Header': {
      const chord = stepAt(plan, input.chord);
      return chord.kind === 'Chord' ? chord.header : [];
    }
    case 'Pass':
      return [input.loop + 1, ...inputSteps(plan, stepAt(plan, input.loop).input)];
    case 'Item': {
      const map = stepAt(plan, input.map);
      return inputSteps(plan, map.kind === 'Map' ? listInputOf(map) : map.input);
    }
  }
}
