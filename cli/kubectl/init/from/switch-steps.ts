// Writes the steps that move the work from the old workers to their pools and back.
import { plainLine } from '#core/base/plain-text.ts';
import { celeryCommandsOf } from '#core/celery/command-line/celery-command.ts';
import { beatLabel, poolLabel } from '#core/resources/worker-pool/worker-labels.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { scalerOf } from './convert-scaling.ts';
import type { FoundProcesses, Process } from './find-workers.ts';
import type { Step } from '../notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { isCustomKind, titleOf, workloadsOf, type SourceObject, type Workload } from './workload.ts';
import { zeroReplicasSteps } from './zero-replicas.ts';

export interface Switch {
  readonly processes: FoundProcesses;
  readonly objects: readonly SourceObject[];
  readonly kubectl: string;
  readonly drafts: readonly PoolDraft[];
  /** The old beat that each pool replaces. */
  readonly beats: ReadonlyMap<PoolDraft, Process>;
}

const pause = 'autoscaling.keda.sh/paused-replicas';
const followAdvice =
  " In the chart's values, keep this workload, set its replicas to 0 and turn off its autoscaler, or an upgrade starts it again.";
const deleteAdvice =
  'Delete the pools. Their running tasks finish. Keep the TaskQueues, which may hold delayed tasks: docs/operate/leaving.md.';
const gapAdvice =
  'No beat runs until then. A crontab entry that is due in this gap is not sent, and intervals start again, unless the scheduler stores its last runs.';
const drainAdvice =
  'A shell or script that starts Celery without exec may not forward SIGTERM. The old worker then takes tasks ' +
  'until it is killed, and loses those that are running. If so, run "celery -A APP control cancel_consumer QUEUE -d ' +
  'WORKER" in an old pod, for each old worker (by default celery@POD) and queue, and let their tasks finish.';

function mayMissSigterm({ command, container, startScript }: Process): boolean {
  const hasShell = [...container.command, ...container.args].some((word) => /\b(a|ba|da|z)?sh$/.test(word));
  return (command.script ?? startScript) !== undefined || (hasShell && !command.program.includes('exec'));
}

/** `preparations` create the Secrets. */
export function switchSteps(preparations: readonly Step[], move: Switch): string {
  const { kubectl, drafts, processes } = move;
  const beats = [...move.beats.values()];
  const pools = drafts.map(({ name }) => name);
  const step = (text: string, ...commands: readonly string[]): Step => ({
    text,
    commands: commands.map((each) => [`${kubectl} ${each}`]),
  });
  const names = pools.map((name) => shellQuote(`workerpool/${name}`)).join(' ');
  const untilGone = (label: string) =>
    `wait --for=delete --timeout=1h pod -l ${shellQuote(`${label} in (${pools.join()})`)}`;
  const scalingsOf = (all: readonly Process[]) => [
    ...new Map(all.map((each) => [each.workload, scalingOf(each, move)])).values(),
  ];
  // A worker with --beat stops and starts as a beat.
  const oldWorkers = scalingsOf(
    processes.workers.filter(({ workload }) => !beats.some((beat) => beat.workload === workload)),
  );
  const oldBeats = scalingsOf(beats);
  const uncomments = [...move.beats.keys()].some(({ form }) => form !== 'Attached');
  const startBeat = step(
    `Now that the old beat has stopped, ${uncomments ? 'uncomment beat in pools.yaml' : "wait for the pool's"}. ${gapAdvice}`,
    ...(uncomments ? ['apply -f pools.yaml'] : []),
    `wait --for=condition=BeatSending --timeout=10m workerpool ${[...move.beats.keys()].map(({ name }) => shellQuote(name)).join(' ')}`,
  );
  const over = [
    ...wakeSteps(move),
    ...preparations,
    step(
      'Save the objects as pools.yaml, make the decisions that its comments ask for, and apply it. Pools can run beside the old workers.',
      'apply -f pools.yaml',
      `wait --for=condition=Ready --timeout=10m ${names}`,
    ),
    checkStep(move),
    ...(processes.workers.some(mayMissSigterm) ? [step(drainAdvice)] : []),
    ...[...oldWorkers, ...oldBeats].map(({ stop }) => step(...stop)),
    ...(beats.length === 0 ? [] : [startBeat]),
    ...zeroReplicasSteps(drafts),
  ];
  const back = [
    ...oldWorkers.map(({ start }) => step(...start)),
    step(deleteAdvice, `delete ${names}`, untilGone(beats.length === 0 ? poolLabel : beatLabel)),
    ...oldBeats.map(({ start }) => step(...start)),
  ];
  return (
    formatSteps('To switch over (if Helm or GitOps manages the old objects, make the same changes there):', over) +
    formatSteps('To switch back (undo your changes in Helm or GitOps too):', back)
  );
}

/** The later steps run commands in an old pod. */
function wakeSteps({ drafts, objects, kubectl }: Switch): readonly Step[] {
  return [...new Set(drafts.map(({ worker }) => worker.workload))].flatMap((workload) => {
    const scaler = scalerOf(workload, objects);
    const title = shellQuote(titleOf(workload));
    const isKeda = scaler?.kind === 'ScaledObject';
    if (isKeda ? !scalesToZero(scaler) : workload.spec.replicas > 0) return [];
    const start = isKeda
      ? `annotate --overwrite ${shellQuote(titleOf(scaler))} ${pause}=1`
      : `scale ${title} --replicas=1`;
    const commands = [start, untilReady(title)].map((each) => [`${kubectl} ${each}`]);
    return [{ text: `If ${title} has no pod, start one, because the next steps ask it.`, commands }];
  });
}

function scalesToZero(scaler: SourceObject | undefined): boolean {
  const { minReplicaCount = 0, idleReplicaCount = minReplicaCount } = { ...scaler?.spec };
  return scaler?.kind === 'ScaledObject' && Number(idleReplicaCount) === 0;
}

/** `kubectl rollout status` knows only some kinds, and does not wait for a first pod that KEDA has yet to request. */
function untilReady(title: string): string {
  return `wait --for='jsonpath={.status.readyReplicas}' --timeout=10m ${title}`;
}

function checkStep({ drafts, objects, kubectl, beats }: Switch): Step {
  // kubectl takes no flag before the name of a plugin.
  const flags = kubectl.replace(/^kubectl/, '');
  const commands = [...Map.groupBy(drafts, ({ worker }) => titleOf(worker.workload))].map(([title, own]) => {
    // A later step starts the beat of a pool with celery.app.
    const startsLater = [...beats].some(
      ([{ form }, { workload }]) => form !== 'Attached' && titleOf(workload) === title,
    );
    const options = [...own.map(({ name }) => `--pool ${shellQuote(name)}`), ...(startsLater ? ['--accept beat'] : [])];
    return [`kubectl arpeggio can-stop ${shellQuote(title)} ${options.join(' ')}${flags}`];
  });
  const standby = `'jsonpath={.status.conditions[?(@.type=="BeatSending")].reason}=Standby'`;
  const untilStandby = [...beats.keys()]
    .filter(({ form }) => form === 'Attached')
    .map(({ name }) => [`${kubectl} wait --for=${standby} --timeout=10m workerpool ${shellQuote(name)}`]);
  // The check needs a pod of each pool.
  const wake = drafts
    .filter(({ form, worker }) => form !== 'BeatOnly' && scalesToZero(scalerOf(worker.workload, objects)))
    .flatMap(({ name }) => [
      [`${kubectl} patch workerpool ${shellQuote(name)} --type=merge -p '{"spec":{"autoscaling":{"minReplicas":1}}}'`],
      [`${kubectl} ${untilReady(shellQuote(`deployment/${name}`))}`],
    ]);
  return {
    text: 'Check that the pools run all that the old pods run, and serve all their queues. Go on only if each check says yes.',
    commands: [
      ...wake,
      ...untilStandby,
      ...commands,
      ...(wake.length === 0 ? [] : [[`${kubectl} apply -f pools.yaml`]]),
    ],
  };
}

/** A sentence, and the arguments of kubectl for each command. */
type Scaling = Record<'stop' | 'start', readonly [string, ...string[]]>;

function scalingOf(old: Process, { objects, processes, drafts, beats }: Switch): Scaling {
  const { workload } = old;
  const title = shellQuote(titleOf(workload));
  const hasStayingBeat = processes.beats.some(
    (each) => each.workload === workload && ![...beats.values()].includes(each),
  );
  const hasOtherWork = old.command.options.has('--beat') && !processes.workers.includes(old);
  if (hasOtherWork)
    return {
      stop: [`Remove --beat from ${title}, and wait for its rollout.`],
      start: [`Add --beat to ${title} again.`],
    };
  const hasStayingWorker = !drafts.some(({ worker }) => worker.workload === workload) && mayHaveWorker(old);
  if (workload.kind === 'DaemonSet' || hasStayingBeat || hasStayingWorker)
    return {
      stop: [`${title} cannot be scaled to zero. Remove from it what the pools replace, and wait for its rollout.`],
      start: [`Restore ${title}.`],
    };
  const isFollowed = drafts.some(({ worker, overrides }) => worker.workload === workload && overrides !== undefined);
  return replicaScalingOf(workload, objects, isFollowed);
}

/** Whether the pod of a beat may also run a worker. No step checks the queues of a workload that gets no pool. */
function mayHaveWorker({ workload, container, variables }: Process): boolean {
  return workload.spec.template.spec.containers.some(
    (each) =>
      (each !== container && each.image === container.image) ||
      celeryCommandsOf(each, variables).some(({ role }) => role === 'worker'),
  );
}

function replicaScalingOf(workload: Workload, objects: readonly SourceObject[], isFollowed: boolean): Scaling {
  const title = shellQuote(titleOf(workload));
  const [aboutPods, ...wait] = waitForPods(workload, objects);
  const advice = aboutPods + (isFollowed ? followAdvice : '');
  const scaler = scalerOf(workload, objects);
  if (scaler?.kind === 'ScaledObject') {
    const annotate = `annotate --overwrite ${shellQuote(titleOf(scaler))} ${pause}`;
    return {
      stop: [`Stop ${title} through KEDA.${advice}`, `${annotate}=0`, ...wait],
      start: [`Let KEDA scale ${title} again.`, `${annotate}-`],
    };
  }
  const [stops, resumes] =
    scaler === undefined ? ['', ''] : [` At zero, ${titleOf(scaler)} is inactive.`, ' Its autoscaler resumes.'];
  return {
    stop: [`Stop ${title}.${stops}${advice}`, `scale ${title} --replicas=0`, ...wait],
    start: [
      `Start ${title}.${resumes}`,
      `scale ${title} --replicas=${Math.max(1, workload.spec.replicas)}`,
      isCustomKind(workload) || workload.kind === 'ReplicationController'
        ? untilReady(title)
        : `rollout status ${title}`,
    ],
  };
}

/** A sentence or a command. The command would also wait for any other workload whose pods have the same labels. */
function waitForPods(workload: Workload, objects: readonly SourceObject[]): readonly [string, ...string[]] {
  const labels = Object.entries(workload.spec.template.metadata.labels);
  const other = workloadsOf(objects).find((each) => {
    const own = each.spec.template.metadata.labels;
    return (
      titleOf(each) !== titleOf(workload) && !(poolLabel in own) && labels.every(([key, value]) => own[key] === value)
    );
  });
  if (other !== undefined)
    return [` Wait until its pods are gone. Their labels do not tell them from those of ${titleOf(other)}.`];
  const selector = [...labels.map((pair) => pair.join('=')), `!${poolLabel}`, `!${beatLabel}`].join();
  return ['', `wait --for=delete --timeout=1h pod -l ${shellQuote(selector)}`];
}

function formatSteps(heading: string, steps: readonly Step[]): string {
  const lines = steps.flatMap(({ text, commands }, at) => [
    `${at + 1}. ${plainLine(text)}\n`,
    ...commands.map((command) => `    ${command.map((line) => plainLine(line)).join(' \\\n      ')}\n`),
  ]);
  return `\n${heading}\n${lines.join('')}`;
}
