// Decides which containers of an app are Celery workers, and which are its beat.
import { celeryCommandsOf, optionVariables, type CeleryCommand } from '#core/celery/command-line/celery-command.ts';
import type { Variables, Variable } from '#core/celery/command-line/shell-commands.ts';
import { Unusable } from '../../../exit-code.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import { remark, type Notice } from '../notices.ts';
import type { RunningContainer } from './process-list.ts';
import type { Source } from './read-objects.ts';
import { celeryProcessesOf, type Running } from './running-workers.ts';
import { titleOf, workloadsOf, type Container, type SourceObject, type Workload } from './workload.ts';

/** A container, and one of the commands that it runs. */
export interface Process {
  readonly workload: Workload;
  readonly container: Container;
  readonly variables: Variables;
  readonly command: CeleryCommand;
  /** Absent if no running pod was read. */
  readonly running?: Running;
  /** The script that hides Celery in the manifest, if `command` is that of the running process instead. */
  readonly startScript?: string;
  readonly lacksShell?: boolean;
}

export interface FoundProcesses {
  readonly workers: readonly Process[];
  readonly beats: readonly Process[];
  /** About the workloads that have neither. */
  readonly notices: readonly Notice[];
}

const scriptAdvice = 'If a script starts one, ask its pod with --from deployment/NAME, or name it with --worker.';
const titlesOf = (titles: Iterable<string>): string => [...titles].join(', ') || 'none';

/**
 * A workload whose commands and processes show no Celery counts only if the user has named it, or has named the app of
 * the only one (`isCeleryApp`). Throws `Unusable`.
 */
export function findWorkers(source: Source, isCeleryApp: boolean): FoundProcesses {
  const { name, objects, selected, running = [], withoutShell = [] } = source;
  const workloads = workloadsOf(objects).filter(
    ({ spec }) => spec.template.metadata.labels['app.kubernetes.io/managed-by'] !== 'arpeggio',
  );
  const isSelected = (workload: Workload): boolean => selected?.includes(titleOf(workload)) ?? true;
  const all = workloads.flatMap((workload) =>
    workload.spec.template.spec.containers.flatMap((container) => {
      const variables = variablesOf(container, objects);
      const written = celeryCommandsOf(container, variables).map((command) => ({
        workload,
        container,
        variables,
        command,
        lacksShell: withoutShell.includes(container.name),
      }));
      const seen = running.find((each) => isSelected(workload) && each.name === container.name);
      return seen === undefined ? written : withRunning(written, seen);
    }),
  );
  const candidates = Map.groupBy(
    all.filter(({ workload }) => isSelected(workload)),
    ({ workload }) => titleOf(workload),
  );
  const areNamed = selected !== undefined || (isCeleryApp && candidates.size === 1);
  const workers = [...candidates.values()].flatMap((own) => {
    const found = own.filter(({ command }) => command.role === 'worker');
    if (found.length > 0 || !areNamed) return found;
    const main = own.find(({ command, container }) => /worker/.test(`${command.script} ${container.name}`)) ?? own[0];
    return main === undefined || main.command.role === 'beat' ? [] : [main];
  });
  if (workers.length === 0)
    throw new Unusable(`${name} shows no Celery worker (workloads: ${titlesOf(candidates.keys())}). ${scriptAdvice}`);
  const hasBeat = (each: Process): boolean =>
    each.command.role === 'beat' ||
    (each.command.options.has('--beat') && (!!each.command.role || workers.includes(each)));
  const beats = all.filter((each) => hasBeat(each) && workers.some((worker) => isSameApp(worker, each)));
  const skipped = [...candidates].filter(([, own]) => !own.some((each) => workers.includes(each) || hasBeat(each)));
  const notice = `No Celery worker shows in ${titlesOf(skipped.map(([title]) => title))}. ${scriptAdvice}`;
  return { workers, beats, notices: remark(skipped.length > 0 && notice) };
}

/** Corrects the commands of a container's manifest by those that really run. */
function withRunning(written: readonly Process[], container: RunningContainer): readonly Process[] {
  const real = celeryProcessesOf(container);
  const process = container.processes.find(({ python }) => python !== undefined);
  const unseen = written
    .filter(({ command: { role } }) => !real.some(({ command }) => [role, 'worker'].includes(command.role) || !role))
    .map((each) => ({ ...each, running: { container, process, command: undefined } }));
  const seen = real.flatMap((running): Process[] => {
    const { role, options } = running.command;
    const [match, ...further] = written.filter(({ command }) => command.role === role && command.script === undefined);
    // The manifest's other options stay, because they may refer to variables that differ between pods.
    const known = [...options].filter(([option]) => option === '--app' || option in optionVariables);
    if (match !== undefined && further.length === 0)
      return [
        { ...match, running, command: { ...match.command, options: new Map([...match.command.options, ...known]) } },
      ];
    const withoutUrls = new Map([...options].filter(([option]) => !['--broker', '--result-backend'].includes(option)));
    const command = { ...running.command, options: withoutUrls };
    return written
      .slice(0, 1)
      .map((each) => ({ ...each, running, command, startScript: each.command.script ?? 'the command' }));
  });
  return [...seen, ...unseen];
}

/** Whether the worker has no other variables than its container. */
export function startsCeleryDirectly({ container, command, startScript }: Process): boolean {
  return container.command.length > 0 && (command.script ?? startScript) === undefined && command.others.length === 0;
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

/** Resolves the environment of a container, as far as its ConfigMaps and Secrets are known. */
function variablesOf({ env, envFrom }: Container, objects: readonly SourceObject[]): Variables {
  const imported = envFrom.flatMap(({ prefix = '', secretRef, configMapRef }) => {
    const from = { kind: secretRef ? 'Secret' : 'ConfigMap', name: (secretRef ?? configMapRef)?.name ?? '' } as const;
    return [...dataOf(from, objects)].map(([key, value]) => [prefix + key, { value, from: { ...from, key } }] as const);
  });
  const own = env.map(({ name, value = '', valueFrom }): [string, Variable] => {
    if (valueFrom === undefined) return [name, { value }];
    const reference = valueFrom.secretKeyRef ?? valueFrom.configMapKeyRef;
    if (reference === undefined) return [name, { value: undefined }];
    const from = { ...reference, kind: valueFrom.secretKeyRef ? 'Secret' : 'ConfigMap' } as const;
    return [name, { value: dataOf(from, objects).get(from.key), from }];
  });
  return new Map<string, Variable>([...imported, ...own]);
}

function dataOf({ kind, name }: { kind: string; name: string }, objects: readonly SourceObject[]): Map<string, string> {
  const { data, stringData } = fieldsOf(objects.find((each) => each.kind === kind && each.metadata.name === name));
  const decoded = (values: unknown, encoding: BufferEncoding) =>
    Object.entries(fieldsOf(values)).map(
      ([key, value]) => [key, Buffer.from(String(value), encoding).toString()] as const,
    );
  return new Map([...decoded(data, kind === 'Secret' ? 'base64' : 'utf8'), ...decoded(stringData, 'utf8')]);
}
