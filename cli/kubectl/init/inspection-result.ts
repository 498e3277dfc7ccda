// Interprets the container state and log of the pod that `kubectl arpeggio init` runs: it has described the Celery app,
// never started Python, or failed. Failures come with advice.
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { unusableImageExitCode } from '#core/celery/launcher-protocol.ts';
import { appDescriptionSchema, type AppDescription } from './app-description.ts';

interface StateDetail {
  readonly reason?: string;
  readonly message?: string;
}

export interface ContainerState {
  readonly waiting?: StateDetail;
  readonly running?: object;
  readonly terminated?: StateDetail & { readonly exitCode?: number };
}

/** The result of one attempt to start the image. */
export type InspectionResult =
  | { readonly is: 'Described'; readonly app: AppDescription }
  /** The launcher never ran, so another way to start Python may work. */
  | { readonly is: 'NotBegun'; readonly says: string }
  | { readonly is: 'Failed'; readonly says: string };

const pullFailures: ReadonlySet<string> = new Set([
  'ErrImagePull',
  'ImagePullBackOff',
  'ErrImageNeverPull',
  'InvalidImageName',
]);

export function hasLauncherStarted(log: readonly string[]): boolean {
  return log.includes(describeAppProtocol.begun);
}

/** Returns undefined while the pod may still produce a description. */
export function inspectionResultOf(
  { waiting, terminated }: ContainerState,
  log: readonly string[],
): InspectionResult | undefined {
  const descriptionLine = log.findLast((line) => line.startsWith(describeAppProtocol.mark));
  const app =
    descriptionLine === undefined
      ? undefined
      : parseDescription(descriptionLine.slice(describeAppProtocol.mark.length));
  if (app !== undefined) return { is: 'Described', app };
  if (waiting !== undefined) return resultOfWaiting(waiting);
  return terminated === undefined ? undefined : resultOfTerminated(terminated, log);
}

/** Returns undefined for a line that is still incomplete. */
function parseDescription(text: string): AppDescription | undefined {
  try {
    return appDescriptionSchema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

function resultOfWaiting({ reason = '', message = reason }: StateDetail): InspectionResult | undefined {
  if (pullFailures.has(reason)) {
    const advice =
      'check its name and tag. On a local cluster, load it into the nodes first: npm run deploy -- --load-image NAME:TAG. For a private registry, give --image-pull-secret';
    return { is: 'Failed', says: `the cluster cannot pull the image (${message}); ${advice}` };
  }
  if (reason === 'CreateContainerConfigError')
    return {
      is: 'Failed',
      says: `the pod cannot start: ${message}; check --env-from, and the namespace selected with -n`,
    };
  const isUnstartable = reason === 'CreateContainerError' || reason === 'RunContainerError';
  return isUnstartable ? { is: 'NotBegun', says: message } : undefined;
}

function resultOfTerminated(
  { exitCode, reason = '', message = '' }: NonNullable<ContainerState['terminated']>,
  log: readonly string[],
): InspectionResult {
  const [, why, sentence] = /^(\w+): (.*)/.exec(message) ?? [];
  if (exitCode === unusableImageExitCode && sentence !== undefined)
    return { is: 'Failed', says: rewordForFlags(why, sentence) };
  const likelyCause = exitCode === 137 ? ', probably for lack of memory' : '';
  const end = `exit code ${String(exitCode)}${reason === 'OOMKilled' ? ', out of memory' : likelyCause}`;
  if (hasLauncherStarted(log))
    return { is: 'Failed', says: `Python exited before it finished inspecting the Celery app (${end})` };
  return { is: 'NotBegun', says: message.trim() === '' ? `the container terminated with ${end}` : message.trim() };
}

/** The launcher's messages name fields of a WorkerPool. Replaces them with the flags of `init`, and adds advice. */
function rewordForFlags(reason: string | undefined, sentence: string): string {
  const says = sentence
    .replace('spec.celery.app', '--app')
    .replace('spec.celery.command', '--python')
    .replace('set spec.runAsUser to', 'give --run-as-user')
    .replace('add an emptyDir to spec.volumes at ', 'give --mount emptydir:');
  if (says.includes('pools never run as root')) return says;
  if (reason === 'CeleryMissing')
    return `${says}. Pools never run as root: if the packages are another user's, give --run-as-user; if they are root's, end the Dockerfile with "ENV HOME=/root" and "RUN chmod -R g=u /root"`;
  const mayLackSettings = reason === 'AppNotImportable' && !says.includes('--app');
  if (!mayLackSettings) return says;
  const hidden = says.includes('FileNotFoundError')
    ? ". Pods do not see the image's files in /tmp, and find those in its home only with --env HOME=FOLDER"
    : '';
  return `${says}. If its settings need variables or files, give --env, --env-from or --mount${hidden}`;
}
