// Writes the output of `init --from`: TaskQueues and WorkerPools to commit, and apart from them the steps of the switch.
import { isDeepStrictEqual } from 'node:util';
import { taskQueuesOfApp } from '#core/runs/from-celery/app/task-queues-of-app.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { formatObjectYaml, formatYamlComment } from '../../../manifest/commented-yaml.ts';
import { queueComments, routesOf, settingNotices } from '../app-manifests.ts';
import { connectionStep, findUrl } from './connection-command.ts';
import { assignBeats } from './convert-beat.ts';
import { CredentialSecret, secretCommand } from './credentials.ts';
import { isSameApp, type FoundProcesses, type Process } from './find-workers.ts';
import { decision, decisionComments, remark, type Notice, type Step, type WithNotices } from '../notices.ts';
import { freeName, type PoolDraft } from './pool-draft.ts';
import { consumedQueuesOf, isBroadcastQueue, poolYaml } from './pool-yaml.ts';
import type { Source } from './read-objects.ts';
import { switchSteps } from './switch-steps.ts';
import { titleOf, withoutDefaults, type SourceObject } from './workload.ts';

export interface Conversion {
  readonly source: Source;
  readonly processes: FoundProcesses;
  readonly connection: string;
  /** `kubectl` with the flags that select the namespace. */
  readonly kubectl: string;
  /** Undefined if neither the source nor the user names one. */
  readonly namespace: string | undefined;
  readonly follows: boolean;
}

export interface Converted {
  /** The YAML. */
  readonly manifests: string;
  /** What the user needs only once: what was not carried over, and the steps to switch over and back. */
  readonly instructions: string;
}

export function convertedManifests(all: readonly PoolDraft[], conversion: Conversion): Converted {
  const { source, processes, kubectl, namespace } = conversion;
  const { objects } = source;
  const beats = assignBeats(all, processes.beats, conversion.follows);
  const drafts = all.filter((draft) => draft.form !== 'BeatOnly' || beats.value.has(draft));
  const queues = new TaskQueues(objects, namespace);
  const connections = new Map<PoolDraft, string>();
  const steps: Step[] = [];
  const pools = drafts.map((draft) => {
    const shared = [...connections].find(([other]) => haveSameBroker(other.worker, draft.worker))?.[1];
    const name = shared ?? freeName(conversion.connection, new Set(connections.values()));
    if (shared === undefined) steps.push(connectionStep(draft, name, kubectl));
    connections.set(draft, name);
    const secret = new CredentialSecret(`${draft.name}-credentials`);
    const served = queues.add(draft, name);
    const context = { queues: served.value, beat: beats.value.get(draft), objects, secret, kubectl, namespace };
    const { value, notices } = poolYaml({ ...draft, notices: [...draft.notices, ...served.notices] }, context);
    steps.push(...credentialSteps(draft, secret, kubectl));
    return { value, remarks: formatRemarks(`About the pool ${draft.name}:`, notices) };
  });
  const notices = [...source.notices, ...processes.notices, ...beats.notices, ...drafts.flatMap(appNotices)];
  const documents = [...queues.documents, ...pools.map(({ value }) => value)];
  return {
    manifests: formatYamlComment(decisionComments(notices)) + documents.join('---\n'),
    instructions: [
      formatRemarks(`About ${source.name}:`, notices),
      ...pools.map(({ remarks }) => remarks),
      switchSteps(steps, { processes, objects, kubectl, drafts, beats: beats.value }),
    ].join(''),
  };
}

function credentialSteps({ worker }: PoolDraft, secret: CredentialSecret, kubectl: string): readonly Step[] {
  const keys = [...secret.keys].map(([key, command]) => [key, { command }] as const);
  const commands = [secretCommand(`${kubectl} create secret generic ${shellQuote(secret.name)}`, keys)];
  return keys.length === 0
    ? []
    : [{ text: `Copy the credentials of ${titleOf(worker.workload)} into a Secret.`, commands }];
}

function formatRemarks(heading: string, notices: readonly Notice[]): string {
  const lines = notices.filter(({ needsDecision }) => !needsDecision).map(({ text }) => `- ${plainLine(text)}\n`);
  return lines.length === 0 ? '' : `\n${plainLine(heading)}\n${[...new Set(lines)].join('')}`;
}

/** If the settings compute the URL, only the workers of one app can be taken to share it. */
function haveSameBroker(one: Process, other: Process): boolean {
  const [first, second] = [one, other].map((each) => {
    const { value, from } = findUrl(each, 'broker') ?? {};
    return value ?? from;
  });
  return isDeepStrictEqual(first, second) && (first !== undefined || isSameApp(one, other));
}

function appNotices({ found, form }: PoolDraft): readonly Notice[] {
  return [
    ...remark(
      'In a pool, a task whose pod dies runs again, unless the app sets task_acks_late = False or the pool acks: Early.',
    ),
    ...remark(
      form === 'Attached' &&
        "The container's command and entrypoint run in every new pod of a pool, also in several at once. So do the migrations of a start script.",
    ),
    ...(found === undefined ? [] : settingNotices(found.app)),
    ...remark(
      found === undefined &&
        'The app was not inspected. If its settings have a global_keyprefix, queue arguments, Broadcast queues or a worker_pool, add ' +
          'them. --from deployment/NAME finds them if the app loads in its pod.',
    ),
  ];
}

/** Gives each queue of a broker one TaskQueue. An existing one is used as it is, and never overwritten. */
class TaskQueues {
  readonly documents: string[] = [];
  /** By connection and name in the broker. */
  readonly #names = new Map<string, string>();
  readonly #namespace: string | undefined;

  constructor(objects: readonly SourceObject[], namespace: string | undefined) {
    this.#namespace = namespace;
    for (const { metadata, spec } of objects.filter(({ kind }) => kind === 'TaskQueue')) {
      const { connection = defaultConnectionName, queueName = metadata.name } = spec;
      this.#names.set(JSON.stringify([connection, queueName]), metadata.name);
    }
  }

  /** Returns the names of the worker's TaskQueues. */
  add(draft: PoolDraft, connection: string): WithNotices<readonly string[]> {
    const app = draft.found?.app;
    const consumed = consumedQueuesOf(draft).filter((name) => !isBroadcastQueue(draft, name));
    const leftOut: string[] = [];
    const options = {
      defaultQueue: app?.defaultQueue ?? 'celery',
      leftOut: (why: string) => leftOut.push(why),
    };
    const namesOf = (queueName: string): readonly string[] => {
      const key = JSON.stringify([connection, queueName]);
      const queue = app?.queues.find(({ name }) => name === queueName);
      const routed = { name: queueName, arguments: {}, ...queue, routes: queue && app ? routesOf(queue, app) : [] };
      for (const { name: preferred, spec } of this.#names.has(key) ? [] : taskQueuesOfApp([routed], options)) {
        const name = freeName(preferred, new Set(this.#names.values()));
        const fields = withoutDefaults({ connection, queueName, ...spec }, { connection: defaultConnectionName });
        this.documents.push(
          formatObjectYaml(
            'TaskQueue',
            name,
            [{ comments: queueComments({ queue, isServed: true }), fields }],
            this.#namespace,
          ),
        );
        this.#names.set(key, name);
      }
      return [this.#names.get(key) ?? []].flat();
    };
    return { value: consumed.flatMap(namesOf), notices: leftOut.flatMap((why) => decision(`${why}.`)) };
  }
}
