// Parses the command line of `arpeggio` (`run`, `check`, `init` and the others) into a typed `Command`.
import { CommanderError, type Command as Parser } from 'commander';
import { parseDurationMs } from '#core/base/duration.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { defined } from '#core/base/defined.ts';
import type { SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import { Unusable } from './exit-code.ts';
import { buildCliProgram } from './program.ts';
import { version } from './version.ts';

const outputs = ['json', 'text', 'status', 'failures'] as const;
export type Output = (typeof outputs)[number];
const graphs = ['text', 'mermaid', 'none'] as const;
export type GraphStyle = (typeof graphs)[number];

/** A parsed command line. */
export type Command = PrintCommand | RunCommand | CheckCommand | InitCommand | FromCeleryCommand;

/** Asks for the help or the version. */
interface PrintCommand {
  readonly does: 'Print';
  readonly text: string;
}

export interface RunCommand {
  readonly does: 'Run';
  /** `-` for stdin. */
  readonly file: string;
  /** The file is a run saved by `kubectl arpeggio pull`. Only the tasks that did not succeed on the cluster are run. */
  readonly isPulled?: true;
  readonly tasks: readonly string[];
  /** The Celery app, as for `celery -A`. */
  readonly app?: string;
  readonly python?: string;
  /** Opens pdb when a Python task raises. */
  readonly stopsAtExceptions?: boolean;
  /** The name of the Workflow to run, if the file has several. */
  readonly name: string | undefined;
  /** The values of template parameters, each as `NAME=VALUE`. */
  readonly parameters?: readonly string[];
  /** The answers to `wait` steps, from `--signal` and `--fail-signal`. */
  readonly signals?: readonly SignalContent[];
  /** The scheduled day or time for which a CronWorkflow runs. */
  readonly at?: string;
  /** Runs tasks with `cache` even if a result is cached. */
  readonly noCache?: true;
  /** The file that persists the cache between runs. */
  readonly cacheFile?: string;
  /** Maximum number of concurrent tasks. Defaults to the number of processors. */
  readonly concurrency: number | undefined;
  readonly output: Output;
  readonly isQuiet: boolean;
  readonly timeoutMs: number | undefined;
}

export interface CheckCommand {
  readonly does: 'Check';
  readonly files: readonly string[];
  readonly tasks: readonly string[];
  /** The Celery app, as for `celery -A`. */
  readonly app?: string;
  readonly python?: string;
  readonly graph: GraphStyle;
  readonly output: 'text' | 'json';
}

export interface InitCommand {
  readonly does: 'Init';
  readonly tasks: readonly string[];
  /** The name of the queue, the pool and the Workflow. Defaults to the name of the package. */
  readonly name: string | undefined;
  readonly image: string | undefined;
  readonly workerImage: string | undefined;
}

export interface FromCeleryCommand {
  readonly does: 'FromCelery';
  /** `-` for stdin. */
  readonly file: string;
  /** The name of the Workflow. Defaults to the name of the file. */
  readonly name: string | undefined;
  /** Set if the canvas was written for RabbitMQ, whose priorities are in the opposite order. */
  readonly isForRabbit?: true;
  /** Set to convert the entries of `beat_schedule` to CronWorkflows. */
  readonly isForBeat?: true;
}

/** The options of all commands, as commander names them. */
type Options = Readonly<
  Partial<
    Record<'app' | 'python' | 'name' | 'at' | 'from' | 'cacheFile' | 'concurrency' | 'output' | 'timeout', string> &
      Record<'graph' | 'broker' | 'image' | 'workerImage', string> &
      Record<'tasks' | 'parameter' | 'signal' | 'failSignal', readonly string[]> &
      Record<'pdb' | 'cache' | 'quiet' | 'beat', boolean>
  >
>;

const parsers: ReadonlyMap<string, (values: Options, positionals: readonly string[]) => Command> = new Map(
  Object.entries({
    run: parseRunCommand,
    check: parseCheckCommand,
    'from-celery': parseFromCeleryCommand,
    init: parseInitCommand,
  }),
);
const commands = [...parsers.keys(), 'help', 'version'];

/** Throws `Unusable` with a message that names the bad argument and how to fix it. */
export function parseCommand(argv: readonly string[]): Command {
  const [word = 'help', ...rest] = argv;
  if (word === 'help') return parseCommand([...rest.slice(0, 1), '--help']);
  if (['version', '-v', '--version'].includes(word)) return { does: 'Print', text: `${version()}\n` };
  const parse = parsers.get(word);
  if (parse === undefined && word !== '-h' && word !== '--help') throw new Unusable(unknownCommand(word));
  let text = '';
  const program = buildCliProgram((printed) => (text += printed));
  const parsed = readOptions(program, word, rest);
  return parse && parsed ? parse(parsed.opts(), parsed.args) : { does: 'Print', text };
}

/** Returns the subcommand with its options, or undefined if commander has printed the help instead. */
function readOptions(program: Parser, word: string, rest: readonly string[]): Parser | undefined {
  try {
    return program.parse([word, ...rest], { from: 'user' }).commands.find((each) => each.name() === word);
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return undefined;
    const [problem = '', suggestion] = error.message.replace('error: ', '').split(/\n\(Did you mean (.*)\)/);
    const advice =
      suggestion === undefined ? `arpeggio ${word} --help lists the options` : `did you mean ${suggestion}`;
    throw new Unusable(`${problem}; ${advice}`);
  }
}

function unknownCommand(word: string): string {
  if (/\.(ya?ml|json)$/.test(word))
    return `${word} is a file, not a command: use arpeggio run ${word}, or arpeggio check ${word}`;
  const near = nearestWord(word, commands);
  return (
    `there is no command ${word}; ` +
    (near === undefined ? `the commands are ${commands.join(', ')}` : `did you mean ${near}?`)
  );
}

function parseRunCommand(values: Options, positionals: readonly string[]): Command {
  const files = [...(values.from === undefined ? [] : [values.from]), ...positionals];
  const [file, ...others] = files;
  if (file === undefined) throw new Unusable('arpeggio run needs a FILE, or - for stdin');
  if (others.length > 0)
    throw new Unusable(`arpeggio run takes one FILE and was given ${files.join(', ')}; run them one by one`);
  return {
    does: 'Run',
    file,
    ...(values.from === undefined ? {} : { isPulled: true }),
    tasks: values.tasks ?? [],
    ...defined({ app: values.app, python: values.python, stopsAtExceptions: values.pdb }),
    name: values.name,
    ...(values.parameter === undefined ? {} : { parameters: values.parameter }),
    ...defined({ at: values.at, cacheFile: values.cacheFile, noCache: values.cache === false || undefined }),
    ...signalsOf(values.signal, values.failSignal),
    concurrency: wholeNumber('--concurrency', values.concurrency),
    output: oneOf('--output', values.output, outputs) ?? 'json',
    isQuiet: values.quiet === true,
    timeoutMs: durationMs('--timeout', values.timeout),
  };
}

/** Each option is `NAME=TEXT`, or `NAME` alone. */
function signalsOf(sent: readonly string[] = [], failed: readonly string[] = []): Pick<RunCommand, 'signals'> {
  const parts = (option: string): (string | undefined)[] => option.split(/=(.*)/s);
  const signals = [
    ...sent.map(parts).map(([signal = '', value]) => ({ signal, ...defined({ text: value }) })),
    ...failed.map(parts).map(([signal = '', reason]) => ({ signal, fail: reason || 'failed by --fail-signal' })),
  ];
  const repeated = signals.find(({ signal }, at) => signals.findIndex((each) => each.signal === signal) < at);
  if (repeated !== undefined) throw new Unusable(`the signal ${repeated.signal} is given twice; remove one`);
  return signals.length === 0 ? {} : { signals };
}

function parseCheckCommand(values: Options, positionals: readonly string[]): Command {
  if (positionals.length === 0) throw new Unusable('arpeggio check needs at least one FILE, or - for stdin');
  return {
    does: 'Check',
    files: positionals,
    tasks: values.tasks ?? [],
    ...defined({ app: values.app, python: values.python }),
    graph: oneOf('--graph', values.graph, graphs) ?? 'text',
    output: oneOf('--output', values.output, ['text', 'json'] as const) ?? 'text',
  };
}

function parseFromCeleryCommand(values: Options, positionals: readonly string[]): Command {
  const [file, ...others] = positionals;
  if (file === undefined) throw new Unusable('arpeggio from-celery needs a FILE, or - for stdin');
  if (others.length > 0)
    throw new Unusable(`arpeggio from-celery takes one FILE and was given ${positionals.join(', ')}`);
  const { broker = 'redis' } = values;
  if (!/^(redis|rabbitmq)$/i.test(broker)) throw new Unusable(`--broker is ${broker}; write redis or rabbitmq`);
  const { name, beat } = values;
  if (beat === true && name !== undefined)
    throw new Unusable('--name is for a canvas; with --beat, each CronWorkflow has the name of its entry');
  const isForRabbit = !/^redis$/i.test(broker);
  return { does: 'FromCelery', file, name, ...(isForRabbit && { isForRabbit }), ...(beat && { isForBeat: beat }) };
}

function parseInitCommand(values: Options, positionals: readonly string[]): Command {
  if (positionals.length > 0)
    throw new Unusable(
      `arpeggio init takes no ${positionals.join(' ')}; run it in the project's folder. For the image of a Celery app, use kubectl arpeggio init`,
    );
  const { tasks = [], name, image, workerImage } = values;
  if (name !== undefined && !/^[a-z\d]([a-z\d-]{0,38}[a-z\d])?$/.test(name))
    throw new Unusable(`--name is ${name}; use at most 40 lowercase letters, digits and -`);
  if (image !== undefined && !/^[\w./:-]+:(?!latest$)[\w.-]+$/.test(image))
    throw new Unusable(
      `--image is ${image}; give a name with a tag other than latest, such as registry.example/shop:1`,
    );
  return { does: 'Init', tasks, name, image, workerImage };
}

function oneOf<T extends string>(option: string, value: string | undefined, known: readonly T[]): T | undefined {
  if (value === undefined) return undefined;
  const found = known.find((each) => each === value);
  if (found !== undefined) return found;
  throw new Unusable(`${option} is ${value}; give ${known.slice(0, -1).join(', ')} or ${known.at(-1) ?? ''}`);
}

const maxConcurrency = 1_000;

function wholeNumber(option: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const number = Number(value);
  if (/^[0-9]+$/.test(value) && number >= 1 && number <= maxConcurrency) return number;
  throw new Unusable(`${option} is ${value}; give a whole number from 1 to ${maxConcurrency}`);
}

function durationMs(option: string, value: string | undefined): number | undefined {
  if (value === undefined) return undefined;
  const ms = parseDurationMs(value);
  if (ms !== undefined && ms > 0) return ms;
  throw new Unusable(`${option} is ${value}; give a duration such as 90s, 1h30m or 2d`);
}
