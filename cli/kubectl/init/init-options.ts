// Parses and validates the arguments of `kubectl arpeggio init`: the image, the Celery app, and the pod settings that
// the app needs.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import type { podSettings } from '#core/resources/worker-pool/pod-settings.ts';
import { workerPoolSpecSchema, type WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';

/** The fields that the inspection pod and the generated pools have in common. */
export type PodFields = Pick<WorkerPoolSpec, keyof typeof podSettings> & { readonly image: string };

export interface InitOptions {
  readonly app: string;
  /** The name of the pool. */
  readonly name: string;
  readonly connection: string;
  readonly pod: PodFields;
  /** The command that starts Python. If absent, the usual ones are tried. */
  readonly python?: readonly string[];
  /** The queues to serve, by their names in the broker. Default: all of the app. */
  readonly queues?: readonly string[];
  readonly triesEntrypoint: boolean;
  readonly hasPoolPerQueue: boolean;
  readonly timeoutMs: number;
}

/** The options without those that `--from` can take from a worker. */
export type GivenOptions = Omit<InitOptions, 'app' | 'name' | 'pod'> &
  Partial<Pick<InitOptions, 'app' | 'name'>> & { readonly pod: Partial<PodFields> };

type Arguments = Pick<Invocation, 'words' | 'options'>;

/** Throws `Unusable`. */
export function readInitOptions(call: Arguments): InitOptions {
  const [image, ...others] = call.words;
  const app = textOption(call, 'app');
  if (image === undefined || others.length > 0 || app === undefined)
    throw new Unusable(
      'specify one image, and its Celery app as passed to celery -A: kubectl arpeggio init shop:1 --app shop; or convert a worker with --from deployment/NAME',
    );
  if (isSet(call, 'follow') || call.options['worker'] !== undefined)
    throw new Unusable('--follow and --worker need --from, such as --from deployment/NAME');
  const given = readGivenOptions(call, '10m');
  const { name = taskQueueName(app.replace(/[.:].*/, '').slice(0, 30), '') ?? 'workers' } = given;
  return { ...given, app, name, pod: validated({ image, ...given.pod }) };
}

/** Throws `Unusable`. */
export function readGivenOptions(call: Arguments, defaultTimeout: string): GivenOptions {
  const app = textOption(call, 'app');
  const queues = (call.options['queue'] as readonly string[] | undefined)?.flatMap(queueNamesOf);
  if (app !== undefined && (!/^[^ /-][^ /]*$/.test(app) || app.endsWith('.py')))
    throw new Unusable(
      `--app ${app} is not a valid Celery app name; write it as for celery -A: proj, or proj.celery:app`,
    );
  return {
    ...defined({ app, name: poolNameOf(textOption(call, 'name')), queues }),
    connection: textOption(call, 'connection') ?? defaultConnectionName,
    pod: validated(podFieldsOf(call)),
    ...defined({ python: textOption(call, 'python')?.trim().split(/\s+/) }),
    triesEntrypoint: call.options['entrypoint'] !== false,
    hasPoolPerQueue: isSet(call, 'poolPerQueue'),
    timeoutMs: timeoutOf(textOption(call, 'timeout') ?? defaultTimeout),
  };
}

function timeoutOf(timeout: string): number {
  const timeoutMs = parseDurationMs(timeout);
  if (timeoutMs === undefined || timeoutMs <= 0)
    throw new Unusable(`--timeout ${timeout} is not a valid duration; write 90s or 10m`);
  return timeoutMs;
}

function queueNamesOf(text: string): readonly string[] {
  const names = text.match(/[^,\s]+/g);
  if (names === null) throw new Unusable('--queue has no name; write --queue mail,reports');
  return names;
}

function poolNameOf(given: string | undefined): string | undefined {
  if (given === undefined || /^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$/.test(given)) return given;
  throw new Unusable(`--name ${given} is not a valid pool name; use at most 40 lowercase letters, digits and -`);
}

function podFieldsOf(call: Arguments): Partial<PodFields> {
  const each = <T>(name: string, read: (text: string, at: number) => T): T[] | undefined =>
    (call.options[name] as readonly string[] | undefined)?.map(read);
  const user = textOption(call, 'runAsUser');
  const [requests, limits] = ['requests', 'limits'].map((flag) => pairsOf(flag, textOption(call, flag)?.split(',')));
  return defined({
    resources: (requests ?? limits) && defined({ requests, limits }),
    accelerator: acceleratorOf(textOption(call, 'gpus')),
    podLabels: pairsOf('pod-label', each('podLabel', String)),
    imagePullSecrets: each('imagePullSecret', (name) => ({ name })),
    serviceAccountName: textOption(call, 'serviceaccount'),
    runAsUser: user === undefined ? undefined : Number(user),
    // As in Docker, the last value of a repeated variable wins.
    env: each('env', variableOf)?.filter(({ name }, at, all) => all.findLastIndex((one) => one.name === name) === at),
    envFrom: each('envFrom', envSourceOf),
    volumes: each('mount', volumeOf),
  });
}

function pairsOf(flag: string, texts: readonly string[] | undefined): Record<string, string> | undefined {
  const pairs = texts?.map((text) => {
    const [, name, value = ''] = /^([^=]+)=(.*)$/.exec(text) ?? [];
    if (name === undefined) throw new Unusable(`--${flag} ${text} has no value; write NAME=VALUE`);
    return [name, value] as const;
  });
  return pairs && Object.fromEntries(pairs);
}

function acceleratorOf(text: string | undefined): PodFields['accelerator'] {
  if (text === undefined) return undefined;
  const [, resource = 'nvidia.com/gpu', count] = /^(?:(.+)=)?(\d+)$/.exec(text) ?? [];
  if (count === undefined) throw new Unusable(`--gpus ${text} is not a number of GPUs; write 1 or amd.com/gpu=1`);
  return { resource, count: Number(count) };
}

function validated<T extends Partial<PodFields>>(fields: T): T {
  const [issue] = workerPoolSpecSchema.safeParse({ queues: ['default'], ...fields }).error?.issues ?? [];
  if (issue === undefined) return fields;
  throw new Unusable(
    `these options would produce a WorkerPool with an invalid spec.${issue.path.join('.')}: ${issue.message}`,
  );
}

function variableOf(text: string): { name: string; value: string } {
  const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined) throw new Unusable(`--env ${text} has no value; write --env NAME=VALUE`);
  return { name, value };
}

function envSourceOf(text: string): NonNullable<PodFields['envFrom']>[number] {
  const [, kind, name] = /^(secret|configmap)\/(.+)$/.exec(text) ?? [];
  if (name === undefined) throw new Unusable(`--env-from ${text} is neither secret/NAME nor configmap/NAME`);
  return kind === 'secret' ? { secretRef: { name } } : { configMapRef: { name } };
}

function volumeOf(text: string, at: number): NonNullable<PodFields['volumes']>[number] {
  const [, folder] = /^emptydir:(\/.*)$/.exec(text) ?? [];
  if (folder !== undefined) return { name: `emptydir-${at + 1}`, mountPath: folder, emptyDir: {} };
  const [, kind, name, mountPath] = /^(secret|configmap|pvc)\/([^:]+):(\/.*)$/.exec(text) ?? [];
  if (name === undefined || mountPath === undefined)
    throw new Unusable(
      `--mount ${text} is not KIND/NAME:/FOLDER, with secret, configmap or pvc as KIND, or emptydir:/FOLDER`,
    );
  const mount = { name: `${kind}-${at + 1}`, mountPath };
  if (kind === 'pvc') return { ...mount, persistentVolumeClaim: { claimName: name } };
  return kind === 'secret' ? { ...mount, secret: { secretName: name } } : { ...mount, configMap: { name } };
}
