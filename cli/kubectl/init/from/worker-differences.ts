// Compares the running worker of a pool with an old worker, for `can-stop`. No sentence has the value of a variable.
import type { Result } from '#core/base/result.ts';
import { optionVariables } from '#core/celery/command-line/celery-command.ts';
import { isOtherApp } from '#core/celery/command-line/worker-settings.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPool, WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { poolVariables } from '../pool-sections.ts';
import { startsCeleryDirectly, type Process } from './find-workers.ts';
import { showsVariables, type Environment, type RunningContainer, type RunningProcess } from './process-list.ts';
import { celeryProcessesOf, nodeNameOf, shellVariable, type Running } from './running-workers.ts';

export interface OldWorker {
  readonly worker: Process;
  /** Undefined if it is not known. */
  readonly app: string | undefined;
}

interface Side {
  readonly container: RunningContainer;
  readonly process: RunningProcess;
}

const keepCommand = 'follow the workload without celery.app (only if it starts one worker)';

/** Each sentence follows the name of the pool. What is not known is a difference. */
export function differencesOf(
  { worker, app }: OldWorker,
  { spec }: WorkerPool,
  read: Result<RunningContainer, string>,
  accepted: readonly string[],
): readonly string[] {
  const { container, process, command } = { ...worker.running };
  if (container === undefined || process === undefined)
    return ['was not compared: no process of the old worker could be read. If it has no pod, start one'];
  if (!read.ok) return [`was not compared: ${read.error}`];
  const own = workerIn(read.value, process);
  if (own === undefined) return ["was not compared: its pod shows no process like the old worker's"];
  const runsSameCommand = isAttached(spec) && spec.workloadRef?.name === worker.workload.metadata.name;
  return [
    aboutApp(app, own.app, runsSameCommand),
    // The same command may choose another name at each start.
    !(runsSameCommand || accepted.includes('hostname')) && aboutNodeName({ container, process, command }, own),
    aboutUser(process.user, own.process.user, spec),
    ...aboutVariables({ container, process }, own, spec, runsSameCommand || startsCeleryDirectly(worker)),
  ].filter((each) => each !== false);
}

/** A worker that a program of the app starts is recognized by the command line of the old one. */
function workerIn(container: RunningContainer, old: RunningProcess) {
  const found = celeryProcessesOf(container).find(({ command }) => command.role === 'worker');
  const process = found?.process ?? container.processes.find(({ words }) => words.join() === old.words.join());
  return process && { container, process, command: found?.command, app: found?.command.options.get('--app') };
}

function aboutNodeName(...sides: readonly Running[]): string | false {
  const [old = '', own] = sides.map((each) =>
    each.command?.script === undefined ? nodeNameOf(each).replace(each.container.hostname, 'POD') : '@',
  );
  const differ = old !== own && ![old, own].some((name) => name?.startsWith('@'));
  return (
    differ && `shows the app the name ${own}, and the old worker ${old}: ${keepCommand}, or give --accept hostname`
  );
}

function aboutUser(old: number, own: number, { runAsUser }: WorkerPoolSpec): string | false {
  const advice = `set runAsUser to the user that you want, or ${keepCommand}`;
  return ![old, runAsUser].includes(own) && `runs as user ${own}, and the old worker as ${old}: ${advice}`;
}

function aboutApp(old: string | undefined, own: string | undefined, runsSameCommand: boolean): string | false {
  if (old === undefined || own === undefined)
    return !runsSameCommand && `may run another app, because a command names none: ${keepCommand}`;
  return isOtherApp(old, own) && `runs the app ${own}, and the old worker ${old}: correct celery.app`;
}

/** `containersSuffice` says that no start script makes the workers differ more than their containers do. */
function aboutVariables(old: Side, own: Side, { env = [] }: WorkerPoolSpec, containersSuffice: boolean) {
  const areVisible = [old, own].every(({ process }) => showsVariables(process));
  const variablesOf = ({ process, container }: Side): Environment => (areVisible ? process : container).variables;
  const before = variablesOf(old);
  const after = variablesOf(own);
  return [
    !(areVisible || containersSuffice) &&
      `may lack variables of the start script, which a worker's process hides: ${keepCommand}`,
    before['HOME'] !== after['HOME'] &&
      !env.some(({ name }) => name === 'HOME') &&
      'has another HOME than the old worker: add Home to celery.keep, or set HOME in env',
    aboutNames('lacks', namesOnlyIn(before, after), `add them to env, if need be empty, or ${keepCommand}`),
    // The pool has asked for the variables of its container.
    aboutNames(
      'alone has',
      namesOnlyIn(after, { ...before, ...own.container.variables }),
      'its start script sets them',
    ),
  ];
}

function aboutNames(verb: string, names: readonly string[], advice: string): string | false {
  return names.length > 0 && `${verb} the variables ${names.join(', ')}: ${advice}`;
}

/** Leaves out what Kubernetes sets for each Service, and what a pool sets itself or has fields for. */
function namesOnlyIn(one: Environment, other: Environment): readonly string[] {
  const ofPools = [...poolVariables, ...Object.values(optionVariables)];
  const isOfService = (name: string): boolean =>
    `${/^(\w+?)_(SERVICE_(HOST|PORT\w*)|PORT(_\d+_\w+)?)$/.exec(name)?.[1]}_SERVICE_HOST` in one;
  return Object.keys(one).filter(
    (name) => !(name in other || shellVariable.test(name) || ofPools.includes(name) || isOfService(name)),
  );
}
