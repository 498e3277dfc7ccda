// Part of `arpeggio check`: warns about values that are altered on their way into a cluster, such as a null in a task's
// arguments, which client-side `kubectl apply` drops.
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { findingAt, findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';

/** Returns a warning for each value that a cluster would store differently from how the file has it. */
export function checkAlteredValues(manifest: Manifest): readonly Finding[] {
  const changes = manifest.changes.map(({ offset, message }) =>
    findingAt(manifest.file, offset, { severity: 'warning', message }),
  );
  return [...changes, ...droppedNulls(fieldsOf(manifest.value)['spec'], 'spec', false).map(toFinding)];

  function toFinding(path: string): Finding {
    const message =
      'client-side kubectl apply drops fields whose value is null: use kubectl create or kubectl apply ' +
      '--server-side, or remove the field';
    return findingOf(manifest, path, { severity: 'warning', message });
  }
}

/**
 * Whether a field contains user data. In a template, `parameters` is a list of declarations, in which only the defaults
 * are user data.
 */
function containsUserData(key: string, item: unknown): boolean {
  return key === 'parameters' ? !Array.isArray(item) : key === 'default' || payloadKeys.has(key);
}

/** Returns the paths of the null fields within task arguments. */
function droppedNulls(value: unknown, path: string, isArgument: boolean): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => droppedNulls(item, `${path}[${index}]`, isArgument));
  return Object.entries(fieldsOf(value)).flatMap(([key, item]) => {
    const inner = `${path}.${/^[\w$-]+$/.test(key) ? key : JSON.stringify(key)}`;
    if (item === null) return isArgument ? [inner] : [];
    return droppedNulls(item, inner, isArgument || containsUserData(key, item));
  });
}
