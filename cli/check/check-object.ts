// Part of `arpeggio check`: validates what every Kubernetes object has (`apiVersion`, `kind`, `metadata` and the
// presence of `spec`), and recognises objects that are not Arpeggio resources.
import { apiGroup, apiVersion, resourceKinds, type ResourceKind } from '#core/resources/api-group.ts';
import { unknownField } from '#core/resources/validation/spec-walk.ts';
import { nearestWord } from '#core/base/nearest-word.ts';
import { checkMetadata } from './check-metadata.ts';
import { findingAt, findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

const topKeys = ['apiVersion', 'kind', 'metadata', 'spec', 'status'];

export function kindOf({ kind }: Manifest): ResourceKind | undefined {
  return resourceKinds.find((each) => each === kind);
}

/** Whether the object is not an Arpeggio resource, such as a Secret or a Namespace. Such objects are not checked. */
export function isForeign({ kind, apiVersion: version }: Manifest): boolean {
  // Argo Workflows has kinds with the same names.
  if (['WorkflowTemplate', 'CronWorkflow'].includes(kind) && version.startsWith('argoproj.io/')) return true;
  return (
    kind !== '' && version !== '' && !version.startsWith(`${apiGroup}/`) && !resourceKinds.some((each) => each === kind)
  );
}

/** Checks everything in an object except the contents of its spec. */
export function checkObject(manifest: Manifest): readonly Finding[] {
  const findings: Finding[] = [];
  const reportError = (path: string, message: string): void => {
    findings.push(findingOf(manifest, path, { severity: 'error', message }));
  };
  const fields = fieldsOf(manifest.value);
  if (manifest.apiVersion === '' && manifest.kind === '') {
    const message =
      `the object has no apiVersion and no kind; a Workflow begins with apiVersion: ${apiVersion} and kind: ` +
      'Workflow';
    return [findingAt(manifest.file, manifest.root.start, { severity: 'error', message })];
  }
  if (manifest.apiVersion !== apiVersion) reportError('apiVersion', `must be ${apiVersion}`);
  if (kindOf(manifest) === undefined) reportError('kind', kindMessage(manifest.kind));
  for (const key of Object.keys(fields)) if (!topKeys.includes(key)) reportError(key, unknownField(key, topKeys));
  findings.push(...checkMetadata(manifest));
  // A TaskQueue needs no spec.
  if ((fields['spec'] ?? undefined) === undefined && kindOf(manifest) !== 'TaskQueue')
    reportError('spec', 'is missing; this kind of object requires a spec');
  return findings;
}

function kindMessage(kind: string): string {
  const near = nearestWord(kind, resourceKinds);
  return near === undefined
    ? `must be one of ${resourceKinds.join(', ')}`
    : `there is no such kind; did you mean ${near}?`;
}
