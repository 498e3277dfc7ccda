// Decides for `can-stop` which beats and other programs of an old pod no pool runs. No sentence has a command line,
// which may hold a password.
import { posix } from 'node:path';
import { isOtherApp } from '#core/celery/command-line/worker-settings.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { Process } from './find-workers.ts';
import { lineageOf, type RunningContainer, type RunningProcess } from './process-list.ts';
import type { RunningPod } from './running-containers.ts';
import { celeryProcessesOf, isForkOf } from './running-workers.ts';
import { selects, type SourceObject } from './workload.ts';

/** What would end with the old pod. `--accept` takes its name. */
export interface Loss {
  readonly name: string;
  readonly text: string;
}

export interface Successors {
  readonly pools: readonly WorkerPool[];
  /** A ready pod of each pool that has one. */
  readonly pods: readonly RunningPod[];
}

const shell = /^(a|ba|da|k|z)?sh$/;
/** Init programs, and what scripts wait with. */
const plumbing =
  /^((tini|s6|runsv).*|(dumb|docker)-init|catatonit|supervisord|honcho|gosu|su|sudo|runuser|timeout|sleep|tail|tee|cat)$/;

/** `workers` are those of the pod, whose pools are checked by their queues. */
export function lossesOf(
  old: RunningPod,
  workers: readonly Process[],
  all: Successors,
  objects: readonly SourceObject[],
) {
  const running = all.pods.flatMap(({ containers }) => containers);
  const shapes = new Set(running.flatMap((container) => container.processes.map((each) => shapeOf(each, container))));
  const programs = old.containers.flatMap((container) =>
    programsOf(container, workers).map((process) => ({ container, process, name: nameOf(process) })),
  );
  const specs = new Set(all.pods.flatMap(({ specs: own }) => [...own.values()]));
  const isLost = (service: SourceObject): boolean => {
    const matchLabels = fieldsOf(service.spec['selector']);
    const isSelected = ({ labels }: RunningPod): boolean => selects({ matchLabels }, labels);
    return Object.keys(matchLabels).length > 0 && isSelected(old) && !all.pods.some(isSelected);
  };
  return [
    ...workers.flatMap((worker) => beatLossesOf(worker, all.pools)),
    ...programs
      .filter(({ container, process }) => !shapes.has(shapeOf(process, container)))
      .map(({ container, process, name }) => ({
        name,
        text: `no pool runs the ${shell.test(name) ? 'shell loop of' : 'process'} ${name} (pid ${process.pid} in the container ${container.name}): give it a workload of its own, or follow this one without celery.app`,
      }))
      .filter(({ name }) => name !== 'beat' || !all.pools.some((pool) => pool.spec.celery?.app && runsBeat(pool))),
    ...[...old.unread]
      .filter(([name]) => !specs.has(String(old.specs.get(name))))
      .map(([name, why]) => ({
        name,
        text: `no pool has the container ${name}, whose processes are not known: ${why}`,
      })),
    ...objects
      .filter((each) => each.kind === 'Service' && programs.length + old.unread.size > 0 && isLost(each))
      .map(({ metadata: { name } }) => ({
        name,
        text: `the Service ${name} selects the old pod, which runs more than Celery, and no pod of a pool: add podLabels`,
      })),
  ] satisfies Loss[];
}

/** A beat on standby sends once the old pod is gone. */
function runsBeat({ spec, status }: WorkerPool): boolean {
  const sending = status?.conditions?.find(({ type }) => type === 'BeatSending');
  return spec.celery?.beat !== undefined && (sending?.status === 'True' || sending?.reason === 'Standby');
}

/** About the beat in a worker's container. A pool that runs the same command also reports one that a program hides. */
function beatLossesOf({ workload, container, command, running }: Process, pools: readonly WorkerPool[]): Loss[] {
  const following = pools.filter(
    ({ spec: { celery, workloadRef } }) =>
      celery?.app === undefined &&
      workloadRef?.name === workload.metadata.name &&
      (workloadRef.container ?? container.name) === container.name,
  );
  const beat = running && celeryProcessesOf(running.container).find((each) => each.command.role === 'beat')?.command;
  const isReported = following.some(({ status }) => status?.workload?.worker?.hasBeat === true);
  const app = (beat ?? command).options.get('--app');
  const able = [...following, ...pools.filter(({ spec }) => spec.celery?.app && !isOtherApp(spec.celery.app, app))];
  if (!(beat || isReported || command.options.has('--beat')) || able.some(runsBeat)) return [];
  const pool = able.find(({ spec }) => spec.celery?.beat !== undefined)?.metadata.name;
  const advice = pool ? `wait for the condition BeatSending of the pool ${pool}` : 'set celery.beat in a pool';
  return [{ name: 'beat', text: `no pool runs the beat of the container ${container.name}: ${advice}` }];
}

/** The processes that do work of their own, apart from `workers` and their beat. Each stands for its children. */
function programsOf(container: RunningContainer, workers: readonly Process[]): readonly RunningProcess[] {
  const own = workers.flatMap(({ running }) => (running?.container === container && running.process) || []);
  const beats = celeryProcessesOf(container).filter(({ command }) => own.length > 0 && command.role === 'beat');
  const celery = [...own, ...beats.map(({ process }) => process)];
  const lineage = (process: RunningProcess) => lineageOf(process, container.processes);
  const starters = new Set(celery.flatMap(lineage));
  // After `server & exec celery`, the server is a child of the worker too. But it lacks this variable of Celery's log.
  const isOfTask = (process: RunningProcess): boolean =>
    '_MP_FORK_LOGLEVEL_' in process.variables || celery.some((each) => isForkOf(process, each));
  const isWrapper = (process: RunningProcess): boolean =>
    starters.has(process) && process.words.some((word) => /(^|\/)celery$/.test(word));
  const others = container.processes.filter((each) => !celery.includes(each) && !lineage(each).some(isOfTask));
  const all = others.filter((each) => !(shell.test(nameOf(each)) || plumbing.test(nameOf(each)) || isWrapper(each)));
  return [...all, ...others.filter((each) => isPausedLoop(each, others))].filter(
    (each) => !lineage(each).some((one) => one !== each && all.includes(one) && !starters.has(one)),
  );
}

/** Between two runs of its job, a shell loop shows only a `sleep` that will end. */
function isPausedLoop(process: RunningProcess, all: readonly RunningProcess[]): boolean {
  const isPause = (child: RunningProcess): boolean =>
    child.parent === process.pid && nameOf(child) === 'sleep' && !/^inf/i.test(child.words.at(-1) ?? '');
  return shell.test(nameOf(process)) && all.some(isPause);
}

/** Such as `nginx`, `manage.py` or `flower`. */
function nameOf({ words }: RunningProcess): string {
  const [first = '', ...others] = words.map((word) => /[\w.-]+/.exec(posix.basename(word.replace(/ .*/s, '')))?.[0]);
  const script =
    /^(python|pypy|node|ruby|perl|busybox)/.test(first) && others.find((word) => !/^-[^c]/.test(word ?? ''));
  const name = (script !== '-c' && script) || first.replace(/^-/, '');
  return (name === 'celery' && /\b(beat|worker|flower|events)\b/.exec(words.join(' '))?.[0]) || name;
}

/** The command line, without what differs between pods. */
function shapeOf({ words }: RunningProcess, { hostname }: RunningContainer): string {
  return words.join(' ').replaceAll(hostname, '').replaceAll(/\d+/g, '');
}
