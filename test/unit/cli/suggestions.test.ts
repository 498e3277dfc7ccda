import { expect, test } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { fieldAliases } from '#cli/check/field-aliases.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

function errorsOf(owner: string, fields: string, metadata = 'name: x'): string {
  const [kind, spec] =
    owner === 'Step' ? ['Workflow', `group: [{ name: load, task: a }, { ${fields} }]`] : [owner, fields];
  const text = `apiVersion: arpeggio.dev/v1alpha1\nkind: ${kind}\nmetadata: { ${metadata} }\nspec: { ${spec} }\n`;
  const { manifests } = parseManifests({ name: 'f.yaml', text });
  expect(manifests).toHaveLength(1);
  const errors = checkManifests(manifests).findings.filter(({ severity }) => severity === 'error');
  return errors.map(({ message }) => message).join('\n');
}

function withRequiredFields(owner: string, fields: string): string {
  if (owner === 'TaskQueue') return fields;
  if (owner !== 'WorkerPool') return /^(chain|group|chord|map|template):/.test(fields) ? fields : `task: a, ${fields}`;
  const own = fields
    .replace(/autoscaling: \{(?! maxReplicas)/, '$& maxReplicas: 9,')
    .replace('{ args', '{ app: a, args');
  const required = Object.entries({ queues: '[a]', image: 'a', runtime: 'Celery', celery: '{ app: a }' });
  return [own, ...required.filter(([key]) => !own.includes(`${key}:`)).map((entry) => entry.join(': '))].join(', ');
}

const rows = Object.entries(fieldAliases).flatMap(([owner, examples]) =>
  Object.entries(examples).map(([example, aliases]) => ({ owner, example, aliases })),
);

test.each(rows)(
  '`arpeggio check` suggests `$example` when a field of a $owner is misnamed as one of: $aliases',
  ({ owner, example, aliases }) => {
    expect(errorsOf(owner, withRequiredFields(owner, example))).toBe('');
    for (const alias of aliases.split(' ').filter((each) => !example.startsWith(`${each}:`))) {
      const guess = `${alias.replace('spec.', '')}: 1`.replace(/\.(.*)/, ': { $1 }');
      expect(errorsOf(owner, withRequiredFields(owner, guess))).toContain(`did you mean \`${example}\``);
    }
  },
);

test.each([
  ['TaskQueue', 'concurrency: 2', "`maxInFlight: 4` in the TaskQueue's spec, or `concurrency: 4` in the WorkerPool's"],
  ['TaskQueue', 'task_time_limit: 2', '`timeLimit: …` on a step of the Workflow'],
  ['WorkerPool', 'autoscaling: { targetQueueDepth: 2 }', '`autoscaling: { tasksPerSlot: 5 }`'],
  ['WorkerPool', 'maxReplicas: 2', '`autoscaling: { maxReplicas: … }`'],
  ['WorkerPool', 'args: [a]', '`celery: { args: … }`'],
  ['WorkerPool', 'queue: a', 'did you mean queues?'],
  ['WorkerPool', 'zzzzz: a', 'unknown field; remove it, or look up the field with kubectl explain'],
  ['Step', 'max_retries: 2', '`retry: { maxRetries: … }`'],
  ['Step', 'nodeSelector: {}', "`nodeSelector: …` in the WorkerPool's spec"],
  ['WorkflowTemplate', 'retries: 2', '`retry: { maxRetries: 3 }`'],
])(
  '`arpeggio check` points an unknown or misplaced field to the right one: a %s with %s gets the advice %s',
  (owner, fields, advice) => {
    expect(errorsOf(owner, withRequiredFields(owner, fields))).toContain(advice);
  },
);

test.each([
  ['Step', 'countdown: @', '5', '5s'],
  ['Step', 'expires: @', '1.5', '1.5s'],
  ['Step', 'name: @', 'eval-a', 'eval_a'],
  ['Step', 'name: @', '2nd', 'x_2nd'],
  ['Step', 'queue: @', 'GPU_large', 'gpu-large'],
  ['Step', 'retry: { for: [@] }', 'Time Out', 'TimeOut'],
  ['Step', 'chain: [{ wait: @ }]', 'go on', 'go-on'],
  ['Step', 'chain: [{ task: @ }]', '" a.b"', 'a.b'],
  ['TaskQueue', 'queueName: @', 'a$b', 'a-b'],
  ['WorkerPool', 'drainTimeout: @', '30', '30s'],
  ['WorkerPool', 'env: [{ name: @, value: a }]', 'MY VAR', 'MY_VAR'],
  ['WorkerPool', 'ports: [{ name: @, containerPort: 8123 }]', 'My_port', 'my-port'],
  ['WorkerPool', 'volumes: [{ name: @, mountPath: /m, emptyDir: {} }]', 'my_models', 'my-models'],
  ['metadata', 'name: @', 'eval_a', 'eval-a'],
  ['metadata', 'generateName: @', 'Eval_', 'eval'],
  ['metadata', 'name: a, namespace: @', 'a.b', 'a-b'],
  ['metadata', 'name: a, labels: { team: @ }', 'my team', 'my-team'],
])(
  '`arpeggio check` suggests a valid form for an invalid value: in a %s with %s, %s becomes %s',
  (owner, fields, wrong, valid) => {
    const errorsWith = (value: string): string =>
      owner === 'metadata'
        ? errorsOf('TaskQueue', '', fields.replace('@', value))
        : errorsOf(owner, withRequiredFields(owner, fields.replace('@', value)));
    expect(errorsWith(wrong)).toContain(`; did you mean ${valid}?`);
    expect(errorsWith(valid)).toBe('');
  },
);
