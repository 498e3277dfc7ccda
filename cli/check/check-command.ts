// The `arpeggio check` command: validates manifest files without a cluster, prints errors and warnings, and draws each
// valid Workflow as a graph.
import { pluralize } from '#core/reports/why/why.ts';
import type { CheckCommand } from '../parse-command.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { graphOf, formatElementRow } from '#core/runs/canvas/graph-element.ts';
import { renderMermaid } from '../graph/mermaid.ts';
import { treeRows } from '../graph/tree-rows.ts';
import { hasErrors, sortFindings, type Finding } from '../manifest/finding.ts';
import { titleOf, type Manifest } from '../manifest/manifest.ts';
import { parseManifests } from '../manifest/parse-manifests.ts';
import { positionIn } from '../manifest/position.ts';
import { readSource } from '../manifest/read-source.ts';
import { checkModuleCalls } from '../local/check-module-calls.ts';
import { describeParameter } from '../local/template-parameters.ts';
import { splitTaskSources } from '../local/python/select-python.ts';
import { readTaskInfos } from '../local/task-modules.ts';
import type { Terminal } from '../show/terminal.ts';
import { inspectApp } from './inspect-app.ts';
import { checkApp } from './check-app.ts';
import { formatNextTimes } from './check-schedule.ts';
import { checkSizes } from './check-sizes.ts';
import { missingFromModules } from './check-tasks.ts';
import { showFindings } from './show-findings.ts';
import { checkManifests, type CheckResult, type CheckedWorkflow } from './check-manifests.ts';

/** Maximum number of children drawn for one element. A larger group shows only its first members. */
const maxChildren = 40;

/** Runs `arpeggio check`. Throws `Unusable`. */
export async function runCheckCommand(command: CheckCommand, terminal: Terminal): Promise<ExitCode> {
  const files = (await Promise.all(command.files.map((file) => readSource(file)))).map((file) => parseManifests(file));
  const manifests = files.flatMap((file) => file.manifests);
  const checked = await checkWithTasks(manifests, command);
  const sizes = manifests.filter((manifest) => !checked.foreign.includes(manifest)).flatMap(checkSizes);
  const findings = sortFindings([...files.flatMap((file) => file.findings), ...checked.findings, ...sizes]);
  if (command.output === 'json') terminal.out(`${JSON.stringify(findings, undefined, 2)}\n`);
  else {
    showFindings(findings, terminal);
    if (command.graph !== 'none') terminal.out(drawAll(checked, command).join('\n'));
    terminal.err(`${summaryOf(checked, findings, manifestsWithErrors(manifests, findings))}\n`);
  }
  return hasErrors(findings) ? exitCodes.Unusable : exitCodes.Succeeded;
}

async function checkWithTasks(manifests: readonly Manifest[], command: CheckCommand): Promise<CheckResult> {
  const { modules, python } = splitTaskSources(command);
  if (modules.length === 0 && python === undefined) return checkManifests(manifests);
  const exported = modules.length === 0 ? [] : await readTaskInfos(modules);
  const known = new Set(exported.map(({ name }) => name));
  const tasks = { known, severity: 'warning', missing: missingFromModules } as const;
  const checked = checkManifests(manifests, python === undefined ? tasks : { ...tasks, hasOthers: true });
  const appFindings =
    python === undefined
      ? []
      : await checkApp(checked, { others: known, inspect: (calls) => inspectApp(python, calls) });
  return { ...checked, findings: [...checked.findings, ...checkModuleCalls(checked, exported), ...appFindings] };
}

function drawAll({ templates, workflows, schedules }: CheckResult, command: CheckCommand): readonly string[] {
  const ofTemplates = templates.map(({ manifest, sample, parameters }) => {
    const lines =
      command.graph === 'text' && parameters.length > 0 ? ['Parameters', ...parameters.map(describeParameter)] : [];
    return drawWorkflow({ manifest, spec: sample }, command) + lines.map((line) => `${line}\n`).join('');
  });
  const times = command.graph === 'text' ? schedules.map((schedule) => formatNextTimes(schedule, Date.now())) : [];
  return [...ofTemplates, ...workflows.map((workflow) => drawWorkflow(workflow, command)), ...times];
}

function drawWorkflow({ manifest, spec }: CheckedWorkflow, { graph }: CheckCommand): string {
  const root = graphOf(spec);
  if (graph === 'mermaid') return renderMermaid(root);
  const rows = treeRows(root, { maxChildren }).map(({ lead, element, hidden }) =>
    element === undefined ? `${lead}… ${hidden ?? 0} more` : `${lead}${formatElementRow(element)}`,
  );
  return `${titleOf(manifest)}\n${rows.join('\n')}\n`;
}

/** Returns the objects that contain an error. `manifests` must be in file order. */
function manifestsWithErrors(
  manifests: readonly Manifest[],
  findings: readonly Finding[],
): ReadonlySet<Manifest | undefined> {
  const errors = findings.filter(({ severity }) => severity === 'error');
  if (errors.length === 0) return new Set();
  const starts = manifests.map((manifest) => ({ manifest, ...positionIn(manifest.file, manifest.root.start) }));
  const ownerOf = ({ file, line, column }: Finding): Manifest[] => {
    const owner = starts.findLast(
      (start) => start.manifest.file.name === file && (start.line - line || start.column - column) <= 0,
    );
    return owner === undefined ? [] : [owner.manifest];
  };
  return new Set(errors.flatMap(ownerOf));
}

function summaryOf(
  { workflows, templates, calls, schedules, queues, pools, foreign }: CheckResult,
  findings: readonly Finding[],
  faulty: ReadonlySet<Manifest | undefined>,
): string {
  const valid = [
    ...workflows.filter(({ manifest, template }) => !faulty.has(manifest) && !faulty.has(template)),
    ...calls.filter((manifest) => !faulty.has(manifest)),
  ];
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const objects = [
    pluralize(valid.length, 'valid Workflow'),
    ...(templates.length === 0 ? [] : [pluralize(templates.length, 'WorkflowTemplate')]),
    ...(schedules.length === 0 ? [] : [pluralize(schedules.length, 'CronWorkflow')]),
    pluralize(queues.length, 'TaskQueue'),
    pluralize(pools.length, 'WorkerPool'),
    ...(foreign.length === 0 ? [] : [`${pluralize(foreign.length, 'object')} of other kinds, not checked`]),
  ];
  const found = `${pluralize(errors, 'error')}, ${pluralize(findings.length - errors, 'warning')}`;
  return `${found} (${objects.join(', ')})`;
}
