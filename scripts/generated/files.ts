// Builds the contents of the files that `npm run generate` writes: the CRDs, parts of the Helm chart, reference pages,
// and the constants shared with Python.
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { helmManagerPrefixes } from '#core/pools/releases/workflow-sender.ts';
import { resourceKinds, resourceNames, type ResourceKind } from '#core/resources/api-group.ts';
import { buildCustomResourceDefinition, buildObjectSchema } from '#core/resources/crd/custom-resource-definition.ts';
import { findStructuralViolations } from '#core/resources/crd/structural-violations.ts';
import { buildFrozenSpecExpression } from '#core/resources/workflow/frozen-spec.ts';
import {
  buildKeptArgumentsExpression,
  buildKeptValuesExpression,
  buildSameFileExpression,
} from '#core/resources/workflow/lost-nulls.ts';
import { buildResolvingExpression } from '#core/resources/templates/resolving-expression.ts';
import { mutableSpecKeys } from '#core/resources/workflow/workflow.ts';
import { buildCelerySettingsPage } from './celery-settings-page.ts';
import { buildChartReadme } from './chart-readme.ts';
import { buildPinnedDockerfile, pinnedDockerfilePaths } from './dockerfile-pins.ts';
import { buildErasedFieldsPage, erasedFieldsPath } from './erased-fields-page.ts';
import { buildGrafanaDashboard } from './grafana-dashboard.ts';
import { buildKustomizeConfiguration, kustomizeConfigurationPath } from './kustomize-configuration.ts';
import { buildLauncherValues, launcherValuesPath } from './launcher-values.ts';
import { buildLuaScripts, luaScriptsPath } from './lua-scripts.ts';
import { buildMetricsPage } from './metrics-page.ts';
import { buildPackageValues, packageValuesPath } from './package-values.ts';
import { buildRedisKeysPage } from './redis-keys-page.ts';
import { buildReferencePage } from './reference-page.ts';
import { buildUserRoles, userRolesPath } from './user-roles.ts';

const header = '# Made by npm run generate from core/resources; do not edit.\n';

/**
 * Returns the text of each generated file, by its path in the repository. Throws for a schema that is not valid in a
 * CRD.
 */
export function buildGeneratedFiles(): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const kind of resourceKinds) {
    const { plural } = resourceNames[kind];
    files.set(`crds/${plural}.yaml`, header + withMetadata(crdYaml(kind), helmMetadata));
    files.set(`charts/arpeggio/templates/crds/${plural}.yaml`, buildChartCopy(crdYaml(kind)));
  }
  files.set('charts/arpeggio/templates/_generated.tpl', buildChartDefinitions());
  files.set('charts/arpeggio/README.md', buildChartReadme(join(import.meta.dirname, '..', '..', 'charts', 'arpeggio')));
  files.set('docs/look-up/reference.md', buildReferencePage());
  files.set('docs/celery/celery-settings.md', buildCelerySettingsPage());
  files.set('docs/look-up/redis-keys.md', buildRedisKeysPage());
  files.set(erasedFieldsPath, buildErasedFieldsPage());
  files.set('docs/watch/metrics.md', buildMetricsPage());
  files.set('charts/arpeggio/files/grafana-dashboard.json', buildGrafanaDashboard());
  files.set(kustomizeConfigurationPath, buildKustomizeConfiguration());
  files.set(launcherValuesPath, buildLauncherValues());
  files.set(packageValuesPath, buildPackageValues());
  files.set(luaScriptsPath, buildLuaScripts());
  files.set(userRolesPath, buildUserRoles());
  for (const path of pinnedDockerfilePaths) files.set(path, buildPinnedDockerfile(path));
  return files;
}

function crdYaml(kind: ResourceKind): string {
  const violations = findStructuralViolations(buildObjectSchema(kind), kind);
  if (violations.length > 0) throw new Error(`the API server would reject this schema: ${violations.join('; ')}`);
  return dump(buildCustomResourceDefinition(kind), { noRefs: true, lineWidth: -1 });
}

/** The CRD as a template of the chart: installed and upgraded with the chart, and kept when the chart is removed. */
function buildChartCopy(yaml: string): string {
  if (yaml.includes('{{'))
    throw new Error('a description contains {{, which Helm would interpret as a template action');
  return `{{- if .Values.crds.install }}\n${header}${withMetadata(yaml, chartMetadata)}{{- end }}\n`;
}

function withMetadata(yaml: string, lines: string): string {
  return yaml.replace(/^metadata:\n( {2}name: .*\n)/m, (_, name: string) => `metadata:\n${name}${lines}`);
}

/** Helm adopts an existing object only if it has these labels and annotations. */
const helmMetadata = `  # So that the chart may be installed after this file, as arpeggio in arpeggio-system.
  labels:
    app.kubernetes.io/managed-by: Helm
  annotations:
    meta.helm.sh/release-name: arpeggio
    meta.helm.sh/release-namespace: arpeggio-system
`;

const chartMetadata = `  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  {{- if .Values.crds.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
`;

function buildChartDefinitions(): string {
  return `{{- /* Made by npm run generate from core/resources; do not edit. */ -}}
{{- define "arpeggio.frozenSpecExpression" -}}
${buildFrozenSpecExpression()}
{{- end -}}
{{- define "arpeggio.keptArgumentsExpression" -}}
${buildKeptArgumentsExpression()}
{{- end -}}
{{- define "arpeggio.keptValuesExpression" -}}
${buildKeptValuesExpression('parameters')}
{{- end -}}
{{- define "arpeggio.keptDefaultsExpression" -}}
${buildKeptValuesExpression('default')}
{{- end -}}
{{- define "arpeggio.resolvingExpression" -}}
${buildResolvingExpression()}
{{- end -}}
{{- define "arpeggio.sameFileExpression" -}}
${buildSameFileExpression()}
{{- end -}}
{{- define "arpeggio.helmManagerPrefixes" -}}
${JSON.stringify(helmManagerPrefixes)}
{{- end -}}
{{- define "arpeggio.mutableSpecKeys" -}}
${mutableSpecKeys.slice(0, -1).join(', ')} and ${mutableSpecKeys.at(-1) ?? ''}
{{- end -}}
`;
}
