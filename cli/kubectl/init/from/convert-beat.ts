// Decides which pool takes over each beat of an app, and writes its `celery.beat`.
import { isDeepStrictEqual } from 'node:util';
import { defined } from '#core/base/defined.ts';
import { isOtherApp } from '#core/celery/command-line/worker-settings.ts';
import type { SpecSection } from '../../../manifest/commented-yaml.ts';
import { beatProbesOf, passingProbe } from '../policy-fields.ts';
import { convertContainer } from './convert-pod.ts';
import { isSameApp, type FoundProcesses, type Process } from './find-workers.ts';
import { decision, remark, type Notice, type WithNotices } from '../notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { titleOf, withoutDefaults } from './workload.ts';

/** Gives each beat to the pool of its app that is most like it, because a pool's beat has the pod of its workers. */
export function assignBeats(
  drafts: readonly PoolDraft[],
  beats: readonly Process[],
  follows: boolean,
): WithNotices<ReadonlyMap<PoolDraft, Process>> {
  const assigned = new Map<PoolDraft, Process>();
  const notices = beats.flatMap((beat): readonly Notice[] => {
    const title = titleOf(beat.workload);
    const isOfWorker = drafts.some(({ worker }) => worker.workload === beat.workload);
    if (beat.workload.spec.replicas === 0 && !(follows && isOfWorker))
      return remark(`The beat of ${title} is stopped, so no pool takes it over.`);
    // A beat in a worker's pod would stop with that worker.
    if (follows && !isOfWorker) return remark(`The beat of ${title} stays as it is.`);
    const attached = drafts.find(({ worker, form }) => form === 'Attached' && worker.container === beat.container);
    if (attached !== undefined) {
      assigned.set(attached, beat);
      return [];
    }
    const able = drafts.filter(
      ({ worker, form }) => form !== 'Attached' && isSameApp(worker, beat) && mayLoadSameModule(worker, beat),
    );
    const [draft] = able
      .filter((each) => !assigned.has(each) && each.worker.container.image === beat.container.image)
      .toSorted((one, other) => distance(one.worker, beat) - distance(other.worker, beat));
    if (draft !== undefined) assigned.set(draft, beat);
    const why =
      able.length > 0
        ? 'each pool has another image, or already a beat'
        : "its --app differs from that of the workers, which a pool's beat would load";
    return remark(draft === undefined && `Keep the beat of ${title}: ${why}.`);
  });
  return { value: assigned, notices };
}

/** The number of the beat's variables that the worker lacks. A worker in the beat's own pod is nearest. */
function distance(worker: Process, beat: Process): number {
  if (worker.workload === beat.workload) return -1;
  return [...beat.variables].filter(([name, variable]) => !isDeepStrictEqual(worker.variables.get(name), variable))
    .length;
}

/** A following pool keeps a container whose script hides a beat, as a sidecar. */
export function withoutSidecarBeats({ workers, beats, notices }: FoundProcesses, follows: boolean): FoundProcesses {
  const hidden = beats.filter(
    ({ startScript, container }) =>
      follows && startScript !== undefined && !workers.some((each) => each.container === container),
  );
  const decisions = hidden.flatMap(({ container: { name } }) =>
    decision(`the container ${name} would start a beat in every pod of the pool. Move it to a workload of its own.`),
  );
  return { workers, beats: beats.filter((each) => !hidden.includes(each)), notices: [...notices, ...decisions] };
}

/** A project may keep its schedule in a Celery app of its own. */
function mayLoadSameModule(one: Process, other: Process): boolean {
  return !isOtherApp(one.command.options.get('--app'), other.command.options.get('--app'));
}

/** The beat is commented out, because two beats would send everything twice. */
export function suggestedBeat({ worker, found, command }: PoolDraft, beat: Process): WithNotices<SpecSection> {
  const title = titleOf(beat.workload);
  const comments = [
    `Uncomment beat only when that of ${title} has stopped: two beats send everything twice.`,
    ...(beat.command.script === undefined ? [] : ['If its script gives --scheduler, add that as scheduler.']),
  ];
  const probes = ['livenessProbe', 'readinessProbe'].filter((field) => field in beat.container);
  const passing = Object.fromEntries(probes.map((field) => [field, passingProbe((found ?? command).python)]));
  const fields = { scheduler: schedulerOf(beat), ...passing, ...beatProbesOf(found) };
  const aboutProbes = remark(
    probes.length > 0 &&
      "The probes of beat are replaced by ones that always pass, for policies: a pool's beat has other files and processes.",
  );
  if (beat.command.options.has('--beat'))
    return { value: { comments, suggested: { beat: defined(fields) } }, notices: aboutProbes };
  const { resources, ...container } = convertContainer(beat.container).value;
  const { nodeSelector, tolerations, containers, ...pod } = beat.workload.spec.template.spec;
  const ofWorker = { ...convertContainer(worker.container).value, ...worker.workload.spec.template.spec };
  const left = [
    ...Object.keys(withoutDefaults({ ...container, ...pod }, ofWorker)).filter(
      (key) => !['name', 'command', 'args', ...probes].includes(key),
    ),
    ...containers
      .filter((each) => each !== beat.container && beat.workload !== worker.workload)
      .map(({ name }) => `container ${name}`),
    ...[...beat.command.options.keys()].filter(
      (option) => !/^--(app|scheduler|statedb|broker|queues|concurrency|pool|prefetch-multiplier)$/.test(option),
    ),
    ...[beat.command.script, ...beat.command.others.map((words) => words.join(' '))]
      .filter(Boolean)
      .map((line) => `command ${line}`),
  ];
  // With other variables, beat may read another schedule.
  const notice = distance(worker, beat) > 0 ? decision : remark;
  const about = `the pool's beat has the pod of its workers. Not carried over from ${title}: ${left.join(', ')}.`;
  return {
    value: { comments, suggested: { beat: withoutDefaults({ ...fields, resources, nodeSelector, tolerations }) } },
    notices: [...aboutProbes, ...notice(left.length > 0 && about)],
  };
}

/** `-S` is the scheduler of beat, but the state file of a worker. */
function schedulerOf({ command: { options, role } }: Process): string | undefined {
  return options.get('--scheduler') ?? (role === 'worker' ? undefined : options.get('--statedb'));
}
