// Finds a way to start Python in the user's image, in pods that the namespace admits, and has the app described there.
import { plainLine } from '#core/base/plain-text.ts';
import { redacted } from '#core/celery/command-line/credentials.ts';
import { describeAppProtocol } from '#core/celery/describe-app-protocol.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { Unusable } from '../../exit-code.ts';
import { formatCommandError } from '../format-error.ts';
import type { Invocation } from '../invocation.ts';
import { planImageFiles, type FilesPlan } from './image-files.ts';
import type { InitOptions, PodFields } from './init-options.ts';
import { imageFilesSource, type StartMethod } from './inspection-pod.ts';
import { fieldsForRefusal } from './policy-fields.ts';
import type { InspectedApp } from './pool-sections.ts';
import { runInspectionPod, type InspectionOutcome } from './run-inspection-pod.ts';

const shownLines = 20;
/** Tried in this order after `python`. Without `--no-sync`, uv would write to the image's virtualenv. */
const otherPythons = [
  ['.venv/bin/python'],
  ['python3'],
  ['uv', 'run', '--no-sync', 'python'],
  ['poetry', 'run', 'python'],
];

type Way = Omit<StartMethod, 'namespaceChoosesUser'>;
type Attempt = InspectionOutcome & Way & { readonly policyFields: Partial<PodFields> };
type Failure = Exclude<Attempt, { is: 'Described' }>;

/** Throws `Unusable` and `KubeError`. */
export async function describeApp(call: Invocation, options: InitOptions): Promise<InspectedApp> {
  const failures: Failure[] = [];
  const first = await tryPython(call, options, options.python ?? ['python'], failures);
  if (first !== undefined) return first;
  const survey = await surveyImage(call, options);
  const present = otherPythons.filter(([program]) => !survey.includes(`missing ${program}`));
  for (const python of options.python === undefined ? present : []) {
    const found = await tryPython(call, options, python, failures);
    if (found !== undefined) return found;
  }
  for (const log of new Map(failures.map((each) => [each.log.join(), each.log])).values()) showLog(call, log);
  throw new Unusable(explainFailures(options, failures, survey));
}

/** Lists the files in a further pod, because the pod that imports the app has the pool's HOME and /tmp. */
export async function inspectImageFiles(
  call: Invocation,
  options: InitOptions,
  found: InspectedApp,
): Promise<FilesPlan> {
  const { app, python, policyFields } = found;
  const pod = { ...options.pod, ...policyFields };
  const interpreter = app.virtualenvPython === null ? python : [app.virtualenvPython];
  const program = [...interpreter, '-c', imageFilesSource()];
  const way = { python: program, usesEntrypoint: false, keepsHome: true, showsTmp: true };
  const { log } = await runAdmitted(call, { ...options, pod }, way).catch((error: unknown) => {
    // A quota may still count the earlier pod.
    if (error instanceof Unusable) return { log: [] };
    throw error;
  });
  return planImageFiles(log, pod, app.needsHome);
}

/**
 * Docker's way comes first: the ENTRYPOINT gets the command. The pool's HOME comes before the image's, in which Poetry
 * and `pip --user` keep packages. Throws if no other way can help.
 */
async function tryPython(
  call: Invocation,
  options: InitOptions,
  python: readonly string[],
  failures: Failure[],
): Promise<InspectedApp | undefined> {
  const ways = (options.triesEntrypoint ? [true, false] : [false]).flatMap((usesEntrypoint) =>
    [false, true].map((keepsHome) => ({ python, usesEntrypoint, keepsHome })),
  );
  for (const way of ways) {
    if (failures.some((failure) => rulesOut(failure, way))) continue;
    const how = [
      python.join(' '),
      !way.usesEntrypoint && 'without the ENTRYPOINT',
      way.keepsHome && "with the image's HOME",
    ];
    call.terminal.err(
      `running ${plainLine(options.pod.image)} in namespace ${call.cluster.namespace} (${plainLine(how.filter(Boolean).join(', '))})\n`,
    );
    const attempt = await runAdmitted(call, options, way);
    if (attempt.is === 'Described') return inspectedAppOf(call, attempt, failures);
    if (attempt.is === 'Failed' && !mayNeedHome(attempt)) {
      showLog(call, attempt.log);
      throw new Unusable(`${options.pod.image}: ${attempt.says}`);
    }
    failures.push(attempt);
  }
  return undefined;
}

function mayNeedHome({ says, keepsHome }: Failure): boolean {
  return says.includes('has no Celery') || (keepsHome !== true && /No module named|\/tmp\//.test(says));
}

function rulesOut({ python, says, usesEntrypoint, is }: Failure, way: Way): boolean {
  if (usesEntrypoint && way.usesEntrypoint && says.includes('did not start in time')) return true;
  if (python !== way.python) return false;
  const hasEntrypointWorked = usesEntrypoint && is === 'Failed';
  return says.includes(`exec: "${python[0]}"`) || (hasEntrypointWorked && !way.usesEntrypoint);
}

function inspectedAppOf(
  call: Invocation,
  attempt: Exclude<Attempt, Failure>,
  failures: readonly Failure[],
): InspectedApp {
  const { app, python, usesEntrypoint, keepsHome, policyFields } = attempt;
  const skipped = usesEntrypoint ? undefined : failures.find((each) => each.usesEntrypoint && each.is === 'NotBegun');
  if (skipped !== undefined) showLog(call, skipped.log);
  return {
    app: { ...app, needsHome: app.needsHome || keepsHome === true },
    python,
    usesEntrypoint,
    policyFields,
    entrypointFailure: skipped?.says,
  };
}

/** Lists the programs that the pod's user lacks, and the paths that may be the reason. Empty without a shell. */
async function surveyImage(call: Invocation, options: InitOptions): Promise<readonly string[]> {
  const programs = otherPythons.map(([program]) => program).join(' ');
  const script =
    `for p in ${programs}; do [ -x "\`command -v $p\`" ] || echo missing $p; done; IFS=:; ` +
    'for p in $PATH `readlink .venv/bin/python`; do [ -x "$p" ] || echo "unreachable $p"; done';
  return (await runAdmitted(call, options, { python: ['/bin/sh', '-c', script], usesEntrypoint: false })).log;
}

function explainFailures(
  { pod, python = [] }: InitOptions,
  failures: readonly Failure[],
  survey: readonly string[],
): string {
  const names = [...new Set(failures.map((each) => each.python.join(' ')))].join(' or ');
  const begun = failures.find(({ is }) => is === 'Failed');
  const paths = [...survey, ...python].flatMap((line) => /^(?:unreachable )?(\/root\/.*)/.exec(line)?.[1] ?? []);
  const cause = begun === undefined ? ` cannot start ${names} (${failures.at(-1)?.says})` : `: ${begun.says}`;
  const user = `user ${pod.runAsUser ?? 1_000}`;
  if (paths.length > 0)
    return (
      `${pod.image}${cause}. Pools never run as root, and ${user} cannot reach ${paths.join(', ')}: install these programs ` +
      `outside /root, or end the Dockerfile with "RUN chmod a+x /root"`
    );
  if (begun === undefined)
    return `${pod.image}${cause} as ${user}; specify the image's Python interpreter with --python, such as /app/.venv/bin/python`;
  const entrypoint = begun.usesEntrypoint ? undefined : failures.find((each) => each.usesEntrypoint);
  return (
    pod.image +
    (entrypoint === undefined ? '' : `: its ENTRYPOINT failed (${entrypoint.says}; see the log above). Without it`) +
    cause
  );
}

/** Answers each refusal of the pod with the fields that it asks for. Each field is set once, so this ends. */
async function runAdmitted(call: Invocation, options: InitOptions, way: Way): Promise<Attempt> {
  const policyFields: Partial<PodFields> = {};
  let namespaceChoosesUser = false;
  for (;;) {
    const pod = { ...options.pod, ...policyFields };
    try {
      return {
        ...(await runInspectionPod(call, { ...options, pod }, { ...way, namespaceChoosesUser })),
        ...way,
        policyFields,
      };
    } catch (error) {
      if (!isKubeError(error) || !/denied|quota|usage per|security context constraint/.test(error.message)) throw error;
      const fields = fieldsForRefusal(error.detail, pod, way.python);
      if (!namespaceChoosesUser && error.message.includes('security context constraint')) namespaceChoosesUser = true;
      else if (Object.keys(fields).length > 0) Object.assign(policyFields, fields);
      else
        throw new Unusable(
          `${formatCommandError(error)}. To comply, give --requests, --limits, --pod-label or --run-as-user, or use --from with a Deployment that complies`,
        );
    }
  }
}

function showLog({ terminal }: Invocation, log: readonly string[]): void {
  const lines = log.filter((line) => line.trim() !== '' && line !== describeAppProtocol.begun);
  for (const line of lines.slice(-shownLines))
    terminal.err(`  | ${plainLine(redacted(line.slice(0, 2_000)).slice(0, 300))}\n`);
}
