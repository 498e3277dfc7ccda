// The dashboard's start page. It lists the problems that need attention, one entry for each root cause, followed by
// task activity and the number of Workflows in each state.
import { useContext, useMemo } from 'react';
import { shortRunName } from '#core/resources/workflow/run-title.ts';
import { pageHref } from '../address/routes.ts';
import { useObservable } from '../connection/observable.ts';
import { DefinitionsContext, type Definitions } from '../connection/definitions.tsx';
import { isOperatorMissing, lists, useLiveList } from '../connection/live-lists.ts';
import { useMinute } from '../connection/use-now.ts';
import { missingFrom } from '../connection/use-remote.ts';
import { DataWarnings, Loaded } from '../parts/loaded.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { CopyCommand } from '../parts/copy-command.tsx';
import { Loading, Notice, IsCompleteContext } from '../parts/notice.tsx';
import { StateIcon } from '../parts/state-icon.tsx';
import { Diagnosis } from '../parts/diagnosis.tsx';
import { attentionItemsOf, type AttentionItem, type ObjectLink } from '../rows/attention.ts';
import { filterWorkflows, runCategories, runCategoryLabels } from '../rows/workflow-filter.ts';
import { TaskOverview } from '../tasks/task-overview.tsx';
import { formatCount } from '../text/counts.ts';
import { StrayQueues } from '../waiting/stray-queues.tsx';
import { useRunRows, type RunRows } from '../workflow/canvas-runs.ts';

const MAX_ATTENTION_ITEMS = 100;
const MAX_AFFECTED_LINKS = 5;

export function OverviewPage() {
  return (
    <Loaded read={useRunRows('')} what="the overview">
      {(runs) => <Overview {...runs} />}
    </Loaded>
  );
}

function Overview({ rows: workflows, hasMore, isLoading }: RunRows) {
  const liveLists = useObservable(lists);
  const isComplete = useContext(IsCompleteContext);
  const minute = useMinute();
  const definitions = useContext(DefinitionsContext);
  const troubles = useMemo(
    () => attentionItemsOf({ ...liveLists, ...definitions, workflows }, minute),
    [liveLists, definitions, workflows, minute],
  );
  const { counts } = useMemo(() => filterWorkflows(workflows, { searchText: '' }), [workflows]);
  const isLoaded = !isLoading && liveLists.pools !== undefined;
  return (
    <section className="page" aria-labelledby="title">
      <h1 id="title">Overview</h1>
      <h2>Needs attention</h2>
      <AttentionList troubles={troubles} definitions={definitions} isLoaded={isLoaded} />
      <StrayQueues />
      <h2>Tasks</h2>
      <TaskOverview />
      <h2>Workflows</h2>
      <ul className="tiles">
        {runCategories.map((name) => (
          <li key={name}>
            <a href={pageHref('workflows', {}, { show: name })} className={`tile tile-${name}`}>
              <strong>{formatCount(!isLoading && (isComplete || counts[name] > 0) ? counts[name] : undefined)}</strong>{' '}
              {runCategoryLabels[name].toLowerCase()}
            </a>
          </li>
        ))}
      </ul>
      {hasMore ? (
        <p className="faint">For runs without a Workflow object (CanvasRuns), only the newest are counted.</p>
      ) : null}
    </section>
  );
}

interface AttentionListProps {
  readonly troubles: readonly AttentionItem[];
  readonly definitions: Definitions | undefined;
  /** Whether the runs, queues and pools have arrived. */
  readonly isLoaded: boolean;
}

/**
 * Reports that all is well only after all kinds of objects have loaded, and lists those that could not be read.
 */
function AttentionList({ troubles, definitions, isLoaded }: AttentionListProps) {
  const isStatusOld = useObservable(isOperatorMissing);
  const isComplete = useContext(IsCompleteContext);
  const queues = useLiveList('queues');
  const pools = useLiveList('pools');
  const unread = [...missingFrom(queues.result), ...missingFrom(pools.result), ...(definitions?.unread ?? [])];
  if (troubles.length > 0)
    return (
      <>
        <ul className="attention">
          {troubles.slice(0, MAX_ATTENTION_ITEMS).map(({ key, ...trouble }) => (
            <AttentionEntry key={key} {...trouble} />
          ))}
        </ul>
        {troubles.length > MAX_ATTENTION_ITEMS ? (
          <p className="faint">{(troubles.length - MAX_ATTENTION_ITEMS).toLocaleString('en')} more</p>
        ) : null}
        <DataWarnings warnings={unread} />
      </>
    );
  if (!isLoaded) return <Loading what="runs, queues and pools" />;
  if (definitions === undefined) return <Loading what="schedules and templates" />;
  if (isStatusOld)
    return (
      <Notice title="The operator needs you">
        <p>Until it runs again, it is not known whether tasks are waiting, or whether anything else is wrong.</p>
        <CopyCommand command="kubectl arpeggio doctor -A" />
      </Notice>
    );
  return (
    <IsCompleteContext value={isComplete && unread.length === 0}>
      <DataWarnings warnings={unread} />
      <Notice title="Nothing needs you">
        <p>
          The queues, pools, schedules and templates that you can see are healthy, and no workflow failed within the
          last day.
        </p>
      </Notice>
    </IsCompleteContext>
  );
}

function AttentionEntry(item: Omit<AttentionItem, 'key'>) {
  const { state, kind, name, heading, namespace, why, href, since, sufferers } = item;
  const more = sufferers.length - MAX_AFFECTED_LINKS;
  return (
    <li>
      <StateIcon state={state} isAlone />
      <div>
        <p>
          <a className="subject" href={href}>
            {heading ?? name}
          </a>{' '}
          <span className="faint">
            {heading === undefined ? kind : `${kind} ${shortRunName(name)}`} in {namespace}
          </span>
        </p>
        <Diagnosis why={why} />
        {sufferers.length === 0 ? null : (
          <p>
            Also affects:{' '}
            {sufferers.slice(0, MAX_AFFECTED_LINKS).map((each, at) => (
              <span key={`${each.kind} ${each.name}`}>
                {at === 0 ? '' : ', '}
                {each.kind.toLowerCase()} <a href={each.href}>{affectedLabelOf(each, heading)}</a>
              </span>
            ))}
            {more > 0 ? ` and ${more.toLocaleString('en')} more` : ''}
          </p>
        )}
      </div>
      <RelativeTime time={since} />
    </li>
  );
}

/** Omits a heading that the entry already shows. */
function affectedLabelOf({ name, heading }: ObjectLink, entryHeading: string | undefined): string {
  if (heading === undefined) return name;
  return heading === entryHeading ? shortRunName(name) : `${heading} (${shortRunName(name)})`;
}
