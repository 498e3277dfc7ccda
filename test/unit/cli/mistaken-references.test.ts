import { describe, expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

function findingsOf(kind: string, spec: object): readonly string[] {
  const text = JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name: 'export' }, spec });
  const { findings } = checkManifests(parseManifests({ name: 'export.json', text }).manifests);
  return findings.map(({ severity, path, message }) => `${severity}: ${path}: ${message}`);
}

/** The findings for an argument in a template that has the step `day` and the parameter `rows`. */
function findingsOfArgument(argument: unknown): readonly string[] {
  const chain = [
    { name: 'day', task: 'pick_day', args: [{ $parameter: 'rows' }] },
    { task: 'upload', args: [argument] },
  ];
  return findingsOf('WorkflowTemplate', { parameters: [{ name: 'rows', type: 'integer' }], chain });
}

describe('`arpeggio check` warns of a mistaken reference, and names the form that works', () => {
  test.each<[unknown, string]>([
    ['{{steps.day.outputs.result}}', '{$result: day}'],
    ['exports/{{ tasks.other-day.outputs.parameters.date }}.csv', '{$result: other-day}'],
    ["{{=steps['day'].outputs.result}}", '{$result: day}'],
    ["{{=jsonpath(steps.day.outputs.result, '$.date')}}", '{$result: day}'],
    ['$(tasks.day.results.date)', '{$result: day}'],
    ['${{ needs.day.outputs.date }}', '{$result: day}'],
    ['${steps.day}', '{$result: day}'],
    ["{{ ti.xcom_pull(task_ids='day') }}", '{$result: day}'],
    ['{{ day }}', '{$result: day}'],
    ['$result.day', '{$result: day}'],
    ['s3://exports/{$result: day.date}.csv', '{$result: day.date}'],
    ['{"$result": "day"}', '{$result: day}'],
    [{ $results: 'day' }, '{$result: day}'],
    [{ $reslut: 'day' }, '{$result: day}'],
    [{ $step: 'day' }, '{$result: day}'],
    ['{{inputs.parameters.size}}', '{$parameter: size}'],
    ['{{workflow.parameters.rows}}', '{$parameter: rows}'],
    ['$(params.rows)', '{$parameter: rows}'],
    ['$(params.sizes[0])', '{$parameter: sizes}'],
    ["{{=1 + asInt(inputs.parameters['size'])}}", '{$parameter: size}'],
    ['${{ inputs.size }}', '{$parameter: size}'],
    ['{{ params.rows }}', '{$parameter: rows}'],
    ['${rows}', '{$parameter: rows}'],
    ['first {$parameter: rows}', '{$parameter: rows}'],
    [{ $param: 'rows' }, '{$parameter: rows}'],
    [{ $Parameters: 'rows' }, '{$parameter: rows}'],
    ['{{workflow.scheduledTime}}', '{$schedule: time}'],
  ])('for %j', (argument, form) => {
    const [finding, ...others] = findingsOfArgument(argument);
    expect(finding).toMatch(/^warning: spec\.chain\[1\]\.args\[0\]: the task would get this/);
    expect(finding).toContain(`write ${form} as a whole value`);
    expect(others).toEqual([]);
  });

  const text = '{{steps.day.outputs.result}}';
  const call = { template: { name: 'other', parameters: { day: text } } };
  test.each<[string, string, object]>([
    ['spec.kwargs."to whom".list[0]', 'Workflow', { task: 'send', kwargs: { 'to whom': { list: [text] } } }],
    ['spec.map.over[1]', 'Workflow', { map: { task: 'send', over: [1, text] } }],
    ['spec.map.args[0]', 'Workflow', { map: { task: 'send', over: [1], args: ['{{item}}'] } }],
    ['spec.map.args[0]', 'Workflow', { map: { task: 'send', over: [1], args: ['page-{{item.number}}.html'] } }],
    ['spec.template.parameters.day', 'Workflow', call],
    ['spec.workflow.template.parameters.day', 'CronWorkflow', { schedule: '0 0 * * *', workflow: call }],
    [
      'spec.parameters[0].default',
      'WorkflowTemplate',
      { parameters: [{ name: 'day', type: 'string', default: text }], task: 'send', args: [{ $parameter: 'day' }] },
    ],
    ['spec.args[0]', 'Workflow', { task: 'send', args: [{ $parameter: 'day' }] }],
    ['spec.args[0]', 'Workflow', { task: 'send', args: [{ $schedule: 'time' }] }],
  ])('at %s of a %s', (path, kind, spec) => {
    expect(findingsOf(kind, spec)).toContainEqual(expect.stringContaining(`warning: ${path}: the task would get`));
  });
});

test.each([
  'exports/{{workflow.uid}}.csv',
  '{{inputs.artifacts.rows.path}}',
  '$(context.pipelineRun.name)',
  '$(workspaces.exports.path)/a',
])('`arpeggio check` warns that nothing replaces the variable in %s', (argument) => {
  expect(findingsOfArgument(argument)).toEqual([expect.stringContaining('Arpeggio has no such variable')]);
});

test("`arpeggio check` does not take the item of a text template's loop for that of the map", () => {
  const args = ['{% for item in cart %}{{ item.name }}{% endfor %}'];
  expect(findingsOf('Workflow', { map: { task: 'send', over: [1], args } })).toEqual([]);
});

test.each<unknown>([
  { $result: 'day' },
  'Hello {{ user.name }}, you owe ${{ amount }} by {{ day }}.',
  '{{#each tasks}}{{item}} {{/each}} of {{tasks.length}}, {{ steps.first.title }}, {{ params.FIRSTNAME }}',
  '{{ greeting }}',
  'cp "${HOME}/$(date +%F)" "$result" && echo $(tasks.sh) ${result:-none}',
  'Total: {$result}',
  { status: { $in: ['new'] }, day: { $gte: '2027' }, total: { $floor: '$result.total' }, name: { $regex: '^a' } },
  { $ref: '#/$defs/day' },
  { $schema: 'https://example.com/schema' },
  { $set: 'day' },
])('`arpeggio check` does not warn of the ordinary argument %j', (argument) => {
  expect(findingsOfArgument(argument)).toEqual([]);
});
