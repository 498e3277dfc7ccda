import { describe, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { translateCanvas, type TranslateOptions } from '#core/runs/from-celery/translate-canvas.ts';

/** Signatures as Celery serialises them; `canvases.py` proves the forms with real clients. */
const sig = (task: string, args: readonly unknown[] = [], more: object = {}) => ({
  task,
  args,
  kwargs: {},
  options: {},
  subtask_type: null,
  immutable: false,
  ...more,
});
const chain = (tasks: readonly object[], options = {}) =>
  sig('celery.chain', [], { kwargs: { tasks }, options, subtask_type: 'chain' });
const group = (tasks: readonly object[], options = {}) =>
  sig('celery.group', [], { kwargs: { tasks }, options, subtask_type: 'group' });
const chord = (header: readonly object[], body: object | null, options = {}) =>
  sig('celery.chord', [], { kwargs: { kwargs: {}, header, body }, options, subtask_type: 'chord' });
const datetime = (text: string) => ({ __type__: 'datetime', __value__: text });
const times = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));

function translated(canvas: unknown, surroundings?: TranslateOptions) {
  const result = translateCanvas(JSON.stringify(canvas), { isForYaml: true, ...surroundings });
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
const specOf = (canvas: unknown, surroundings?: TranslateOptions) => translated(canvas, surroundings).spec;

function refusal(text: string): string {
  const result = translateCanvas(text);
  return result.ok ? `taken as ${JSON.stringify(result.value.spec)}` : result.error;
}

describe('when a Celery canvas is translated to a Workflow, the options of a signature', () => {
  const gpu = { task: 'a', queue: 'gpu' };
  test.each([
    { why: 'a queue becomes the TaskQueue of that name', options: { queue: 'gpu' }, want: gpu },
    {
      why: 'a queue may have a name that no object can have',
      options: { queue: 'Train_GPU' },
      want: { task: 'a', queue: 'train-gpu' },
    },
    { why: 'a routing key alone names the queue', options: { routing_key: 'gpu' }, want: gpu },
    {
      why: 'priorities are reversed, since Celery serves 0 first on Redis and a Workflow 9',
      options: { priority: 0 },
      want: { task: 'a', priority: 9 },
    },
    {
      why: 'a countdown may have fractions of a second',
      options: { countdown: 1.5 },
      want: { task: 'a', countdown: '1500ms' },
    },
    {
      why: 'countdown takes precedence over eta',
      options: { countdown: 1, eta: '2030-01-01T00:00:00Z' },
      want: { task: 'a', countdown: '1s' },
    },
    {
      why: 'a datetime is translated',
      options: { eta: datetime('2030-01-01T00:00:00+00:00') },
      want: { task: 'a', eta: '2030-01-01T00:00:00Z' },
    },
    {
      why: 'a datetime of kombu 5.2 is translated',
      options: { eta: '2030-01-01T00:00:00Z' },
      want: { task: 'a', eta: '2030-01-01T00:00:00Z' },
    },
    {
      why: 'an expires that has passed is translated',
      options: { expires: -3 },
      want: { task: 'a', expires: '1970-01-01T00:00:00Z' },
    },
    { why: 'expires may be given in seconds', options: { expires: 60 }, want: { task: 'a', expires: '60s' } },
    {
      why: 'expires may be an absolute time',
      options: { expires: datetime('2030-01-01T01:00:00+01:00') },
      want: { task: 'a', expires: '2030-01-01T00:00:00Z' },
    },
    {
      why: 'time limits are translated',
      options: { time_limit: 9, soft_time_limit: 8 },
      want: { task: 'a', timeLimit: '9s', softTimeLimit: '8s' },
    },
    {
      why: 'a soft limit that can never act is dropped',
      options: { time_limit: 9, soft_time_limit: 9 },
      want: { task: 'a', timeLimit: '9s' },
    },
    {
      why: 'options of the message itself are dropped',
      options: { retry: false, serializer: 'json', reply_to: 'x', eta: null },
      want: { task: 'a' },
    },
  ])('become fields of the step: $why', ({ options, want }) => {
    expect(specOf(sig('a', [], { options }))).toEqual(want);
  });

  test('apply to the first step if it is a chain, and to all its tasks if it is a group or a chord', () => {
    const options = { queue: 'gpu', countdown: 3 };
    const sent = { queue: 'gpu', countdown: '3s' };
    const after = { queue: 'gpu' };
    expect(specOf(chain([sig('a'), sig('b')], options))).toEqual({ chain: [{ task: 'a', ...sent }, { task: 'b' }] });
    expect(specOf(group([sig('a'), sig('b')], options))).toEqual({
      group: [
        { task: 'a', ...sent },
        { task: 'b', ...sent },
      ],
    });
    expect(specOf(chord([sig('a')], sig('b'), options))).toEqual({
      chord: { header: [{ task: 'a', ...sent }], body: { task: 'b', ...after } },
    });
  });

  test('get one warning each if a Workflow cannot express them, and the warning says where the option is first used', () => {
    const odd = { colour: 'red', shadow: 'x', task_id: 'mine', eta: '2030-01-01T00:00:00' };
    expect(translated(chain([sig('a', [1.5], { options: odd }), sig('b', [], { options: odd })])).warnings).toEqual([
      expect.stringContaining('canvas.tasks[0] has the option colour'),
      expect.stringContaining('canvas.tasks[0].options.eta has no time zone and is interpreted as UTC'),
      expect.stringContaining('a has a task_id, which the YAML omits'),
      expect.stringContaining('a has the header shadow, which the YAML omits'),
    ]);
  });

  test("are left out of the Workflow's spec, with one warning, if they are Celery stamps", () => {
    const options = { user: 'u1', stamped_headers: ['user'] };
    const { spec, stamps, warnings } = translated(chain([sig('a', [], { options }), sig('b', [], { options })]));
    expect({ spec, stamps, warnings }).toEqual({
      spec: { chain: [{ task: 'a' }, { task: 'b' }] },
      stamps: '{"user":"u1"}',
      warnings: [expect.stringContaining('a has the header stamps, which the YAML omits')],
    });
  });
});

describe('when a Celery canvas is translated to a Workflow, callbacks and errbacks', () => {
  const on = sig('on');
  const off = sig('off');
  test.each([
    { why: 'as a list', options: { link: [on], link_error: [off] } },
    { why: 'as one signature', options: { link: on, link_error: off } },
    { why: 'as a group', options: { link: group([on]), link_error: [off, off] } },
  ])('become `link` and `linkError` when given $why', ({ options }) => {
    expect(specOf(sig('a', [], { options }))).toEqual({
      task: 'a',
      link: [{ task: 'on' }],
      linkError: [{ task: 'off' }],
    });
  });

  test("of a chord's body are separated: callbacks stay on the body, and errbacks also cover a failure of the header", () => {
    const body = sig('b', [], { options: { link: [on], link_error: [off] } });
    expect(specOf(chord([sig('h')], body))).toEqual({
      chord: { header: [{ task: 'h' }], body: { task: 'b', link: [{ task: 'on' }] } },
      linkError: [{ task: 'off' }],
    });
    expect(specOf(chain([sig('a'), chord([sig('h')], body)]))).toEqual({
      chain: [
        { task: 'a' },
        { group: [{ task: 'h' }], linkError: [{ task: 'off' }] },
        { task: 'b', link: [{ task: 'on' }], linkError: [{ task: 'off' }] },
      ],
    });
  });

  test('may be chains, and may have callbacks of their own', () => {
    const options = { link: sig('c', [], { options: { link: [on] } }), link_error: chain([sig('b'), off]) };
    expect(specOf(sig('a', [], { options }))).toEqual({
      task: 'a',
      link: [{ task: 'c', link: [{ task: 'on' }] }],
      linkError: [{ chain: [{ task: 'b' }, { task: 'off' }] }],
    });
  });

  test('given to `send_task` apply to the whole Workflow, and an eta given there delays the first step', () => {
    const options = stringifyJson({ link: [on], link_error: [off], eta: '2030-01-01T00:00:00Z' });
    expect(specOf(chain([sig('a'), sig('b')]), { options, run: { deadline: '1h' } })).toEqual({
      chain: [{ task: 'a', eta: '2030-01-01T00:00:00Z' }, { task: 'b' }],
      link: [{ task: 'on' }],
      linkError: [{ task: 'off' }],
      deadline: '1h',
    });
  });
});

describe('when a Celery canvas is translated to a Workflow, a large group', () => {
  const calls = (args: (at: number) => readonly unknown[], more: object = {}) =>
    times(21, (at) => sig('a', args(at), more));
  test.each([
    { why: 'over integers', members: calls((at) => [at]), map: { task: 'a', range: 21 } },
    {
      why: 'over integers that do not start at zero',
      members: calls((at) => [at + 5]),
      map: { task: 'a', range: { start: 5, stop: 26 } },
    },
    {
      why: 'over items',
      members: calls((at) => [`u${at}`, 'x']),
      map: { task: 'a', args: ['x'], over: times(21, (at) => `u${at}`) },
    },
    {
      why: 'over lists of arguments',
      members: calls((at) => [1, at]),
      map: { task: 'a', over: times(21, (at) => [1, at]), unpack: true },
    },
    { why: 'without arguments', members: calls(() => []), map: { task: 'a', over: times(21, () => []), unpack: true } },
    {
      why: 'with named arguments and options that are the same',
      members: calls((at) => [at], { kwargs: { k: 1 }, options: { queue: 'q', link_error: [sig('off')] } }),
      map: { each: { task: 'a', kwargs: { k: 1 }, queue: 'q', linkError: [{ task: 'off' }] }, range: 21 },
    },
    {
      why: 'of chains that begin with it',
      members: times(21, (at) => chain([sig('a', [at, 'x']), sig('b')])),
      map: { each: { chain: [{ task: 'a', args: ['x'] }, { task: 'b' }] }, range: 21 },
    },
  ])('that calls the same task becomes a `map` $why', ({ members, map }) => {
    expect(specOf(group(members))).toEqual({ map });
  });

  test.each([
    { why: 'of up to 20 members', members: calls((at) => [at]).slice(1) },
    { why: 'with other named arguments', members: times(21, (at) => sig('a', [], { kwargs: { at } })) },
    { why: 'of several tasks', members: times(21, (at) => sig(`t${at}`)) },
    {
      why: 'with maps within',
      members: times(21, (at) => chain([sig('a', [at]), group(calls((i) => [i], { immutable: true }))])),
    },
  ])('stays a `group` instead of becoming a `map` if it is a group $why', ({ members }) => {
    expect(specOf(group(members))).toHaveProperty('group.length', members.length);
  });

  test("stays a `group` if it receives the previous step's result, which a `map` would not pass on", () => {
    const inChain = (members: readonly object[]) => specOf(chain([sig('first'), group(members)])).chain?.[1];
    expect(inChain(calls((at) => [at]))).toHaveProperty('group.length', 21);
    expect(inChain(calls((at) => [at], { immutable: true }))).toEqual({ map: { task: 'a', range: 21 } });
  });
});

test.each([
  { options: { eta: '2027-01-31 08:00:00+00:00' }, fields: { eta: '2027-01-31T08:00:00Z' } },
  { options: { countdown: '30', time_limit: '1.5' }, fields: { countdown: '30s', timeLimit: '1500ms' } },
  { options: { queue: "<unbound Queue gpu -> <unbound Exchange ''(direct)> -> >" }, fields: { queue: 'gpu' } },
])("a canvas's options are parsed even if Python serialized them as strings: $options", ({ options, fields }) => {
  expect(translateCanvas(JSON.stringify(sig('a', [], { options })))).toMatchObject({
    value: { spec: fields, warnings: [] },
  });
});

describe('a part of a Celery canvas that a Workflow cannot express', () => {
  test.each([
    { text: '3', says: 'canvas is not a signature; send what task.s(…)' },
    { text: JSON.stringify(chord([sig('a')], null)), says: 'canvas is a chord without a body; give it one' },
    { text: JSON.stringify(sig('a', [], { options: { exchange: 'media' } })), says: 'is routed to the exchange media' },
    {
      text: JSON.stringify(sig('a', [], { options: { queue: '???' } })),
      says: 'is routed to the queue ???, whose name is not valid for a TaskQueue',
    },
    { text: JSON.stringify(sig('a', [], { options: { eta: 'soon' } })), says: 'canvas.options.eta is not a datetime' },
    { text: '{"task": "a", "options": {"countdown": NaN}}', says: 'canvas.options.countdown is not a number' },
    { text: '{"task": "a", "options": {"priority": "high"}}', says: 'canvas.options.priority is not a number: "high"' },
    { text: '{"task": "a", "options": {"queue": 7}}', says: 'canvas.options.queue is not a queue name: 7' },
    { text: '{"task": "a*"}', says: 'spec.task: must be a task name' },
    {
      text: JSON.stringify(times(17, () => 0).reduce((inner: object) => group([inner]), sig('a'))),
      says: 'more than 16 levels deep; flatten',
    },
    {
      text: JSON.stringify({ ...group(times(1100, () => sig('a'))), args: times(1000, () => 0) }),
      says: 'canvas.tasks[1000] inherits arguments from its enclosing groups, whose copies exceed the total limit of 1000000',
    },
  ])('is rejected with an explanation: $says', ({ text, says }) => {
    expect(refusal(text)).toContain(says);
  });

  test('is marked if it is a number that Kubernetes would change', () => {
    const { spec, warnings } = translateCanvasText(
      '{"task": "a", "args": [1.50, 1.0, 9007199254740993, 18446744073709551615, NaN, -0.0]}',
    );
    expect(JSON.stringify(spec.args)).toBe(
      '[1.50,{"$float":1},9007199254740993,{"$int":"18446744073709551615"},{"$float":"NaN"},{"$float":"-0.0"}]',
    );
    expect(warnings).toEqual([]);
  });

  test.each([
    { sent: '{"$result": "b"}', says: '{"$result":"b"}, whose key $result refers to the result of a step' },
    { sent: '[{"$float": 1}]', says: '{"$float":1}, which a YAML Workflow reads as the number 1.0' },
    { sent: '{"$int": "5"}', says: '{"$int":"5"}, which a YAML Workflow reads as the number 5' },
    { sent: String.raw`{"\ud800": 1}`, says: String.raw`"\ud800", which Kubernetes cannot store` },
  ])('is refused if a YAML Workflow would pass another value: $sent', ({ sent, says }) => {
    const translate = () => translateCanvasText(`{"task": "a", "args": [${sent}]}`);
    expect(translate).toThrow(`the arguments of a contain ${says}`);
    expect(translate).toThrow('change that value, or send the canvas to arpeggio.run');
  });

  test('gets a warning if Kubernetes will sort its keys', () => {
    const { warnings } = translateCanvasText('{"task": "a", "args": [{"b": 1, "a": 2}]}');
    expect(warnings).toEqual([expect.stringContaining('a dictionary whose keys Kubernetes will sort')]);
  });
});

function translateCanvasText(text: string) {
  const result = translateCanvas(text, { isForYaml: true });
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
