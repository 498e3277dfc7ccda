import { expect, test } from 'vitest';
import { pageHref, hrefWithQuery, parseRoute } from '../../../dashboard/page/address/routes.ts';

test('the URL of a dashboard page parses back to the same page', () => {
  const name = 'nightly/100% #1?';
  const address = pageHref('workflow', { namespace: 'ml', name }, { step: 'spec.chain[1].group[0]' });
  expect(parseRoute(address)).toEqual({
    page: 'workflow',
    parameters: { namespace: 'ml', name },
    query: { step: 'spec.chain[1].group[0]' },
  });
});

test('an unknown or mistyped dashboard URL opens the overview', () => {
  for (const hash of ['', '#', '#/', '#/nowhere', '#/workflows/ml/a/b'])
    expect(parseRoute(hash)).toMatchObject({ page: 'overview' });
  expect(parseRoute('#/workflows/ml/100%')).toMatchObject({ page: 'workflow', parameters: { name: '100%' } });
});

test('changing one filter in the dashboard keeps the other filters, and an empty filter is removed from the URL', () => {
  const place = parseRoute('#/workflows?show=failed&q=train');
  expect(hrefWithQuery(place, { q: 'a b' })).toBe('#/workflows?show=failed&q=a+b');
  expect(hrefWithQuery(place, { q: '', show: '' })).toBe('#/workflows');
});
