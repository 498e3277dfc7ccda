// Lets `kubectl arpeggio submit` and `resubmit` run a WorkflowTemplate of the cluster, with parameter values from `-p`.
import { statSync } from 'node:fs';
import { nearestWord } from '#core/base/nearest-word.ts';
import {
  findTemplates,
  loadTemplates,
  noTemplates,
  type TemplateLookup,
} from '#core/resources/templates/template-lookup.ts';
import { awaitsTemplates } from '#core/resources/templates/template-steps.ts';
import type { Fields } from '#core/resources/validation/spec-walk.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { listObjects } from '#io/kube/list.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { Unusable } from '../../exit-code.ts';
import { assertNoParameters, applyParameters } from '../../local/template-parameters.ts';
import type { Invocation } from '../invocation.ts';

const prefix = /^(template|workflowtemplate|awft)\//;

/**
 * Returns the name of the template that a command-line argument refers to. Returns undefined if the argument refers to
 * a file: the file exists, or the argument looks like a file name instead of an object name.
 */
export function parseTemplateName(argument: string): string | undefined {
  if (statSync(argument, { throwIfNoEntry: false })?.isDirectory() === false) return undefined;
  const name = argument.replace(prefix, '');
  return /^[a-z0-9][-a-z0-9.]*$/.test(name) && !/\.(ya?ml|json)$/.test(name) ? name : undefined;
}

/** Returns the `NAME=VALUE` text of each `-p` option. */
export function parameterArguments({ options }: Invocation): readonly string[] {
  return (options['parameter'] ?? []) as readonly string[];
}

interface Submission {
  readonly spec: unknown;
  readonly namespace: string;
  readonly title: string;
  /** The templates of the submitted file, which take precedence over those of the cluster. */
  readonly inFile?: TemplateLookup;
}

/**
 * Returns the spec with the `-p` values added. It is validated against its templates, so that a mistake creates no
 * Workflow. The operator copies them into it later, unless it uses one that only the file has. Throws `Unusable`.
 */
export async function specWithParameters(
  call: Invocation,
  { spec, namespace, title, inFile = noTemplates }: Submission,
): Promise<unknown> {
  if (!awaitsTemplates(spec)) {
    assertNoParameters(parameterArguments(call), title);
    return spec;
  }
  const { client } = call.cluster;
  const { lookup, missing } = await loadTemplates(
    spec,
    async (name) =>
      inFile(name) ?? readObject<WorkflowTemplate>(client, resources.workflowTemplates, { namespace, name }),
  );
  if (missing !== undefined) throw new Unusable(await describeMissingTemplate(call, { namespace, name: missing }));
  const applied = applyParameters(spec as Fields, parameterArguments(call), { lookup, title });
  const usesFile = findTemplates(spec, lookup).found.some(({ metadata }) => inFile(metadata.name) !== undefined);
  return usesFile ? applied.resolved : applied.call;
}

async function describeMissingTemplate(
  { cluster, signal }: Invocation,
  { namespace, name }: { readonly namespace: string; readonly name: string },
): Promise<string> {
  const listed = listObjects(cluster.client, { resource: resources.workflowTemplates, namespace }, signal);
  const names = ((await listed.catch(() => undefined))?.objects ?? []).map(({ metadata }) => metadata.name);
  const near = nearestWord(name, names);
  const hint = near === undefined ? `kubectl get awft -n ${namespace} lists them` : `did you mean ${near}?`;
  return `there is no WorkflowTemplate ${name} in namespace ${namespace}; ${hint}`;
}
