// Decides which containers of an app are Celery workers, and which are its beat.
import { celeryCommandsOf, type CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import type { Variables } from '#core/celery/command-line/shell-commands.ts';
import { Unusable } from '../../../exit-code.ts';
import type { Source } from './read-objects.ts';
import { variablesOf } from './variables.ts';
import { titleOf, workloadsOf, type Container, type Workload } from './workload.ts';

/** A container, and one of the commands that it runs. */
export interface Process {
  readonly workload: Workload;
  readonly container: Container;
  readonly variables: Variables;
  readonly command: CeleryCommand;
}

export interface FoundProcesses {
  readonly workers: readonly Process[];
  readonly beats: readonly Process[];
  /** The titles of the workloads that have neither. */
  readonly skipped: readonly string[];
}

const otherPrograms =
  /flower|exporter|redis|valkey|rabbitmq|nginx|[gu]+[nv]icorn|uwsgi|sidekiq|dramatiq|\b(rq|rqworker|node|npm|php|java)\b/i;

/** `isCeleryApp` says that the user has named an app. Throws `Unusable`. */
export function findWorkers({ name, objects, selected }: Source, isCeleryApp: boolean): FoundProcesses {
  const workloads = workloadsOf(objects).filter(
    ({ spec }) => spec.template.metadata.labels['app.kubernetes.io/managed-by'] !== 'arpeggio',
  );
  const all = workloads.flatMap((workload) =>
    workload.spec.template.spec.containers.flatMap((container) => {
      const variables = variablesOf(container, objects);
      return celeryCommandsOf(container, variables).map((command) => ({ workload, container, variables, command }));
    }),
  );
  const mayGuess = isCeleryApp || selected !== undefined || /celery|broker|amqp|redis/i.test(JSON.stringify(objects));
  const roleOf = (each: Process) => each.command.role ?? (mayGuess ? guessRole(each, all) : undefined);
  const candidates = all.filter(({ workload }) => [undefined, titleOf(workload)].includes(selected));
  const titles = [...new Set(candidates.map(({ workload }) => titleOf(workload)))];
  const workers = candidates.filter((each) => roleOf(each) === 'worker');
  if (workers.length === 0 && isCeleryApp && titles.length === 1)
    workers.push(...candidates.slice(0, 1).filter((each) => roleOf(each) === undefined));
  if (workers.length === 0)
    throw new Unusable(
      `${name} has no Celery worker (workloads: ${titles.join(', ') || 'none'}); if a script starts one, give only its Deployment, and the Celery app with --app`,
    );
  const beats = all.filter(
    (each) =>
      (roleOf(each) === 'beat' || (roleOf(each) === 'worker' && each.command.options.has('--beat'))) &&
      workers.some((worker) => isSameApp(worker, each)),
  );
  const used = new Set([...workers, ...beats].map(({ workload }) => titleOf(workload)));
  return { workers, beats, skipped: titles.filter((title) => !used.has(title)) };
}

export function isSameApp(one: Process, other: Process): boolean {
  // A namespace may have two releases of one app.
  const releases = [one, other].flatMap(
    ({ workload }) => workload.metadata.annotations['meta.helm.sh/release-name'] ?? [],
  );
  const brokers = [one, other].flatMap(({ variables }) => variables.get('CELERY_BROKER_URL')?.value ?? []);
  if (new Set(releases).size > 1 || new Set(brokers).size > 1) return false;
  const [first, second] = [one, other].map(({ command }) => command.options.get('--app')?.split(/[.:]/)[0]);
  if (first !== undefined && second !== undefined) return first === second;
  return one.container.image === other.container.image;
}

/** Judges a container whose script hides Celery: by its command, then a variable such as MODE, then its names. */
function guessRole(
  { workload, container, command, variables }: Process,
  all: readonly Process[],
): CeleryCommand['role'] {
  const script = (command.script ?? '').replaceAll(/ -\S+|\S+:\S+/g, '');
  if (otherPrograms.test(`${script} ${container.name} ${container.image.replace(/.*\//, '')}`)) return undefined;
  const modes = [...variables].flatMap(([name, { value }]) => (/(^|_)(MODE|ROLE)$/.test(name) ? [value] : []));
  const isMain =
    workload.spec.template.spec.containers[0] === container &&
    !all.some((each) => each.workload === workload && each.command.role !== undefined);
  const hints = [
    script,
    ...(isMain
      ? [modes.join(' '), container.name, workload.metadata.name]
      : [/celery|^(worker|beat)$/.test(container.name) ? container.name : '']),
  ].join(' ');
  if (/(\b|_|celery|worker)beat|celery.?scheduler/i.test(hints)) return 'beat';
  return /worker|celeryd?([^-\w]|$)/i.test(hints) && !hints.includes('flower') ? 'worker' : undefined;
}
