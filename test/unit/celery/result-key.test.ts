import { expect, test } from 'vitest';
import { resultKeyPrefixesOf } from '#core/celery/results/result-key.ts';

/** As celery/backends/base.py of each release joins `global_keyprefix`: 5.5 to 5.7, then 5.3 and 5.4, then 5.2. */
test.each([
  { prefix: '', places: [''] },
  { prefix: 'team', places: ['team_', ''] },
  { prefix: 'team:', places: ['team:', 'team:_', ''] },
  { prefix: 'team_', places: ['team_', 'team__', ''] },
  { prefix: 'team-', places: ['team-', 'team-_', ''] },
  { prefix: 'team.', places: ['team.', 'team._', ''] },
])(
  'Celery results are looked up under the configured key prefix, its variant with an underscore, and no prefix: "$prefix" gives $places',
  ({ prefix, places }) => {
    expect(resultKeyPrefixesOf(prefix)).toEqual(places);
  },
);
