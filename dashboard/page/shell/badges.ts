// Computes the counts next to the entries of the dashboard's menu: problems that need attention, running Workflows and
// dead letters.
import { useContext, useMemo } from 'react';
import type { PageName } from '../address/routes.ts';
import { useObservable } from '../connection/observable.ts';
import { DefinitionsContext } from '../connection/definitions.tsx';
import { lists } from '../connection/live-lists.ts';
import { useMinute } from '../connection/use-now.ts';
import { attentionItemsOf } from '../rows/attention.ts';
import { runCategoryOf } from '../rows/workflow-filter.ts';

export interface Badge {
  readonly count: number;
  readonly label: string;
  readonly tone: 'bad' | 'busy';
}

/** The badge of each page. A count of 0 gets no badge. */
export function useBadges(): Partial<Record<PageName, Badge>> {
  const liveLists = useObservable(lists);
  const definitions = useContext(DefinitionsContext);
  const minute = useMinute();
  return useMemo(() => {
    const troubles = attentionItemsOf({ ...liveLists, ...definitions }, minute).length;
    const running = (liveLists.workflows ?? []).filter((row) => runCategoryOf(row) === 'running').length;
    const dead = (liveLists.queues ?? []).reduce((sum, queue) => sum + (queue.dead ?? 0), 0);
    return {
      ...(troubles === 0 ? {} : { overview: { count: troubles, label: 'need attention', tone: 'bad' } as const }),
      ...(running === 0 ? {} : { workflows: { count: running, label: 'running', tone: 'busy' } as const }),
      ...(dead === 0 ? {} : { letters: { count: dead, label: 'kept', tone: 'busy' } as const }),
    };
  }, [liveLists, definitions, minute]);
}
