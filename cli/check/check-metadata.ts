// Part of `arpeggio check`: validates the `metadata` of an object (name, namespace, labels and annotations) by the
// rules of the Kubernetes API server.
import { isRawNumber } from '#core/base/json-text.ts';
import { objectName } from '#core/resources/scalar-schemas.ts';
import { unknownField } from '#core/resources/validation/spec-walk.ts';
import { workloadNameRule } from '#core/resources/worker-pool/workload-ref.ts';
import { findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/**
 * The fields that a user may write. The next list has those that the API server sets, which appear in an object read
 * from a cluster.
 */
const userFields = ['name', 'generateName', 'namespace', 'labels', 'annotations', 'finalizers', 'ownerReferences'];
const serverFields = [
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
  'selfLink',
];

/** The kinds whose name is used as a label value, and the objects that get that label. */
const labelledWithName: ReadonlyMap<string, string> = new Map([
  ['WorkerPool', "the pool's pods"],
  ['CronWorkflow', 'its Workflows'],
]);
const maxLabelLength = 63;
const maxPrefixLength = 253;
const labelPattern = /^[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$/;
const namespacePattern = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/;
const subdomain = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/;

type ReportError = (path: string, message: string) => void;

/** Reports what the API server would reject in an object's metadata. */
export function checkMetadata(manifest: Manifest): readonly Finding[] {
  const findings: Finding[] = [];
  const reportError: ReportError = (path, message) =>
    findings.push(findingOf(manifest, path, { severity: 'error', message }));
  const { metadata } = fieldsOf(manifest.value);
  if (metadata !== undefined && metadata !== null && (typeof metadata !== 'object' || Array.isArray(metadata)))
    reportError('metadata', 'must be an object');
  const fields = fieldsOf(metadata);
  for (const key of Object.keys(fields))
    if (!userFields.includes(key) && !serverFields.includes(key))
      reportError(`metadata.${pathSegmentOf(key)}`, unknownField(key, userFields));
  checkName(manifest, reportError);
  checkWorkloadName(manifest, reportError);
  const { namespace } = fields;
  if (typeof namespace === 'string' ? !isNamespace(namespace) : isSet(namespace))
    reportError(
      'metadata.namespace',
      'is not a valid namespace name: use at most 63 lowercase letters, digits and -, and put a number in quotes',
    );
  checkStringMap(fields['labels'], 'metadata.labels', reportError);
  checkStringMap(fields['annotations'], 'metadata.annotations', reportError);
  return findings;
}

function checkWorkloadName({ value }: Manifest, reportError: ReportError): void {
  const { kind, metadata, spec } = fieldsOf(value);
  const { name } = fieldsOf(fieldsOf(spec)['workloadRef']);
  if (kind === 'WorkerPool' && isSet(name) && name === fieldsOf(metadata)['name'])
    reportError('metadata.name', workloadNameRule.message);
}

/** A key that a template rendered empty (null) counts as absent. */
function isSet(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function checkName(manifest: Manifest, reportError: ReportError): void {
  const { name, generateName } = fieldsOf(fieldsOf(manifest.value)['metadata']);
  if (!isSet(name)) {
    if (typeof generateName !== 'string') reportError('metadata.name', 'is missing; give the object a name');
    // The API server appends a random suffix to `generateName`.
    else if (!objectName().safeParse(`${generateName}x`).success)
      reportError(
        'metadata.generateName',
        'is not a valid prefix for an object name: use only lowercase letters, digits, - and .',
      );
    return;
  }
  const parsed = objectName().safeParse(name);
  const labelled = labelledWithName.get(manifest.kind);
  if (!parsed.success) reportError('metadata.name', parsed.error.issues[0]?.message ?? 'is not a valid object name');
  else if (labelled !== undefined && parsed.data.length > maxLabelLength)
    reportError(
      'metadata.name',
      `must have at most ${maxLabelLength} characters, because it is used as a label value on ${labelled}`,
    );
}

/** Checks labels or annotations, which map keys to strings. */
function checkStringMap(texts: unknown, path: string, reportError: ReportError): void {
  if (!isSet(texts)) return;
  if (typeof texts !== 'object' || Array.isArray(texts) || isRawNumber(texts)) {
    reportError(path, 'must be an object, such as { team: data }');
    return;
  }
  const problemOf = path.endsWith('labels') ? labelProblem : annotationProblem;
  for (const [key, value] of Object.entries(fieldsOf(texts))) {
    const problem = problemOf(key, value ?? '');
    if (problem !== undefined) reportError(`${path}.${pathSegmentOf(key)}`, problem);
  }
}

const invalidKeyMessage =
  'is not a valid key: use at most 63 letters, digits, -, _ and ., with an optional prefix such as example.com/';

function annotationProblem(key: string, value: unknown): string | undefined {
  if (!isQualifiedName(key.toLowerCase())) return invalidKeyMessage;
  return typeof value === 'string' ? undefined : 'must be a string; put it in quotes';
}

function labelProblem(key: string, value: unknown): string | undefined {
  if (!isQualifiedName(key)) return invalidKeyMessage;
  if (typeof value !== 'string' || isLabelValue(value)) return annotationProblem(key, value);
  return (
    'is not a valid label value: use at most 63 letters, digits, -, _ and ., or use an annotation, which accepts ' +
    'any string'
  );
}

function isNamespace(text: string): boolean {
  return text === '' || (text.length <= maxLabelLength && namespacePattern.test(text));
}

function isLabelValue(text: string): boolean {
  return text === '' || (text.length <= maxLabelLength && labelPattern.test(text));
}

function isQualifiedName(key: string): boolean {
  const [name = '', prefix, ...more] = key.split('/').toReversed();
  const isPrefixed = prefix === undefined || (prefix.length <= maxPrefixLength && subdomain.test(prefix));
  return more.length === 0 && isPrefixed && name.length <= maxLabelLength && labelPattern.test(name);
}

/** Formats a key as a path segment that `stepsOf` can parse. */
function pathSegmentOf(key: string): string {
  return /^[\w$-]+$/.test(key) ? key : JSON.stringify(key);
}
