// The `arpeggio check` command: validates manifest files without a cluster, prints errors and warnings, and draws each
// valid Workflow as a graph.
import { counted } from '#core/why/why.ts';
import type { CheckCommand } from '../command.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import { graphOf, rowText } from '#core/canvas/graph-element.ts';
import { mermaidText } from '../graph/mermaid.ts';
import { treeRows } from '../graph/tree-rows.ts';
import { hasErrors, inOrder, type Finding } from '../manifest/finding.ts';
import { titleOf, type Manifest } from '../manifest/manifest.ts';
import { parseManifests } from '../manifest/parse-manifests.ts';
import { positionIn } from '../manifest/position.ts';
import { readSource } from '../manifest/read-source.ts';
import { parameterText } from '../local/given-values.ts';
import { splitTasks } from '../local/python/python-choice.ts';
import { readTaskNames } from '../local/task-modules.ts';
import type { Terminal } from '../show/terminal.ts';
import { askApp } from './app-answer.ts';
import { checkApp } from './check-app.ts';
import { nextTimesText } from './check-schedule.ts';
import { missingFromModules } from './check-tasks.ts';
import { showFindings } from './show-findings.ts';
import { checkManifests, type Checked, type CheckedWorkflow } from './check-manifests.ts';

/** Maximum number of children drawn for one element. A larger group shows only its first members. */
const maxChildren = 40;

/** Runs `arpeggio check`. Throws `Unusable`. */
export async function performCheck(command: CheckCommand, terminal: Terminal): Promise<ExitCode> {
  const files = (await Promise.all(command.files.map((file) => readSource(file)))).map(parseManifests);
  const manifests = files.flatMap((file) => file.manifests);
  const checked = await checkWithTasks(manifests, command);
  const findings = inOrder([...files.flatMap((file) => file.findings), ...checked.findings]);
  if (command.output === 'json') terminal.out(`${JSON.stringify(findings, undefined, 2)}\n`);
  else {
    showFindings(findings, terminal);
    if (command.graph !== 'none') terminal.out(drawings(checked, command).join('\n'));
    terminal.err(`${summaryOf(checked, findings, withErrors(manifests, findings))}\n`);
  }
  return hasErrors(findings) ? exitCodes.Unusable : exitCodes.Succeeded;
}

async function checkWithTasks(manifests: readonly Manifest[], command: CheckCommand): Promise<Checked> {
  const { modules, python } = splitTasks(command);
  if (modules.length === 0 && python === undefined) return checkManifests(manifests);
  const known = modules.length === 0 ? new Set<string>() : await readTaskNames(modules);
  const tasks = { known, severity: 'warning', missing: missingFromModules } as const;
  if (python === undefined) return checkManifests(manifests, tasks);
  const checked = checkManifests(manifests, { ...tasks, hasOthers: true });
  const ofApp = await checkApp(checked, { others: known, ask: (calls) => askApp(python, calls) });
  return { ...checked, findings: [...checked.findings, ...ofApp] };
}

function drawings({ templates, workflows, schedules }: Checked, command: CheckCommand): readonly string[] {
  const ofTemplates = templates.map(({ manifest, sample, parameters }) => {
    const lines =
      command.graph === 'text' && parameters.length > 0 ? ['Parameters', ...parameters.map(parameterText)] : [];
    return drawn({ manifest, spec: sample }, command) + lines.map((line) => `${line}\n`).join('');
  });
  const times = command.graph === 'text' ? schedules.map((schedule) => nextTimesText(schedule, Date.now())) : [];
  return [...ofTemplates, ...workflows.map((workflow) => drawn(workflow, command)), ...times];
}

function drawn({ manifest, spec }: CheckedWorkflow, { graph }: CheckCommand): string {
  const root = graphOf(spec);
  if (graph === 'mermaid') return mermaidText(root);
  const rows = treeRows(root, { maxChildren }).map(({ lead, element, hidden }) =>
    element === undefined ? `${lead}… ${hidden ?? 0} more` : `${lead}${rowText(element)}`,
  );
  return `${titleOf(manifest)}\n${rows.join('\n')}\n`;
}

/** Returns the objects that contain an error. `manifests` must be in file order. */
function withErrors(manifests: readonly Manifest[], findings: readonly Finding[]): ReadonlySet<Manifest | undefined> {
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
  { workflows, templates, calls, schedules, queues, pools, foreign }: Checked,
  findings: readonly Finding[],
  faulty: ReadonlySet<Manifest | undefined>,
): string {
  const sound = [
    ...workflows.filter(({ manifest, template }) => !faulty.has(manifest) && !faulty.has(template)),
    ...calls.filter((manifest) => !faulty.has(manifest)),
  ];
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const objects = [
    counted(sound.length, 'sound Workflow'),
    ...(templates.length === 0 ? [] : [counted(templates.length, 'WorkflowTemplate')]),
    ...(schedules.length === 0 ? [] : [counted(schedules.length, 'CronWorkflow')]),
    counted(queues.length, 'TaskQueue'),
    counted(pools.length, 'WorkerPool'),
    ...(foreign.length === 0 ? [] : [`${counted(foreign.length, 'object')} of other kinds, not looked at`]),
  ];
  const found = `${counted(errors, 'error')}, ${counted(findings.length - errors, 'warning')}`;
  return `${found} (${objects.join(', ')})`;
}
