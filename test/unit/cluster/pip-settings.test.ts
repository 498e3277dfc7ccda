import { expect, test } from 'vitest';
import { parsePipSettings } from '../../../tools/cluster/pip-settings.ts';

test.each([
  { why: 'nothing is set', listing: '', settings: {} },
  {
    why: 'a file',
    listing: "global.index-url='https://index.example/simple'",
    settings: { 'index-url': 'https://index.example/simple' },
  },
  { why: 'a variable wins over a file', listing: ":env:.cert='/b'\nglobal.cert='/a'\n", settings: { cert: '/b' } },
  { why: 'settings of other commands do not count', listing: "list.format='columns'", settings: {} },
])("the test cluster tooling reads pip's effective settings from `pip config list`: $why", ({ listing, settings }) => {
  expect(Object.fromEntries(parsePipSettings(listing))).toEqual(settings);
});
