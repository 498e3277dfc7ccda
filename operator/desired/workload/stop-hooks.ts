// Builds the preStop hooks that end a followed pod after its worker. The pod's grace period must cover the drain, and the
// kubelet ignores a shorter one in a second deletion. So each container enforces the Deployment's period itself.
import type { V1HTTPGetAction } from '@kubernetes/client-node';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { connectionFolder } from '../connection-volume.ts';
import type { Desired } from '../desired.ts';
import type { Container, PodSpec } from './workload-template.ts';

/**
 * Returns once the worker's container, which alone mounts the connection, has ended. Exits if it cannot tell: without a
 * shared process namespace, the container's own command is process 1.
 */
const awaitWorkerContainer = `[ "$(cat /proc/1/cgroup)" != "$own" ] || exit
until cat /proc/[0-9]*/mounts | grep -q ' ${connectionFolder} '; [ $? = 1 ]; do sleep 1; done`;

/**
 * Starts a background process that ends its container. Process 1 cannot be killed from inside its namespace
 * (pid_namespaces(7)), but a shell or Python exits on SIGINT. bash does so only if its command dies of it too, as one
 * does that has just been started again.
 */
function endContainerAfter(seconds: number, wait = ''): string {
  return `(own=$(cat /proc/self/cgroup) && read -r self _ </proc/self/stat && cd /proc || exit
send() { for pid in [0-9]*; do [ $pid != $self ] && [ "$(cat $pid/cgroup)" = "$own" ] && kill -$1 $pid; done; }
${wait}
sleep ${seconds} || exit
send TERM; sleep 2
while :; do send KILL; for pause in 0 0.1 1; do send INT; sleep $pause; done; done) >/dev/null 2>&1 &`;
}

const plainProgram = /(^|\/)((ba|da|a)?sh|sleep|tail)$/;
const interpreter = /(^|\/)(python[\d.]*|node)$/;
const programOf = ({ command = [], args = [] }: Container): string => [...command, ...args][0] ?? '';

/** As process 1, these programs ignore SIGTERM unless a script handles it. */
function mayIgnoreSigterm(each: Container): boolean {
  return (
    each.restartPolicy === 'Always' && [plainProgram, /\.sh$/, interpreter].some((kind) => kind.test(programOf(each)))
  );
}

/** s6-overlay starts only as process 1, and a log that goes to `/proc/1/fd/1` would reach the pod's pause process. */
function needsProcessOne({ command, args, env }: Container): boolean {
  return /\["\/init"|"S6_\w+"|\/proc\/1\//.test(JSON.stringify([command, args, env]));
}

/**
 * Whether a sidecar needs a shared process namespace to be stopped, and no container shows that it would break. An image's
 * own entrypoint may be s6, so beside one only a sidecar that is sure to ignore SIGTERM counts.
 */
export function needsSharedProcesses(
  { initContainers = [] }: Pick<PodSpec, 'initContainers'>,
  worker: Container,
  keepsCommand: boolean,
): boolean {
  const sidecars = initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const isKnown = (keepsCommand ? [worker, ...sidecars] : sidecars).every(({ command = [] }) => command.length > 0);
  const counts = (each: Container): boolean =>
    mayIgnoreSigterm(each) && (isKnown || plainProgram.test(programOf(each)));
  return initContainers.some(counts) && ![worker, ...initContainers].some(needsProcessOne);
}

type Followed = { readonly pod: Omit<PodSpec, 'containers'>; readonly pool: WorkerPool; readonly worker: Container };

/** `built` has the pool's hook in its worker container, if that is attached. The hook returns after the drain. */
export function withStopHooks(built: PodSpec, { pod, pool, worker }: Followed): PodSpec {
  const { terminationGracePeriodSeconds: seconds = 30, initContainers: followed = [] } = pod;
  const forWorker = (each: Container): Container => {
    const drain = each.lifecycle?.preStop?.exec?.command?.at(-1) ?? '';
    return withPreStop(each, `${drain}\n${endContainerAfter(seconds)}`, ownHookOf(worker));
  };
  const needsHook = (each: Container): boolean =>
    followed.some(({ name }) => name === each.name) && mayIgnoreSigterm(each) && !mayLoseOwnHook(each);
  const forSidecar = (each: Container): Container =>
    needsHook(each) ? withPreStop(each, endContainerAfter(seconds, awaitWorkerContainer), ownHookOf(each)) : each;
  return {
    ...built,
    ...(isAttached(pool.spec) && { containers: built.containers.map(forWorker) }),
    ...(built.shareProcessNamespace === true && { initContainers: (built.initContainers ?? []).map(forSidecar) }),
  };
}

/** A sidecar's image may lack the Python that an `httpGet` hook would need, and that of an interpreter may lack `sh`. */
function mayLoseOwnHook(sidecar: Container): boolean {
  const { preStop } = { ...sidecar.lifecycle };
  return (interpreter.test(programOf(sidecar)) ? preStop : preStop?.httpGet) !== undefined;
}

function withPreStop(container: Container, script: string, ownHook: readonly string[]): Container {
  const command = ['sh', '-c', `${script}\nexec "$@"`, 'sh', ...ownHook];
  return { ...container, lifecycle: { ...container.lifecycle, preStop: { exec: { command } } } };
}

/** The container's own preStop hook as a command. Empty if it has none. */
function ownHookOf({ lifecycle, ports = [] }: Container): readonly string[] {
  const { exec, sleep, httpGet } = { ...lifecycle?.preStop };
  if (httpGet === undefined) return exec?.command ?? (sleep === undefined ? [] : ['sleep', String(sleep.seconds)]);
  const port = ports.find(({ name }) => name === httpGet.port)?.containerPort ?? httpGet.port;
  return ['python3', '-I', '-c', sendRequest, JSON.stringify({ ...httpGet, port } satisfies Desired<V1HTTPGetAction>)];
}

/** Like the kubelet, this uses no proxy, verifies no certificate and accepts any status. */
const sendRequest = `import http.client as c, json, socket, ssl, sys
get = json.loads(sys.argv[1]).get
at = get('host') or socket.gethostname(), int(get('port'))
to = c.HTTPSConnection(*at, context=ssl._create_unverified_context()) if get('scheme') == 'HTTPS' else c.HTTPConnection(*at)
to.request('GET', '/' + get('path', '').lstrip('/'), headers={h['name']: h['value'] for h in get('httpHeaders', [])})
to.getresponse()`;
