import { describe, expect, test } from 'vitest';
import { graphOf, formatElementRow } from '#core/runs/canvas/graph-element.ts';
import { renderMermaid } from '#cli/graph/mermaid.ts';
import { treeRows } from '#cli/graph/tree-rows.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';

function specOf(value: object): WorkflowSpec {
  const parsed = parseWorkflowSpec(value);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return parsed.value;
}

function drawn(value: object, maxChildren = 40): string {
  return treeRows(graphOf(specOf(value)), { maxChildren })
    .map(({ lead, element, hidden }) =>
      element === undefined ? `${lead}${hidden ?? 0} more` : `${lead}${formatElementRow(element)}`,
    )
    .join('\n');
}

const everything = {
  chain: [
    { task: 'load', name: 'loaded', queue: 'io', retry: { maxRetries: 5 } },
    { group: [{ task: 'a' }, { chain: [{ task: 'b' }, { task: 'c', immutable: true }] }] },
    { map: { each: { task: 'square' }, over: [1, 2, 3] } },
    { chord: { header: [{ task: 'd' }], body: { task: 'e', when: 'result > 1' } } },
    { map: { task: 'save', range: 4, chunk: 2 }, onFailure: 'Continue' },
  ],
  link: [{ task: 'told' }],
  finally: [{ task: 'tidy' }],
};

describe('a workflow drawn as a text tree', () => {
  test('shows every kind of step with its options, callbacks and `finally` tasks', () => {
    expect(drawn(everything)).toBe(`chain
├─ load (loaded)  [queue=io, retry=5]
├─ group
│  ├─ a
│  └─ chain
│     ├─ b
│     └─ c  [immutable]
├─ map  [over 3 items]
│  └─ each: square
├─ chord
│  ├─ d
│  └─ body: e  [when result > 1]
├─ map save  [over range 4 chunk=2, onFailure=Continue]
├─ link: told
└─ finally: tidy`);
  });

  test('ends with a count of the steps that do not fit', () => {
    const group = Array.from({ length: 100 }, () => ({ task: 't' }));
    expect(drawn({ group }, 2)).toBe('group\n├─ t\n├─ t\n└─ 98 more');
  });

  test('shows the more important steps when not all fit, in the order of the file', () => {
    const root = graphOf(specOf({ group: [{ task: 'a' }, { task: 'b' }, { task: 'c' }] }));
    const rows = treeRows(root, { maxChildren: 2, priorityOf: ({ label }) => (label === 'c' ? 1 : 0) });
    expect(rows.map(({ element }) => element?.label)).toEqual(['group', 'a', 'c', undefined]);
  });
});

describe('a workflow drawn as a Mermaid graph', () => {
  test('has an arrow for each dependency', () => {
    expect(
      renderMermaid(
        graphOf(specOf({ chain: [{ task: 'a' }, { group: [{ task: 'b' }, { task: 'c' }] }, { task: 'd' }] })),
      ),
    ).toBe(
      `flowchart TD
  s1["a"]
  s2["b"]
  s3["c"]
  s1 --> s2
  s1 --> s3
  s4["d"]
  s2 --> s4
  s3 --> s4
`,
    );
  });

  test('joins many-to-many dependencies at one point, and draws `finally` tasks with dotted arrows', () => {
    const pair = { group: [{ task: 'a' }, { task: 'b' }] };
    const text = renderMermaid(graphOf(specOf({ chain: [pair, pair], finally: [{ task: 'z' }] })));
    expect(text.match(/-->/g)).toHaveLength(4);
    expect(text).toContain('((" "))');
    expect(text.match(/-\. finally \.->/g)).toHaveLength(2);
  });

  test("escapes a user's text so that it cannot break out of its label", () => {
    const text = renderMermaid(graphOf(specOf({ chain: [{ task: 'a' }, { task: 'b', when: 'result == "x]; end"' }] })));
    expect(text).toContain('s2["b  [when result == #quot;x]; end#quot;]"]');
  });

  test('draws a box around the steps that a map runs for each item', () => {
    const text = renderMermaid(graphOf(specOf(everything)));
    expect(text).toContain('subgraph');
    expect(text).toContain('[["map save');
  });
});

test("a workflow's graph shows each step of an errback that is a chain", () => {
  const spec = { task: 'a', linkError: [{ chain: [{ task: 'undo' }, { task: 'tell' }] }] };
  expect(drawn(spec)).toMatch(/linkError: chain\n.*undo\n.*tell$/);
  expect(renderMermaid(graphOf(specOf(spec)))).toMatch(
    /(\w+)\["a"\]\s+(\w+)\["undo"\]\s+(\w+)\["tell"\]\s+\2 --> \3\s+\1 -\. linkError \.-> \2\n$/,
  );
});

test("a workflow's graph shows `dependsOn` as text in the tree, and as arrows in Mermaid", () => {
  const group = [
    { task: 'j', dependsOn: ['a', 'b'] },
    { task: 't', name: 'a' },
    { task: 't', name: 'b', dependsOn: ['a'] },
  ];
  expect(drawn({ group })).toBe('group\n├─ j after a, b\n├─ t (a)\n└─ t (b) after a');
  const lines = renderMermaid(graphOf(specOf({ chain: [{ task: 'first' }, { group }, { task: 'last' }] }))).split('\n');
  expect(lines).toContain('  s2["j"]');
  expect(lines.filter((line) => line.includes('-->')).map((line) => line.trim())).toEqual([
    's3 --> s2',
    's4 --> s2',
    's3 --> s4',
    's1 --> s3',
    's2 --> s5',
  ]);
});

test("a workflow's Mermaid graph draws a `wait` step as a hexagon, a `repeat` loop with an arrow back, and a box around what `retry` covers", () => {
  const repeat = { body: { chain: [{ task: 'draft' }, { wait: 'review' }] }, until: 'result', maxTimes: 5 };
  const spec = { chain: [{ repeat }, { chain: [{ task: 'publish' }], retry: { maxRetries: 2 } }] };
  expect(renderMermaid(graphOf(specOf(spec))).split(/\n */)).toEqual([
    'flowchart TD',
    'subgraph s1["repeat  [until result, maxTimes=5]"]',
    's2["draft"]',
    's3{{"wait review"}}',
    's2 --> s3',
    'end',
    's3 -. again .-> s2',
    'subgraph s4["chain  [retry=2]"]',
    's5["publish"]',
    'end',
    's3 --> s5',
    '',
  ]);
});
