// Builds the temporary pod in which `kubectl arpeggio init` runs the user's image. The launcher (Arpeggio's Python
// program in a Celery pod) imports the Celery app there, and prints a description of it.
import { defined } from '#core/base/defined.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { restrictedContainer } from '#operator/desired/pod-runtime.ts';
import { launcher, withoutWhiteSpace } from '#operator/desired/runtimes/launcher.ts';
import type { InitOptions } from './init-options.ts';

/** One way to start Python in the image. */
export interface StartMethod {
  readonly python: readonly string[];
  /** Whether the image's ENTRYPOINT gets the command as its arguments. */
  readonly usesEntrypoint: boolean;
  /** On OpenShift the namespace assigns the user and groups, and rejects any others. */
  readonly namespaceChoosesUser: boolean;
}

export const inspectionContainer = 'ask';

/** The pod has the same user, environment variables and security restrictions as the pods of a pool. */
export function buildInspectionPod(
  options: InitOptions,
  start: StartMethod,
  metadata: KubeObject['metadata'],
): KubeObject {
  const { image, envFrom, volumes = [], imagePullSecrets, serviceAccountName, runAsUser } = options.pod;
  const command = [
    ...start.python,
    '-c',
    ...withoutWhiteSpace(launcher.words),
    describeAppProtocol.option,
    options.app,
  ];
  const user = start.namespaceChoosesUser ? {} : { runAsUser: 1_000, runAsGroup: 0, fsGroup: 65_532 };
  const container = {
    name: inspectionContainer,
    image,
    [start.usesEntrypoint ? 'args' : 'command']: command,
    env: variablesOf(options, start),
    ...defined({ envFrom }),
    volumeMounts: volumes.map(({ name, mountPath }) => ({ name, mountPath })),
    securityContext: restrictedContainer,
  };
  const spec = {
    restartPolicy: 'Never',
    // Makes the pod end even if the plugin is killed before it can delete it.
    activeDeadlineSeconds: Math.ceil(options.timeoutMs / 1_000) + 60,
    terminationGracePeriodSeconds: 1,
    automountServiceAccountToken: serviceAccountName !== undefined,
    enableServiceLinks: false,
    securityContext: {
      ...user,
      ...defined({ runAsUser }),
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    },
    ...defined({ imagePullSecrets, serviceAccountName }),
    containers: [container],
    volumes: volumes.map(({ mountPath: _, ...volume }) => volume),
  };
  const labels = { 'app.kubernetes.io/name': 'arpeggio-init' };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, labels }, spec } as KubeObject;
}

/**
 * Returns the pod's environment. The app's settings may read the broker URL, which a pool gets from its connection
 * Secret. That Secret may not exist yet, so the reference is optional. The results URL is omitted, because it would
 * hide the app's own result backend. An ENTRYPOINT may ignore its arguments and start a worker, which would take real
 * tasks and then be killed, so it gets an unreachable broker URL.
 */
function variablesOf(
  { connection, pod: { env = [] } }: InitOptions,
  { usesEntrypoint }: StartMethod,
): readonly object[] {
  const fromSecret = { valueFrom: { secretKeyRef: { name: connection, key: 'broker', optional: true } } };
  const poolVariables = [
    { name: 'CELERY_BROKER_URL', ...(usesEntrypoint ? { value: 'redis://broker.invalid:6379/0' } : fromSecret) },
    ...['USER', 'LOGNAME'].map((name) => ({ name, value: 'celery' })),
  ];
  return [...poolVariables.filter(({ name }) => !env.some((given) => given.name === name)), ...env];
}
