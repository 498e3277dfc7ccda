import { describe, expect, test } from 'vitest';
import {
  mergeNamespaceGroups,
  assignNamespaces,
  rebalancePartitions,
  withoutOperators,
  type NamespaceDemand,
} from '#core/resources/assign-namespaces.ts';
import { parsePartitions, encodePartitions } from '#core/resources/partitions-codec.ts';
import { completeMoves, type Partitions } from '#core/resources/partitions.ts';

const sharesOf = (text: string): Partitions => parsePartitions(text.replaceAll('; ', '\n'));
const textOf = (shares: Partitions): string => encodePartitions(shares).trimEnd().replaceAll('\n', '; ');

function demandOf({ used = 'a b c d e f', groups = [] as string[][], busy = [] as string[] }): NamespaceDemand {
  return { inUse: new Set(used.split(' ')), groupOf: mergeNamespaceGroups(groups), busy };
}

describe('when several operators divide the namespaces among themselves, a namespace that has no operator yet', () => {
  test.each([
    {
      why: 'goes to the operator with the fewest namespaces',
      from: 'X: a b; Y: c',
      used: 'a b c d',
      want: 'X: a b; Y: c d',
    },
    { why: 'is assigned without counting empty namespaces', from: 'X: a b; Y: c', used: 'c d', want: 'X: a b d; Y: c' },
    { why: 'is assigned with pending moves counted', from: 'X: a>Y b>Y; Y:', used: 'a b c', want: 'X: a>Y b>Y c; Y:' },
    {
      why: 'avoids an operator with a busy namespace',
      from: 'X: a; Y: b c',
      used: 'a b c d',
      busy: ['a'],
      want: 'X: a; Y: b c d',
    },
    { why: 'takes its group along', from: 'X: c; Y:', used: 'a c', groups: [['a', 'b']], want: 'X: c; Y: a b' },
    { why: 'follows its group', from: 'X: a>Y; Y:', used: 'a b', groups: [['a', 'b']], want: 'X: a>Y b>Y; Y:' },
    {
      why: 'may have the name of a property of JavaScript objects',
      from: 'X:',
      used: 'constructor',
      want: 'X: constructor',
    },
  ])(
    'is assigned to the least loaded operator, unless it must share an operator with other namespaces: it $why',
    ({ from, want, ...rest }) => {
      const demand = demandOf(rest);
      expect(textOf(assignNamespaces(sharesOf(from), demand.inUse, demand))).toBe(want);
    },
  );
});

test('namespaces of two operators that must now share one operator are moved only after their old operator has released them', () => {
  const groups = [
    ['a', 'b'],
    ['c', 'd'],
    ['d', 'b'],
  ];
  const demand = demandOf({ used: 'a b c d', groups });
  const asked = assignNamespaces(sharesOf('X: a b; Y: c d'), demand.inUse, demand);
  expect(textOf(asked)).toBe('X: a b; Y: c>X d>X');
  expect(assignNamespaces(asked, demand.inUse, demand)).toBe(asked);
  expect(textOf(completeMoves(asked, ['c', 'd']))).toBe('X: a b c d; Y:');
});

describe('when one of several operators that divide the namespaces among themselves is gone', () => {
  test.each([
    { why: 'only its namespaces move', from: 'X: a b; Y: c d e; Z: f', want: 'Y: c d e; Z: a b f' },
    { why: 'its namespaces are divided among the others', from: 'X: a b; Y: c; Z: d', want: 'Y: a c; Z: b d' },
    { why: 'its moves are completed', from: 'X: a>Y g>; Y: c d; Z:', want: 'Y: a c d; Z:' },
    { why: 'moves to it are abandoned', from: 'X:; Y: a>X b', want: 'Y: a b' },
    { why: 'a namespace without objects keeps an owner', from: 'X: g; Y: a', want: 'Y: a g' },
    { why: 'no assignment remains if it was the last', from: 'X: a', want: '' },
  ])('its namespaces are reassigned to the remaining operators: $why', ({ from, want }) => {
    expect(textOf(withoutOperators(sharesOf(from), ['X'], demandOf({})))).toBe(want);
  });
});

describe('rebalancing the namespaces evenly over several operators', () => {
  test.each([
    { why: 'fills a new operator', from: 'X: a b c; Y: d e f; Z:', want: 'X: a>Z b c; Y: d>Z e f; Z:' },
    { why: 'leaves a difference of one', from: 'X: a b; Y: c', want: 'X: a b; Y: c' },
    { why: 'leaves the only namespace', from: 'X: a; Y:', want: 'X: a; Y:' },
    { why: 'leaves empty namespaces', from: 'X: g h i; Y:', want: 'X: g h i; Y:' },
    { why: 'splits no group', from: 'X: a b; Y:', groups: [['a', 'b']], want: 'X: a b; Y:' },
    {
      why: 'moves other namespaces away from a busy one',
      from: 'X: a b; Y: c d',
      busy: ['a'],
      want: 'X: a b>Y; Y: c d',
    },
    { why: 'separates busy namespaces', from: 'X: a b; Y: c; Z: d', busy: ['a', 'b'], want: 'X: a>Z b; Y: c; Z: d>Y' },
  ])('moves a namespace only if that spreads the load better: it $why', ({ from, want, ...rest }) => {
    const demand = demandOf(rest);
    const even = rebalancePartitions(sharesOf(from), demand);
    expect(textOf(even)).toBe(want);
    expect(rebalancePartitions(even, demand)).toBe(even);
  });
});

test('a hand-edited assignment of namespaces to operators is parsed without its malformed entries and its moves to unknown operators', () => {
  expect(textOf(sharesOf('hello; : a; X: b>Q c>; '))).toBe('X: b c>');
});
