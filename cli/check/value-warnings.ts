// The warnings of `arpeggio check` that `submit` and `arpeggio run` print too, because a task would get another value
// than the author meant, and the run might still succeed.
import { findingAt, sortFindings, type Finding } from '../manifest/finding.ts';
import type { Manifest } from '../manifest/manifest.ts';
import type { CheckResult } from './check-manifests.ts';
import { checkMistakenReferences } from './mistaken-references.ts';

/** Returns the warnings for the object that is about to run, and for the templates in its file. */
export function valueWarningsOf(chosen: Manifest, { templates }: CheckResult): readonly Finding[] {
  const manifests = [chosen, ...templates.map(({ manifest }) => manifest)];
  return sortFindings(manifests.flatMap((each) => [...misreadScalarsOf(each), ...checkMistakenReferences(each)]));
}

/** The values that YAML reads differently from how they are written, such as `no` or `010`. */
function misreadScalarsOf({ file, changes }: Manifest): readonly Finding[] {
  return changes
    .filter(({ isMarkable }) => isMarkable !== true)
    .map(({ offset, message }) => findingAt(file, offset, { severity: 'warning', message }));
}
