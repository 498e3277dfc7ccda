// Lets `kubectl arpeggio submit` and `resubmit` run a WorkflowTemplate of the cluster, with parameter values from `-p`.
import { statSync } from 'node:fs';
import { nearestWord } from '#core/base/nearest-word.ts';
import type { TemplateCall } from '#core/resources/templates/resolve-template.ts';
import { unresolvedTemplateOf } from '#core/resources/templates/template-reference.ts';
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

/**
 * Returns the spec with the `-p` values added. They are validated against the template in the cluster, so that a
 * mistake creates no Workflow. The spec still only refers to the template, which the operator copies into it later.
 * Throws `Unusable`.
 */
export async function specWithParameters(
  call: Invocation,
  { spec, namespace, title }: { readonly spec: unknown; readonly namespace: string; readonly title: string },
): Promise<unknown> {
  const reference = unresolvedTemplateOf(spec);
  if (reference === undefined) {
    assertNoParameters(parameterArguments(call), title);
    return spec;
  }
  const { client } = call.cluster;
  const { name } = reference;
  const template = await readObject<WorkflowTemplate>(client, resources.workflowTemplates, { namespace, name });
  if (template === undefined) throw new Unusable(await describeMissingTemplate(call, { namespace, name }));
  return applyParameters(template, spec as TemplateCall, parameterArguments(call)).call;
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
