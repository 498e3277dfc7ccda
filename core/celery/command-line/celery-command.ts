// Finds `celery worker` or `celery beat` in the command of a container, and reads its options.
import { assignment, printableValueOf, simpleCommandsOf, type Variables } from './shell-commands.ts';

/** The fields of a container that show how it starts Celery. */
export interface Container {
  readonly command?: readonly string[] | undefined;
  readonly args?: readonly string[] | undefined;
}

export interface CeleryCommand {
  /** Undefined if the command does not show it. */
  readonly role: 'worker' | 'beat' | undefined;
  /** The command, if a script or a program of the app starts Celery. Empty for the image's own. */
  readonly script: string | undefined;
  /** The options by their long names. An option without a value has an empty one. */
  readonly options: ReadonlyMap<string, string>;
  /** The settings that follow the options, such as `worker.max_tasks_per_child=10`. */
  readonly settings: readonly string[];
  /** The words that start Celery, such as `uv run celery`. */
  readonly program: readonly string[];
  /** The other commands of the shell script. */
  readonly others: readonly (readonly string[])[];
}

const longNames: Readonly<Record<string, string>> = {
  '-A': '--app',
  '-b': '--broker',
  '-Q': '--queues',
  '-X': '--exclude-queues',
  '-c': '--concurrency',
  '-P': '--pool',
  '-n': '--hostname',
  '-B': '--beat',
  '-l': '--loglevel',
  '-f': '--logfile',
  '-I': '--include',
  '-s': '--schedule',
  '-D': '--detach',
  '-q': '--quiet',
  '-C': '--no-color',
  '-S': '--statedb',
  '--maxtasksperchild': '--max-tasks-per-child',
  '--discard': '--purge',
};
/** `shape` splits a word into an option, = and a value. For Celery, the = in -Q=mail is part of the value. */
const celerySyntax = { names: longNames, shape: /^(--[^=]+|-\w)((?<!^-\w)=|)(.*)$/s };
const airflowSyntax = {
  names: { ...longNames, '-q': '--queues', '-a': '--autoscale', '-H': '--hostname', '-l': '--logfile' },
  shape: /^(--[^=]+|-\w)(=?)(.*)$/s,
};
const takesNoValue =
  /^(-E|--(without-.*|beat|detach|quiet|no-color|skip-checks|(task-)?events|purge|discard|disable-prefetch))$/;
/** Celery reads each option from a variable too. These are the options of a worker that a pool sets or refuses. */
export const optionVariables: Readonly<Record<string, string>> = Object.fromEntries(
  'queues exclude-queues concurrency autoscale pool prefetch-multiplier max-tasks-per-child max-memory-per-child beat purge'
    .split(' ')
    .map((name) => [`--${name}`, `CELERY_WORKER_${name.toUpperCase().replaceAll('-', '_')}`]),
);
const setting = /^[\w.]+=/;
const isCelery = (word: string): boolean => /(^|\/)celery$/.test(word) && !assignment.test(word);

export function celeryCommandsOf(container: Container, variables: Variables): readonly CeleryCommand[] {
  const commands = simpleCommandsOf([...(container.command ?? []), ...(container.args ?? [])], variables);
  const all = commands.map((words, at) => {
    const read = readCommand(words);
    const exported = [...commands.slice(0, at).filter(([first]) => first === 'export'), read.program].flat();
    const assigned = exported.flatMap((word) => {
      const [, name, value] = assignment.exec(word) ?? [];
      return name === undefined ? [] : [[name, { value }] as const];
    });
    return {
      ...read,
      options: new Map([
        ...(read.script === undefined ? [] : hiddenOptionsOf(variables)),
        ...variableOptionsOf(read, new Map([...variables, ...assigned])),
        ...read.options,
      ]),
      others: commands.filter((each) => each !== words),
    };
  });
  const visible = all.filter(({ role }) => role !== undefined);
  if (visible.length > 0) return visible;
  const named = all.findLast(({ script = '' }) => /worker|celery/.test(script) && !script.startsWith('echo'));
  return named === undefined ? all.slice(-1) : [named];
}

/** A value that is not known becomes `$NAME`. Of two variables for one option, the later one wins. */
function variableOptionsOf({ role, script }: Omit<CeleryCommand, 'others'>, variables: Variables) {
  const names = [
    ['--app', 'CELERY_APP'] as const,
    // A script may mean anything by APP.
    ...(script === undefined ? [['--app', 'APP'] as const] : []),
    ...Object.entries(role === 'beat' ? { '--scheduler': 'CELERY_BEAT_SCHEDULER' } : optionVariables),
  ];
  return names.flatMap(([option, name]) =>
    optionOf(option, variables.has(name) ? (printableValueOf(name, variables) ?? `$${name}`) : ''),
  );
}

/** No option if the value of its variable is empty, or turns a flag off. */
function optionOf(option: string, value: string): readonly (readonly [string, string])[] {
  if (takesNoValue.test(option)) return /^(1|true|t|yes|y|on)$/i.test(value.trim()) ? [[option, '']] : [];
  return value === '' ? [] : [[option, value]];
}

/** By convention, a script starts a beat if a variable such as CELERY_WORKER_BEAT_ENABLED says so. */
function hiddenOptionsOf(variables: Variables): readonly (readonly [string, string])[] {
  return [...variables.keys()]
    .filter((name) => /CELERY_+WORKER_(BEAT_ENABLED|(ENABLE|WITH)_BEAT)$/.test(name))
    .flatMap((name) => optionOf('--beat', printableValueOf(name, variables) ?? ''));
}

function readCommand(words: readonly string[]): Omit<CeleryCommand, 'others'> {
  // In `gosu celery celery worker`, the first is a user.
  const at = words.findIndex((word, index) => isCelery(word) && !isCelery(words[index + 1] ?? ''));
  const program = words.slice(0, at + 1);
  const isAirflow = words.some((word) => word.endsWith('airflow'));
  const { options, operands } = parseOptions(words.slice(at + 1), isAirflow ? airflowSyntax : celerySyntax);
  // The image's ENTRYPOINT may be celery.
  const isVisible = (at >= 0 || /^(-A|--app)/.test(words.join())) && !/^(echo|printf)\b/.test(words.join());
  const role = (['worker', 'beat'] as const).find((each) => isVisible && each === operands[0]);
  const isOwnProgram =
    !options.has('--app') && /[^-]\S \S*celery$/.test(program.filter((word) => word !== 'exec').join(' '));
  if (isAirflow) options.set('--app', 'airflow.providers.celery.executors.celery_executor.app');
  const extra = role === undefined ? [] : operands.slice(1);
  const settings = extra.filter((word) => setting.test(word));
  for (const word of extra.filter((each) => !setting.test(each))) options.set(word, '');
  if (role !== undefined && !isOwnProgram) return { role, options, settings, program, script: undefined };
  return { role, options, settings, program: [], script: words.join(' ') };
}

function parseOptions(words: readonly string[], { names, shape }: typeof celerySyntax) {
  const options = new Map<string, string>();
  const operands: string[] = [];
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, given, equals, attached = ''] = shape.exec(word) ?? [];
    if (given !== undefined) {
      const option = names[given] ?? given;
      const value = equals === '=' ? attached : takeValue(option, attached, rest);
      // A manifest may have an option and its value in one word, as in "-A shop".
      options.set(option, option.endsWith('queues') ? value : value.trim());
    } else if (!['', '--'].includes(word)) operands.push(word);
  }
  return { options, operands };
}

function takeValue(option: string, attached: string, rest: string[]): string {
  if (!takesNoValue.test(option)) return attached !== '' || rest[0]?.startsWith('-') ? attached : (rest.shift() ?? '');
  // Short options may be joined, as in -EB.
  if (attached !== '') rest.unshift(`-${attached}`);
  return '';
}
