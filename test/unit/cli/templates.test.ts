import { expect, test } from 'vitest';
import { checkManifests } from '../../../cli/check/check-manifests.ts';
import { chooseWorkflow } from '../../../cli/local/choose-workflow.ts';
import { formatFinding } from '../../../cli/manifest/finding.ts';
import { parseManifests } from '../../../cli/manifest/parse-manifests.ts';
import { runWorkflow } from '../../../cli/testing/run-workflow.ts';

const head = (kind: string, name: string): string =>
  `apiVersion: arpeggio.dev/v1alpha1\nkind: ${kind}\nmetadata: { name: ${name} }\nspec:\n`;
const template = `${head('WorkflowTemplate', 'train')}  parameters:
    - { name: rows, type: integer }
    - { name: tag, type: string, default: none }
  task: load
  args: [{ $parameter: rows }, { $parameter: tag }]
`;
const calling = (values: string): string =>
  `${head('Workflow', 'june')}  template: { name: train, parameters: ${values} }\n`;
const check = (...objects: string[]) =>
  checkManifests(parseManifests({ name: 'f', text: objects.join('---\n') }).manifests);
const chosen = (objects: string[], ...parameters: string[]) =>
  chooseWorkflow(check(...objects), { file: 'f', name: undefined, option: '--name ', parameters });

test.each([
  { objects: [template, calling('{ rows: 1 }')], says: [] },
  {
    objects: [calling('{ rows: many }'), template],
    says: ['f:5:42: error: spec.template.parameters.rows: must be an integer, but is text (got "many")'],
  },
  {
    objects: [template.replace('$parameter: tag', '$parameter: tags'), calling('{ rows: 1 }')],
    says: ['f:9:3: error: spec.args: uses "tags", which is not a parameter of the template; did you mean tag?'],
  },
  { objects: [template.replace('{ $parameter: tag }', '2')], says: [/warning: spec.parameters\[1\]: is never used/] },
  { objects: [`${head('WorkflowTemplate', 'argo').replace('arpeggio.dev', 'argoproj.io')}  steps: []\n`], says: [] },
  {
    objects: [template.replace('$parameter: tag', '$schedule: time')],
    says: [/error: spec: contains \{"\$schedule": …\}, which is not allowed in a template; use a parameter here/],
  },
  {
    objects: [template.replace('args: [', `args: ['{"$schedule": "time"}', `)],
    says: [/warning: .* would get this text/],
  },
  {
    objects: [
      `${head('CronWorkflow', 'hourly')}  every: 1h\n  workflow: { task: load, args: [{ $parameter: rows }] }\n`,
    ],
    says: [/error: spec.workflow: contains \{"\$parameter": …\}, which is only allowed in a WorkflowTemplate/],
  },
  {
    objects: [calling('{}')],
    says: [/warning: spec.template.name: this WorkflowTemplate is not in the checked files/],
  },
  { objects: [`${calling('{}')}  dedline: 1h\n`], says: [/error: spec.dedline: unknown field; did you mean deadline/] },
  { objects: [`${head('Workflow', 'june')}  template: train\n`], says: [/error: spec.template: must be an object/] },
])(
  '`arpeggio check` reports mistakes in a WorkflowTemplate or in its use, and nothing for a valid one (expected output: $says)',
  ({ objects, says }) => {
    const said = check(...objects).findings.map(formatFinding);
    expect(said).toEqual(
      says.map((each) => (typeof each === 'string' ? each : (expect.stringMatching(each) as string))),
    );
  },
);

test('a `-p` value is parsed by the type of its template parameter, and overrides the value in the Workflow', () => {
  expect(chosen([template], 'rows=240', 'tag=007=a b').spec.args).toEqual([240, '007=a b']);
  expect(chosen([template, calling('{ rows: 1, tag: a }')], 'rows=2').spec.args).toEqual([2, 'a']);
});

test.each([
  [[template], [], 'parameter rows is missing and has no default; give an integer'],
  [[template], ['rows'], '-p is rows; write NAME=VALUE'],
  [[template], ['rows=1', 'tags=a'], 'parameter tags=a is not a parameter of the template; did you mean tag?'],
  [[calling('{}')], [], 'f does not contain WorkflowTemplate train'],
  [[`${head('Workflow', 'plain')}  task: load\n`], ['rows=1'], 'Workflow plain does not use a template'],
])(
  'running a WorkflowTemplate with wrong or missing parameters is rejected (case %#): %j',
  (objects, parameters, says) => {
    expect(() => chosen(objects, ...parameters)).toThrow(says);
  },
);

test('`runWorkflow` passes parameter values to a WorkflowTemplate unchanged, and names an invalid value', async () => {
  const tasks = { load: (rows: number, tag: string) => [rows, tag] };
  const run = (text: string, parameters: Record<string, unknown>) => runWorkflow(text, { tasks, parameters });
  expect((await run(template, { rows: 240 })).result).toEqual([240, 'none']);
  expect((await run(`${template}---\n${calling('{ rows: 1, tag: a }')}`, { rows: 2 })).result).toEqual([2, 'a']);
  await expect(run(template, { rows: '240' })).rejects.toThrow('parameter rows=240 must be an integer, but is text');
});
