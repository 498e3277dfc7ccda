// Generates `core/resources/user-roles.ts` from the Helm chart: the permissions that the chart adds to Kubernetes'
// view, edit and admin roles. An access error can then name the role that the user lacks.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';

export const userRolesPath = 'core/resources/user-roles.ts';

interface Role {
  readonly metadata: { readonly name: string };
  readonly rules: readonly Readonly<Record<'resources' | 'verbs', readonly string[]>>[];
}

/** Returns the text of the generated module. */
export function buildUserRoles(): string {
  const chart = readFileSync(
    join(import.meta.dirname, '../../charts/arpeggio/templates/roles/user-roles.yaml'),
    'utf8',
  );
  const plain = chart.replaceAll(/^\s*\{\{-.*$/gm, '').replaceAll('{{ $name }}-', '');
  const lines = plain.split(/^---$/m).flatMap((text) => {
    const { metadata, rules } = load(text) as Role;
    return rules.flatMap(({ resources, verbs }) =>
      resources.map((resource) => `  ['${metadata.name}', '${resource}', '${verbs.join(' ')}'],\n`),
    );
  });
  return `// Made by npm run generate from the chart's user-roles.yaml; do not edit.

/** A role, one of Arpeggio's resources, and the verbs that the role adds for it. The least role comes first. */
export const userRoles: readonly (readonly [role: string, resource: string, verbs: string])[] = [
${lines.join('')}];
`;
}
