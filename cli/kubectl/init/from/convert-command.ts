// Translates the command of a Celery worker into fields of a WorkerPool.
import { posix } from 'node:path';
import { optionVariables } from '#core/celery/command-line/celery-command.ts';
import { isCredential } from '#core/celery/command-line/credentials.ts';
import { assignment } from '#core/celery/command-line/shell-commands.ts';
import { isUnresolved, workerSettingsOf } from '#core/celery/command-line/worker-settings.ts';
import { workerOptions } from '#core/celery/settings/worker-options.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import type { Process } from './find-workers.ts';
import { allOf, decision, remark, type Notice, type WithNotices } from '../notices.ts';
import { shellVariable } from './running-workers.ts';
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
  /** The folder that the command changes to. */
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
/** Commands without an effect on the worker. */
const needlessLine = /^(set .*|echo [^$`]*|sleep \d+|)$/;
/** Programs that start Python as they start Celery. */
const runners =
  /^(\S*\/)?((uv|poetry|pipenv|pdm|conda|pixi) run\b|ddtrace-run|newrelic-admin|opentelemetry-instrument|nice)/;
/** Variables of a running worker that are safe to print. */
const printableVariable = /^(PYTHON[A-Z]+|\w+_(SETTINGS|CONFIG)_MODULE|DJANGO_CONFIGURATION|L(ANG|C_\w+)|TZ)$/;

export function convertCommand(worker: Process): WithNotices<ConvertedCommand> {
  const { options, script, settings } = worker.command;
  const { unresolved, pool, maxTasksPerChild, maxKibibytesPerChild, ...fields } = workerSettingsOf(worker.command);
  const start = convertStart(worker);
  const args = allOf([...options].map(([option, value]) => argumentsOf(option, value, worker)));
  const passed = settings.filter((each) => script === undefined && !isUnresolved(each) && !isCredential('', each));
  const global = [...globalOptions].flatMap(([option, name]) =>
    options.has(option) && script === undefined ? [{ option, name, value: options.get(option) || 'true' }] : [],
  );
  const unknown = [
    ...unresolved,
    ...global.filter(({ value }) => isUnresolved(value)).map(({ option, value }) => `${option} ${value}`),
    ...settings.filter((each) => script === undefined && !passed.includes(each)),
  ];
  const variables = global.flatMap(({ name, value }) => (isUnresolved(value) ? [] : [{ name, value }]));
  const queues = unresolved.some((each) => /^\S+queues /.test(each)) ? undefined : fields.queues;
  const celery = withoutDefaults({
    pool,
    maxTasksPerChild,
    maxMemoryPerChild: maxKibibytesPerChild && `${maxKibibytesPerChild}Ki`,
    args: [...args.value.flat(), ...(passed.length === 0 ? [] : ['--', ...passed])],
  });
  return {
    value: { ...start.value, ...fields, queues, celery, env: [...start.value.env, ...variables] },
    notices: [
      ...args.notices,
      ...start.notices,
      ...decision(
        unknown.length > 0 && `${unknown.join(', ')} is not carried over: init cannot tell or print its value.`,
      ),
      ...remark(
        options.has('--autoscale') && '--autoscale: concurrency is its maximum, because a pool scales by pods.',
      ),
      ...defaultNotices(worker),
    ],
  };
}

/** The image, or a source that init cannot read, may set a variable for which the script has a default. */
function defaultNotices({ container, variables, running }: Process): readonly Notice[] {
  const names = [...container.command, ...container.args].join(' ').match(/(?<=\$\{)\w+(?=:?[-=])/g) ?? [];
  const unset = names.filter((name) => running?.command === undefined && !variables.has(name));
  return remark(unset.length > 0 && `init found no variable ${unset.join(', ')}, and took the command's default.`);
}

function argumentsOf(option: string, value: string, worker: Process): WithNotices<readonly string[]> {
  if (fieldOptions.test(option) || globalOptions.has(option) || option === '--without-gossip')
    return { value: [], notices: [] };
  // Kubernetes replaces $(NAME) in arguments.
  const word = value.replaceAll(/\$[{(]?(\w+)[})]?/g, (all, name: string) =>
    worker.variables.has(name) ? `\0(${name})` : all,
  );
  const why = isUnresolved(option + word) ? 'init cannot tell its value' : whyNotPassed(option, word, worker);
  // An unknown word such as $OPTIONS may stand for any option.
  const notice = isUnresolved(option) ? decision : remark;
  if (why !== undefined)
    return { value: [], notices: notice(`Not carried over: the option ${`${option} ${value}`.trim()}: ${why}.`) };
  const words = [option, word.replaceAll('\0', '$')].filter(Boolean);
  return { value: option.startsWith('--') ? [words.join('=')] : words, notices: [] };
}

function whyNotPassed(option: string, value: string, { command: { script }, container }: Process): string | undefined {
  const known = workerOptions.find(({ names }) => names.includes(option));
  if (isCredential(option, value)) return 'it has a credential; write $(VARIABLE) for that in celery.args';
  if (known === undefined)
    return script === undefined && option.startsWith('-') ? undefined : 'Celery does not have it';
  if (option === '--logfile' && !container.volumeMounts.some(({ mountPath }) => value.startsWith(mountPath)))
    return "the file is on no volume, so the worker logs to the container's output instead";
  if (known.verdict === 'Refused') return known.wayOut;
  if (known.verdict === 'Works') return undefined;
  return /^--[ug]id/.test(option)
    ? 'set runAsUser and securityContext.runAsGroup'
    : "a pool's beat keeps its state in Redis";
}

/** Converts what precedes Celery's options: the directory, variables, a virtualenv and wrappers. */
function convertStart(worker: Process) {
  const { script, program, others, options } = worker.command;
  const commands = [...others, ...stepsOfStartScript(worker), program].map(splitAssignments);
  const assigned = commands.flatMap(({ assignments }) => assignments);
  const env = assigned.filter(({ name, value }) => !isUnresolved(value) && !isCredential(name, value));
  const unknown = assigned.filter((each) => !env.includes(each)).map(({ name }) => name);
  const lines = commands.slice(0, -1).map(({ words }) => words.map(shellQuote).join(' '));
  const cd = /^cd (\/[^\s']*)$/;
  const activate = /^(?:\.|source) ([^\s']*bin\/)activate$/;
  const [folder, virtualenv] = [cd, activate].map((shape) =>
    lines.map((line) => shape.exec(line)?.[1]).findLast(Boolean),
  );
  const { python, wrapper } = pythonOf(splitAssignments(program).words, worker.running?.process?.python, virtualenv);
  const left = [...lines, wrapper].filter((line) => ![cd, activate, needlessLine].some((shape) => shape.test(line)));
  const { workingDir = folder, variables } = convertWorkdir(options.get('--workdir'));
  const value = {
    env: [...env, ...variables],
    python,
    workingDir,
    // Only an ENTRYPOINT that gets a whole command is known to run its arguments.
    usesEntrypoint: worker.container.command.length === 0 && program.length > 0 && worker.startScript === undefined,
    isPartial: left.length > 0 || (script ?? worker.startScript) !== undefined,
  };
  return { value, notices: startNotices(worker, left, unknown) };
}

function convertWorkdir(workdir: string | undefined) {
  if (workdir === undefined || isUnresolved(workdir)) return { variables: [] };
  return posix.isAbsolute(workdir)
    ? { workingDir: workdir, variables: [] }
    : { variables: [{ name: 'CELERY_WORKDIR', value: workdir }] };
}

function splitAssignments(command: readonly string[]) {
  const needed = command.filter((word) => !needlessWord.test(word));
  const count = [...needed, ''].findIndex((word) => !assignment.test(word));
  const assignments = needed.slice(0, count).map((word) => {
    const [, name = '', value = ''] = assignment.exec(word) ?? [];
    return { name, value };
  });
  return { assignments, words: needed.slice(count) };
}

/** What a script has done to the running worker, as shell commands. A value that may be secret stays unresolved. */
function stepsOfStartScript({ running, startScript, command }: Process): readonly (readonly string[])[] {
  if (startScript === undefined || running?.process === undefined) return [];
  const { variables, folder } = running.process;
  const changed = Object.entries(variables).filter(([name, value]) => running.container.variables[name] !== value);
  const virtualenv = changed.find(([name]) => name === 'VIRTUAL_ENV')?.[1];
  return [
    changed
      .filter(([name]) => !shellVariable.test(name) && !Object.values(optionVariables).includes(name))
      .map(([name, value]) => `${name}=${printableVariable.test(name) ? value : `$${name}`}`),
    folder === '' || command.options.has('--workdir') ? [] : ['cd', folder],
    virtualenv === undefined ? [] : ['.', `${virtualenv}/bin/activate`],
  ];
}

function startNotices(
  { startScript, command }: Process,
  left: readonly string[],
  unknown: readonly string[],
): readonly Notice[] {
  const advice =
    "Move what the worker needs into env, initContainers, or the image's ENTRYPOINT with celery.keep: [Entrypoint].";
  const skipped = [...left, ...(startScript === undefined ? [] : [startScript || "the image's ENTRYPOINT and CMD"])];
  return [
    ...decision(unknown.length > 0 && `the command sets ${unknown.join(', ')}. Add to env what the worker needs.`),
    ...decision(
      skipped.length > 0 && `the command also runs this, and the pool does not: ${skipped.join('; ')}. ${advice}`,
    ),
    ...decision(isUnresolved(command.options.get('--workdir') ?? '') && 'set workingDir to the value of --workdir.'),
  ];
}

function pythonOf(program: readonly string[], interpreter = '', virtualenv = '') {
  const isModule = program.at(-2) === '-m';
  const start = isModule
    ? Math.max(
        0,
        program.findLastIndex((word) => word.includes('python')),
      )
    : -1;
  const own = isModule
    ? program.slice(start, -2).map((word) => word.replace(/^python/, `${virtualenv}python`))
    : [pythonOfScript(program.at(-1), interpreter, virtualenv)];
  const before = program.slice(0, start);
  if (runners.test(before.join(' '))) return { python: [...before, ...own], wrapper: '' };
  return { python: own.join() === 'python' ? undefined : own, wrapper: before.join(' ') };
}

/** `interpreter` is that of the running worker. */
function pythonOfScript(path: string | undefined, interpreter: string, virtualenv: string): string {
  // The scripts of `pip --user` and of the system's Python have no `python` beside them.
  const folder = /^(?!\/usr\/(local\/)?bin\/|.*\/\.local\/bin\/)(.*\/)celery$/.exec(path ?? '')?.[2] ?? virtualenv;
  // Nor have those of `pip --prefix`, which only the running worker shows.
  return /^\/.*python/.test(interpreter) && !interpreter.startsWith(folder) ? interpreter : `${folder}python`;
}
