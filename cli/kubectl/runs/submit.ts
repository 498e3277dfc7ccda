// The `submit` and `resubmit` subcommands of `kubectl arpeggio`: create a Workflow from a file, a WorkflowTemplate, a
// CronWorkflow or an earlier Workflow.
import { existsSync } from 'node:fs';
import { withExactNumbers } from '../../manifest/exact-numbers.ts';
import { errorsWithRelatedWarnings, hasErrors, sortFindings } from '../../manifest/finding.ts';
import { fieldsOf } from '../../manifest/manifest.ts';
import { parseManifests } from '../../manifest/parse-manifests.ts';
import { readSource } from '../../manifest/read-source.ts';
import { checkManifests } from '../../check/check-manifests.ts';
import { lookupFor } from '../../check/check-templates.ts';
import { showFindings } from '../../check/show-findings.ts';
import { valueWarningsOf } from '../../check/value-warnings.ts';
import { chooseManifest, runSpecIn } from '../../local/choose-workflow.ts';
import { submitManager } from '#core/pools/releases/workflow-sender.ts';
import { copyOfRun } from '#core/resources/workflow/copy-of-run.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { manualRunOf } from '#core/runs/schedules/manual-run.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { isConfidential, isConfidentialPastRun } from '#core/resources/sealing/sealed-run.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { createObject, readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { findWorkflow, singleArgument } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { isPastRun, pastRunOf } from './find-past-run.ts';
import { workflowOfPastRun } from './past-run.ts';
import { hasWaitFlag, waitAsRequested } from './wait-flags.ts';
import { parameterArguments, specWithParameters, parseTemplateName } from './template-runs.ts';
import { sealDraft, unsealRun } from './sealed-runs.ts';

interface WorkflowDraft {
  readonly metadata: Readonly<Record<string, unknown>> & { readonly name?: string };
  readonly spec: unknown;
}

/**
 * Runs `submit`: validates a file or the parameters of a template, and creates the Workflow. Follows the run with
 * `--watch`, `--wait` or `--logs`.
 */
export async function submitRun(call: Invocation): Promise<number> {
  const file = onlyFile(call);
  const schedule = call.words.length === 0 ? undefined : parseScheduleName(file);
  if (schedule !== undefined) return submitDraft(call, await draftOfSchedule(call, schedule));
  const name = call.words.length === 0 ? undefined : parseTemplateName(file);
  const draft = await (name === undefined ? draftOfFile(call, file) : draftOfTemplate(call, name));
  return draft === undefined ? pluginExitCodes.Unusable : submitDraft(call, draft);
}

async function draftOfTemplate(call: Invocation, name: string): Promise<WorkflowDraft> {
  const { namespace } = call.cluster;
  const spec = await specWithParameters(call, { spec: { template: { name } }, namespace, title: name });
  const given = textOption(call, 'name');
  return { metadata: { ...(given === undefined ? { generateName: `${name}-` } : { name: given }), namespace }, spec };
}

function parseScheduleName(argument: string): string | undefined {
  return existsSync(argument)
    ? undefined
    : /^(?:schedule|cronworkflow|acwf)\/([a-z0-9][-a-z0-9.]*)$/.exec(argument)?.[1];
}

/** One extra run of a CronWorkflow, as "Start now" in the dashboard creates it. */
async function draftOfSchedule(call: Invocation, name: string): Promise<WorkflowDraft> {
  const { client, namespace } = call.cluster;
  const schedule = await readObject<CronWorkflow>(client, resources.cronWorkflows, { namespace, name });
  if (schedule === undefined)
    throw new Unusable(
      `there is no CronWorkflow ${name} in namespace ${namespace}; kubectl get acwf -n ${namespace} lists them`,
    );
  const run = manualRunOf(schedule, Date.now());
  if (!run.ok) throw new Unusable(`CronWorkflow ${name} cannot start a run: ${run.error}`);
  const { metadata, spec } = run.value as WorkflowDraft;
  const active = schedule.status?.active?.length ?? 0;
  if (active > 0)
    call.terminal.err(`this run does not wait for ${pluralize(active, 'unfinished run')} of CronWorkflow ${name}\n`);
  const given = textOption(call, 'name');
  return {
    metadata: given === undefined ? metadata : { ...metadata, generateName: undefined, name: given },
    spec: await specWithParameters(call, { spec, namespace, title: `CronWorkflow ${name}` }),
  };
}

/** Reads the Workflow to submit from a file. If the file has errors, prints them and returns undefined. */
async function draftOfFile(call: Invocation, file: string): Promise<WorkflowDraft | undefined> {
  const { manifests, findings } = parseManifests(await readSource(file));
  const checked = checkManifests(manifests.map(withExactNumbers));
  const allFindings = sortFindings([...findings, ...checked.findings]);
  if (hasErrors(allFindings)) {
    showFindings(errorsWithRelatedWarnings(allFindings), call.terminal);
    return undefined;
  }
  const choice = { file, name: textOption(call, 'name'), option: '--name ', parameters: parameterArguments(call) };
  const manifest = chooseManifest(checked, choice);
  showFindings(valueWarningsOf(manifest, checked), call.terminal);
  const others = manifests.length - checked.workflows.length - checked.calls.length;
  if (others > 0)
    call.terminal.err(
      `only the Workflow is submitted; kubectl apply -f ${file} also creates ` +
        `${pluralize(others, 'other object')}\n`,
    );
  const { metadata } = fieldsOf(manifest.value);
  const { namespace } = manifest;
  if (namespace !== '' && textOption(call, 'namespace') !== undefined && namespace !== call.cluster.namespace)
    throw new Unusable(
      `${file} specifies namespace ${namespace}, but -n specifies ${call.cluster.namespace}; remove one of the two`,
    );
  const targetNamespace = namespace === '' ? call.cluster.namespace : namespace;
  const inFile = lookupFor(
    manifest,
    checked.templates.map((each) => each.manifest),
  );
  const submission = { spec: runSpecIn(manifest), namespace: targetNamespace, title: `Workflow ${manifest.name}` };
  return {
    metadata: {
      ...(manifest.kind === 'Workflow' ? fieldsOf(metadata) : { generateName: `${manifest.name}-` }),
      namespace: targetNamespace,
    },
    spec: await specWithParameters(call, { ...submission, inFile }),
  };
}

function onlyFile(call: Invocation): string {
  const [file, ...others] = call.words.concat(textOption(call, 'filename') ?? []);
  if (file === undefined || others.length > 0) throw new Unusable('specify one file or template, or - for stdin');
  return file;
}

/**
 * Runs `resubmit`: creates a new Workflow that repeats an earlier one from the start. If it uses a template, the
 * template is read again. The copy of a run that an app sent is sealed like the original.
 */
export async function resubmitRun(call: Invocation): Promise<number> {
  const run = await findWorkflow(call, singleArgument(call, 'the name of a Workflow')).catch(pastRunOf);
  const workflow = isPastRun(run) ? workflowOfPastRun(run) : await unsealRun(call.cluster, run);
  const { metadata, spec } = copyOfRun(workflow, textOption(call, 'name'));
  const again = { spec, namespace: metadata.namespace, title: `Workflow ${workflow.metadata.name}` };
  const draft = { metadata, spec: await specWithParameters(call, again) };
  const mustSeal = isPastRun(run) ? isConfidentialPastRun(run) : isConfidential(run);
  return submitDraft(call, mustSeal ? await sealDraft(call.cluster, metadata.namespace, draft) : draft);
}

async function submitDraft(call: Invocation, given: WorkflowDraft): Promise<number> {
  // Commander parses --no-cache as the option `cache` with the value false.
  const draft =
    call.options['cache'] === false ? { ...given, spec: { ...fieldsOf(given.spec), noCache: true } } : given;
  // Validates -o first, so that an invalid format creates no Workflow.
  outputFormatOf(call);
  const workflow = await create(call, isSet(call, 'generateName') ? withGeneratedName(draft) : draft);
  if (!printObjects(call, resources.workflows, { objects: [workflow], isOne: true }))
    call.terminal.out(`${workflow.metadata.name} submitted\n`);
  if (hasWaitFlag(call)) return waitAsRequested(call, workflow);
  const { name, namespace } = workflow.metadata;
  call.terminal.err(`to follow the run: kubectl arpeggio watch ${name} -n ${namespace}\n`);
  return pluginExitCodes.Succeeded;
}

async function create(call: Invocation, draft: WorkflowDraft): Promise<Workflow & KubeObject> {
  const object = { apiVersion: 'arpeggio.dev/v1alpha1', kind: 'Workflow', ...draft } as unknown as KubeObject;
  try {
    const options = { fieldValidation: 'Strict', fieldManager: submitManager } as const;
    return await createObject<Workflow & KubeObject>(call.cluster.client, resources.workflows, object, options);
  } catch (error) {
    if (!isKubeError(error, 'AlreadyExists')) throw error;
    const { name = '' } = draft.metadata;
    throw new Unusable(
      `Workflow ${name} already exists, and a Workflow runs only once: add --generate-name for a new name, or ` +
        'delete the existing Workflow',
    );
  }
}

/** Replaces `name` with `generateName`, so that the API server appends a random suffix. */
function withGeneratedName({ metadata: { name, ...others }, spec }: WorkflowDraft): WorkflowDraft {
  return name === undefined ? { metadata: others, spec } : { metadata: { ...others, generateName: `${name}-` }, spec };
}
