// The tabs of a run's page: Graph, Tasks, Results, Timeline, Durations, Cost, Spec and Events. The URL's query selects
// the tab, and the task whose side panel is open.
import { useMemo } from 'react';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { hrefWithQuery, type RouteOf } from '../address/routes.ts';
import { MapResultsView } from '../comparison/map-results-view.tsx';
import { CostView } from '../cost/run-cost.tsx';
import { EventList } from '../events/event-list.tsx';
import { DurationsView } from './history/durations.tsx';
import { GraphView } from './graph/graph-view.tsx';
import { SpecView } from './spec-view.tsx';
import { TaskPanel } from './tasks/task-panel.tsx';
import { TasksView } from './tasks/tasks-view.tsx';
import { TimelineView } from './tasks/timeline.tsx';
import { useIsRunFinal } from './use-is-run-final.ts';

const tabTitles = {
  '': 'Graph',
  tasks: 'Tasks',
  results: 'Results',
  timeline: 'Timeline',
  durations: 'Durations',
  cost: 'Cost',
  spec: 'Spec',
  events: 'Events',
} as const;

interface RunTabsProps {
  readonly route: RouteOf<'workflow'>;
  readonly workflow: Workflow;
}

export function RunTabs({ route, workflow }: RunTabsProps) {
  const { view = '', task } = route.query;
  const hasMap = useMemo(() => JSON.stringify(workflow.spec).includes('"map":{'), [workflow.spec]);
  const tabs = Object.entries(tabTitles).filter(([key]) => key !== 'results' || hasMap);
  return (
    <>
      <nav className="tabs" aria-label="Views of the run">
        {tabs.map(([key, title]) => (
          <a
            key={key}
            href={hrefWithQuery(route, { view: key, step: '', task: '' })}
            aria-current={view === key ? 'page' : undefined}
          >
            {title}
          </a>
        ))}
      </nav>
      <div className={task === undefined ? 'canvas' : 'canvas canvas-split'}>
        <div className="view">
          <TabContent route={route} workflow={workflow} />
        </div>
        {task === undefined ? null : (
          <TaskPanel key={task} workflow={workflow} name={task} closeHref={hrefWithQuery(route, { task: '' })} />
        )}
      </div>
    </>
  );
}

function TabContent({ route, workflow }: RunTabsProps) {
  const { namespace, name } = workflow.metadata;
  const isFinal = useIsRunFinal(workflow);
  const { view = '' } = route.query;
  if (view === 'tasks') return <TasksView route={route} isOver={isFinal} />;
  if (view === 'results') return <MapResultsView route={route} isOver={isFinal} />;
  if (view === 'timeline') return <TimelineView route={route} status={workflow.status} isOver={isFinal} />;
  if (view === 'durations') return <DurationsView workflow={workflow} />;
  if (view === 'cost') return <CostView workflow={workflow} />;
  if (view === 'spec') return <SpecView workflow={workflow} />;
  if (view === 'events') return <EventList namespace={namespace} name={name} />;
  return <GraphView route={route} workflow={workflow} />;
}
