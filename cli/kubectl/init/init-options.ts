// Parses and validates the arguments of `kubectl arpeggio init`: the image, the Celery app, and the pod settings that
// the app needs.
import { defined } from '#core/base/defined.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { taskQueueName } from '#core/from-celery/app/task-queue-name.ts';
import { defaultConnectionName } from '#core/resources/task-queue/task-queue.ts';
import { workerPoolSpecSchema, type WorkerPoolSpec } from '#core/resources/worker-pool/worker-pool.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';

/** The fields that the inspection pod and the generated pools have in common. */
export type PodFields = Pick<
  WorkerPoolSpec,
  'env' | 'envFrom' | 'volumes' | 'imagePullSecrets' | 'serviceAccountName' | 'runAsUser'
> & { readonly image: string };

export interface InitOptions {
  readonly app: string;
  /** The name of the pool. */
  readonly name: string;
  readonly connection: string;
  readonly pod: PodFields;
  /** The command that starts Python. If absent, `python` is tried, then `python3`. */
  readonly python?: readonly string[];
  readonly triesEntrypoint: boolean;
  readonly hasPoolPerQueue: boolean;
  readonly timeoutMs: number;
}

type Arguments = Pick<Invocation, 'words' | 'options'>;

/** Throws `Unusable`. */
export function readInitOptions(call: Arguments): InitOptions {
  const [image, ...others] = call.words;
  const app = textOption(call, 'app');
  if (image === undefined || others.length > 0 || app === undefined)
    throw new Unusable(
      'specify one image, and its Celery app as passed to celery -A: kubectl arpeggio init shop:1 --app shop',
    );
  if (!/^[^ /-][^ /]*$/.test(app) || app.endsWith('.py'))
    throw new Unusable(
      `--app ${app} is not a valid Celery app name; write it as for celery -A: proj, or proj.celery:app`,
    );
  return {
    app,
    name: poolNameOf(textOption(call, 'name'), app),
    connection: textOption(call, 'connection') ?? defaultConnectionName,
    pod: podFieldsOf(call, image),
    ...defined({ python: textOption(call, 'python')?.trim().split(/\s+/) }),
    triesEntrypoint: call.options['entrypoint'] !== false,
    hasPoolPerQueue: isSet(call, 'poolPerQueue'),
    timeoutMs: timeoutOf(textOption(call, 'timeout')),
  };
}

function timeoutOf(timeout = '10m'): number {
  const timeoutMs = parseDurationMs(timeout);
  if (timeoutMs === undefined || timeoutMs <= 0)
    throw new Unusable(`--timeout ${timeout} is not a valid duration; write 90s or 10m`);
  return timeoutMs;
}

function poolNameOf(given: string | undefined, app: string): string {
  if (given === undefined) return taskQueueName(app.split(/[.:]/)[0]?.slice(0, 30) ?? '', '') ?? 'workers';
  if (/^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$/.test(given)) return given;
  throw new Unusable(`--name ${given} is not a valid pool name; use at most 40 lowercase letters, digits and -`);
}

function podFieldsOf(call: Arguments, image: string): PodFields {
  const each = <T>(name: string, read: (text: string, at: number) => T): T[] | undefined =>
    (call.options[name] as readonly string[] | undefined)?.map(read);
  const user = textOption(call, 'runAsUser');
  const fields = {
    image,
    ...defined({
      imagePullSecrets: each('imagePullSecret', (name) => ({ name })),
      serviceAccountName: textOption(call, 'serviceaccount'),
      runAsUser: user === undefined ? undefined : Number(user),
      // As in Docker, the last value of a repeated variable wins.
      env: each('env', variableOf)?.filter(({ name }, at, all) => all.findLastIndex((one) => one.name === name) === at),
      envFrom: each('envFrom', envSourceOf),
      volumes: each('mount', volumeOf),
    }),
  };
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
