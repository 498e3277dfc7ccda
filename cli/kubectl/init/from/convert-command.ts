// Translates the command of a Celery worker into fields of a WorkerPool.
import { posix } from 'node:path';
import { isCredential } from '#core/celery/command-line/credentials.ts';
import { assignment } from '#core/celery/command-line/shell-commands.ts';
import { workerOptions } from '#core/celery/settings/worker-options.ts';
import { shellQuote } from '#core/why/suggested-commands.ts';
import type { Process } from './find-workers.ts';
import { withoutDefaults, type Fields } from './workload.ts';

export interface ConvertedCommand {
  readonly app: string | undefined;
  readonly queues: readonly string[] | undefined;
  readonly excludedQueues: readonly string[];
  readonly concurrency: number | undefined;
  readonly prefetch: number | undefined;
  /** Fields of `spec.celery`. */
  readonly celery: Fields;
  readonly python: readonly string[] | undefined;
  readonly usesEntrypoint: boolean;
  readonly workingDir: string | undefined;
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** Whether the pool leaves out a script or a command, which may have set variables. */
  readonly isPartial: boolean;
}

/** The options that become fields, or that the connection and the beat take. */
const fieldOptions =
  /^--(app|(exclude-)?queues|concurrency|autoscale|pool|prefetch-multiplier|max-(tasks|memory)-per-child|workdir|broker|result-backend|beat|scheduler)$/;
const globalOptions = new Map([
  ['--config', 'CELERY_CONFIG_MODULE'],
  ['--loader', 'CELERY_LOADER'],
  ['--skip-checks', 'CELERY_SKIP_CHECKS'],
  ['--quiet', 'CELERY_QUIET'],
  ['--no-color', 'CELERY_NO_COLOR'],
]);
/** Words before a program that a pool has no need for. */
const needlessWord = /(^|\/)(exec|env|export|then|else|do|tini|dumb-init|--)$/;
/** Programs that start Python as they start Celery. */
const runners =
  /^(\S*\/)?((uv|poetry|pipenv|pdm|conda|pixi) run\b|ddtrace-run|newrelic-admin|opentelemetry-instrument|nice)/;
const isUnresolved = (text: string): boolean => /[$`]/.test(text);

export function convertCommand(worker: Process, notes: string[]): ConvertedCommand {
  const { options, script } = worker.command;
  const text = (option: string, shape = /./): string | undefined => {
    const value = options.get(option);
    if (value === undefined || (shape.test(value) && !isUnresolved(value))) return value;
    notes.push(`CHOOSE: ${option} ${value} is not carried over: init cannot tell its value.`);
    return undefined;
  };
  const number = (option: string) => Number.parseInt(text(option, /^[1-9][\d, ]*$/) ?? '', 10) || undefined;
  const names = (option: string) => queueNamesOf(option, options.get(option), notes);
  const kibibytes = number('--max-memory-per-child');
  const start = convertStart(worker, text('--workdir'), notes);
  const variables = [...globalOptions].filter(([option]) => options.has(option) && script === undefined);
  if (options.has('--autoscale')) notes.push('--autoscale: concurrency is its maximum, because a pool scales by pods.');
  notes.push(...defaultNotes(worker), ...hiddenBeatNotes(worker));
  return {
    ...start,
    app: text('--app'),
    queues: names('--queues'),
    excludedQueues: names('--exclude-queues') ?? [],
    concurrency: number('--autoscale') ?? number('--concurrency'),
    prefetch: number('--prefetch-multiplier'),
    celery: withoutDefaults({
      pool: text('--pool')?.replace(/^processes$/, 'prefork'),
      maxTasksPerChild: number('--max-tasks-per-child'),
      maxMemoryPerChild: kibibytes && `${kibibytes}Ki`,
      args: [...options].flatMap(([option, value]) => argumentsOf(option, value, worker, notes)),
    }),
    env: [...start.env, ...variables.map(([option, name]) => ({ name, value: text(option, /^/) || 'true' }))],
  };
}

/** Leaves out only the names that need a shell, such as one with the ordinal of a pod. Undefined if none remains. */
function queueNamesOf(option: string, value: string | undefined, notes: string[]): readonly string[] | undefined {
  const all = value?.match(/(?:\$\([^)]*\)+|\$\{[^}]*\}|`[^`]*`|[^,\s])+/g) ?? [];
  const [known, unknown] = [all.filter((name) => !isUnresolved(name)), all.filter(isUnresolved)];
  if (unknown.length > 0)
    notes.push(`CHOOSE: ${option} ${unknown.join()} is not carried over: init cannot tell its value.`);
  return known.length === 0 ? undefined : known;
}

/** The image, or a source that init cannot read, may set a variable for which the script has a default. */
function defaultNotes({ container, variables }: Process): readonly string[] {
  const names = [...container.command, ...container.args].join(' ').match(/(?<=\$\{)\w+(?=:?[-=])/g) ?? [];
  return names
    .filter((name) => !variables.has(name))
    .map((name) => `CHOOSE: init found no variable ${name}, and took the command's default for it.`);
}

function hiddenBeatNotes({ command: { script, options } }: Process): readonly string[] {
  return [...options.keys()]
    .filter((option) => script !== undefined && /^--(?!without|no)\w+-(beat|scheduler)$/.test(option))
    .map(
      (option) =>
        `CHOOSE: ${option} seems to start a beat, which stops with the old worker. Then add celery.beat, or run that beat separately.`,
    );
}

function argumentsOf(option: string, value: string, { command, variables }: Process, notes: string[]): string[] {
  if (fieldOptions.test(option) || globalOptions.has(option) || option === '--without-gossip') return [];
  // Kubernetes replaces $(NAME) in arguments.
  const word = value.replaceAll(/\$[{(]?(\w+)[})]?/g, (all, name: string) =>
    variables.has(name) ? `\0(${name})` : all,
  );
  const why = isUnresolved(option + word) ? 'init cannot tell its value' : whyNotPassed(option, word, command.script);
  if (why !== undefined) {
    notes.push(`Not carried over: the option ${`${option} ${value}`.trim()}: ${why}.`);
    return [];
  }
  const words = [option, word.replaceAll('\0', '$')].filter(Boolean);
  return option.startsWith('--') ? [words.join('=')] : words;
}

function whyNotPassed(option: string, value: string, script: string | undefined): string | undefined {
  const known = workerOptions.find(({ names }) => names.includes(option));
  if (isCredential(option, value)) return 'it has a credential; write $(VARIABLE) for that in celery.args';
  if (known === undefined)
    return script === undefined && option.startsWith('-') ? undefined : 'Celery does not have it';
  if (known.verdict === 'Refused') return known.wayOut;
  if (known.verdict === 'Works') return undefined;
  return /^--[ug]id/.test(option)
    ? 'set runAsUser and securityContext.runAsGroup'
    : "a pool's beat keeps its state in Redis";
}

/** Converts what precedes Celery's options: the directory, variables, a virtualenv and wrappers. */
function convertStart({ command, container, variables }: Process, workdir: string | undefined, notes: string[]) {
  const { script, program, others } = command;
  const env: { name: string; value: string }[] = [];
  const withoutAssignments = (words: readonly string[]): string[] => {
    const needed = words.filter((word) => !needlessWord.test(word));
    const [, name, value = ''] = assignment.exec(needed[0] ?? '') ?? [];
    if (name === undefined) return needed;
    if (isUnresolved(value) || isCredential(name, value))
      notes.push(`CHOOSE: the command sets ${name}. Add it to env.`);
    else env.push({ name, value });
    return withoutAssignments(needed.slice(1));
  };
  const lines = others.map((words) => withoutAssignments(words).map(shellQuote).join(' '));
  const [cd, activate] = [/^cd (\/[^\s']*)$/, /^(?:\.|source) ([^\s']*bin\/)activate$/];
  const [folder, virtualenv] = [cd, activate].map((shape) =>
    lines.map((line) => shape.exec(line)?.[1]).findLast(Boolean),
  );
  const { python, wrapper } = pythonOf(withoutAssignments(program), virtualenv);
  const left = [...lines, wrapper].filter((line) => ![cd, activate, /^(set .*|)$/].some((shape) => shape.test(line)));
  if (left.length > 0)
    notes.push(
      `CHOOSE: the command also runs this, and the pool does not: ${left.join('; ')}. Move what the worker needs into ` +
        "env, initContainers, or the image's ENTRYPOINT with celery.keep: [Entrypoint].",
    );
  if (script !== undefined) notes.push(scriptNote(script, [...variables.keys()]));
  const isAbsolute = workdir !== undefined && posix.isAbsolute(workdir);
  if (workdir !== undefined && !isAbsolute) env.push({ name: 'CELERY_WORKDIR', value: workdir });
  return {
    env,
    python,
    workingDir: isAbsolute ? workdir : (folder ?? container.workingDir),
    // Only an ENTRYPOINT that gets a whole command is known to run its arguments.
    usesEntrypoint: container.command.length === 0 && program.length > 0,
    isPartial: left.length > 0 || script !== undefined,
  };
}

function scriptNote(script: string, variables: readonly string[]): string {
  const hints = variables.filter((name) => /QUEUE|CONCURRENCY|WORKER/.test(name));
  return (
    `CHOOSE: ${script || "the image's own command"} may hide options of the worker, and the pool does not run it. If it ` +
    'starts no Celery worker, remove this pool and skip its steps. Otherwise compare the app, queues, concurrency and pool type with it' +
    `${hints.length === 0 ? '' : `, and with ${hints.join(', ')}`}. If it also starts a beat, that stops with the old worker.`
  );
}

function pythonOf(program: readonly string[], virtualenv = '') {
  const isModule = program.at(-2) === '-m';
  const start = isModule
    ? Math.max(
        0,
        program.findLastIndex((word) => word.includes('python')),
      )
    : -1;
  // The scripts of `pip --user` and of the system's Python have no `python` beside them.
  const folder =
    /^(?!\/usr\/(local\/)?bin\/|.*\/\.local\/bin\/)(.*\/)celery$/.exec(program.at(-1) ?? '')?.[2] ?? virtualenv;
  const own = isModule
    ? program.slice(start, -2).map((word) => word.replace(/^python/, `${virtualenv}python`))
    : [`${folder}python`];
  const before = program.slice(0, start);
  if (runners.test(before.join(' '))) return { python: [...before, ...own], wrapper: '' };
  return { python: own.join() === 'python' ? undefined : own, wrapper: before.join(' ') };
}
