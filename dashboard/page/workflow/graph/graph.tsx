// Draws the canvas of a run as nested boxes, with a component for each kind of element (such as task, chain, map and repeat)
// and the state of each. The Graph tab of a run's page uses it.
import { useMemo, useState } from 'react';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import { describePass } from '#core/runs/workflow/status/describe-pass.ts';
import type { ShownStage } from '#core/runs/workflow/status/describe-stage.ts';
import { ProgressBar } from '../../parts/progress-bar.tsx';
import { describeElementLimits, describeMapMember } from '../../text/graph-labels.ts';
import { formatProgress } from '../../text/counts.ts';
import { StateIcon } from '../../parts/state-icon.tsx';
import { stateStyleOf } from '../../text/state-styles.ts';
import { byUrgency, MEMBERS_PAGE_SIZE, MAX_UNCOLLAPSED_MEMBERS } from './collapsed-groups.ts';
import { layOutColumns } from './dependency-layout.ts';
import { DependencyGraph } from './dependency-graph.tsx';
import { headerPathOf, type ElementStatus } from './element-statuses.ts';
import { TaskName } from '../../parts/task-name.tsx';

interface GraphProps {
  readonly element: GraphElement;
  readonly standings: ReadonlyMap<string, ElementStatus>;
  /** The path of the selected element. */
  readonly chosen: string | undefined;
  readonly hrefOf: (path: string) => string;
  /** The link to the list of a map's members. */
  readonly membersHref: (path: string) => string;
}

const handlerLabels: Readonly<Record<string, string>> = {
  link: 'after success',
  linkError: 'after a failure',
  finally: 'at the very end',
  sent: 'has sent',
  replacement: 'is replaced by',
};

/**
 * Renders an element and its handlers, recursively. A chain goes from left to right, and parallel members are stacked
 * vertically. Screen readers get a nested list. Boxes keep their positions while the run progresses.
 */
export function Graph(props: GraphProps) {
  const { element } = props;
  const isHandler = ({ role }: GraphElement): boolean => role in handlerLabels;
  const handlers = element.children.filter(isHandler);
  const body = { ...element, children: element.children.filter((child) => !isHandler(child)) };
  if (handlers.length === 0) return <Body {...props} element={body} />;
  return (
    <div className="with-handlers">
      <Body {...props} element={body} />
      <ul className="handlers" aria-label="Callbacks">
        {handlers.map((handler) => (
          <li key={handler.path}>
            <span className="faint">{handlerLabels[handler.role]}</span>
            <Graph {...props} element={handler} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** An element with `retry` gets a box around it, which shows the current pass. A `repeat` has such a box anyway. */
function Body(props: GraphProps) {
  const { element } = props;
  if (element.kind !== 'repeat' && element.isRetried !== true) return <Contents {...props} />;
  const standing = props.standings.get(element.path);
  const isRepeat = element.kind === 'repeat';
  return (
    <div className="box box-loop">
      <BoxHeader
        standing={standing && { state: standing.state }}
        title={element.name ?? (isRepeat ? 'repeat' : 'retried if it fails')}
        element={{ ...element, bounds: {} }}
      >
        <span className="faint">{describePass(standing?.row ?? {})}</span>
      </BoxHeader>
      {isRepeat ? <p className="box-notes">{element.details.join(', ')}</p> : null}
      {isRepeat ? (
        element.children.map((child) => <Graph key={child.path} {...props} element={child} />)
      ) : (
        <Contents {...props} />
      )}
    </div>
  );
}

function Contents(props: GraphProps) {
  const { element } = props;
  if (element.template !== undefined) return <TemplateBox {...props} />;
  if (element.kind === 'task' || element.kind === 'wait') return <Task {...props} />;
  if (element.kind === 'map') return <MapBox {...props} />;
  if (element.kind === 'group') return <Group {...props} members={element.children} />;
  if (element.kind === 'chord') return <Chord {...props} />;
  return <Chain {...props} />;
}

/** Frames the steps that were copied from a WorkflowTemplate. */
function TemplateBox(props: GraphProps) {
  const { element, standings } = props;
  const title = element.name === undefined ? element.label : `${element.name}: ${element.label}`;
  return (
    <div className="box">
      <BoxHeader standing={standings.get(element.path)} title={title} element={element} />
      <Chain {...props} />
    </div>
  );
}

function Chain(props: GraphProps) {
  const { element } = props;
  const [visibleCount, setVisibleCount] = useState(MEMBERS_PAGE_SIZE);
  const hiddenCount = element.children.length - visibleCount;
  return (
    <ol className="chain" aria-label={element.name ?? 'one after the other'}>
      {element.children.slice(0, visibleCount).map((child) => (
        <li key={child.path}>
          <Graph {...props} element={child} />
        </li>
      ))}
      {hiddenCount > 0 ? (
        <li>
          <ShowMoreButton left={hiddenCount} show={() => setVisibleCount(visibleCount + MEMBERS_PAGE_SIZE)} />
        </li>
      ) : null}
    </ol>
  );
}

/** The header and the body of a chord are drawn as a chain of two. */
function Chord(props: GraphProps) {
  const header = props.element.children.filter(({ role }) => role === 'header');
  const body = props.element.children.find(({ role }) => role === 'body');
  return (
    <ol className="chain" aria-label={props.element.name ?? 'a group and what follows it'}>
      <li>
        <Group {...props} members={header} />
      </li>
      {body === undefined ? null : (
        <li>
          <Graph {...props} element={body} />
        </li>
      )}
    </ol>
  );
}

type GroupProps = GraphProps & { readonly members: readonly GraphElement[] };

/** A group whose members depend on each other is drawn with arrows, unless it has more than one page of members. */
function Group({ members, ...props }: GroupProps) {
  // Keyed on the first member, because `members` is a new array on every render while the elements of a run never
  // change.
  const columns = useMemo(
    () => (members.length > MEMBERS_PAGE_SIZE ? undefined : layOutColumns(members)),
    [members[0]],
  );
  if (columns === undefined) return <ParallelGroup {...props} members={members} />;
  return (
    <div className="box box-graph">
      <BoxHeader {...boxHeaderPropsOf(props, members)} />
      <DependencyGraph members={members} columns={columns} draw={(member) => <Graph {...props} element={member} />} />
    </div>
  );
}

function boxHeaderPropsOf({ element, standings }: GraphProps, members: readonly GraphElement[]): BoxHeaderProps {
  const standing = standings.get(headerPathOf(element)) ?? standings.get(element.path);
  return { standing, title: element.name ?? titleOf(members), element };
}

function titleOf(members: readonly GraphElement[]): string {
  const isGraph = members.some(({ dependsOn }) => dependsOn !== undefined);
  return `${members.length.toLocaleString('en')} ${isGraph ? 'with dependencies' : 'in parallel'}`;
}

function ParallelGroup({ members, ...props }: GroupProps) {
  const { standings } = props;
  const isLarge = members.length > MAX_UNCOLLAPSED_MEMBERS;
  const [expandedMembers, setExpandedMembers] = useState<readonly GraphElement[]>();
  const [visibleCount, setVisibleCount] = useState(MEMBERS_PAGE_SIZE);
  const shown = isLarge ? (expandedMembers ?? []).slice(0, visibleCount) : members;
  const hiddenCount = expandedMembers === undefined ? 0 : expandedMembers.length - visibleCount;
  return (
    <div className="box">
      <BoxHeader {...boxHeaderPropsOf(props, members)}>
        {isLarge ? (
          <button
            type="button"
            className="quiet"
            aria-expanded={expandedMembers !== undefined}
            onClick={() => {
              setExpandedMembers(expandedMembers === undefined ? byUrgency(members, standings) : undefined);
              setVisibleCount(MEMBERS_PAGE_SIZE);
            }}
          >
            {expandedMembers === undefined ? 'Open' : 'Fold'}
          </button>
        ) : null}
      </BoxHeader>
      {shown.length === 0 ? null : (
        <ul className={isLarge ? 'group group-many' : 'group'} aria-label="side by side">
          {shown.map((child) => (
            <li key={child.path}>
              <Graph {...props} element={child} />
            </li>
          ))}
        </ul>
      )}
      {hiddenCount > 0 ? (
        <ShowMoreButton left={hiddenCount} show={() => setVisibleCount(visibleCount + MEMBERS_PAGE_SIZE)} />
      ) : null}
    </div>
  );
}

function ShowMoreButton({ left, show }: { readonly left: number; readonly show: () => void }) {
  return (
    <button type="button" className="quiet more" onClick={show}>
      {left.toLocaleString('en')} more
    </button>
  );
}

/** Draws a map as one box for all its members, which contains what runs for each of them. */
function MapBox(props: GraphProps) {
  const { element, standings, hrefOf, membersHref, chosen } = props;
  const { path, label, details, children } = element;
  const standing = standings.get(path);
  return (
    <div className="box box-map">
      <BoxHeader standing={standing} title={titleOfMap(element)} element={element}>
        {children.length === 0 && standing?.row?.progress !== undefined ? (
          <a href={membersHref(`${path}.map`)}>List</a>
        ) : (
          <span className="faint">{details[0]}</span>
        )}
      </BoxHeader>
      {children.length === 0 ? (
        <a className="task" href={hrefOf(path)} aria-current={chosen === path ? 'true' : undefined}>
          <span className="task-name">
            <TaskName task={label.replace(/^map /, '')} />
          </span>
          <StageCounts stage={standing?.stage} />
        </a>
      ) : (
        <>
          <StageCounts stage={standing?.stage} />
          {children.map((child) => (
            <Graph key={child.path} {...props} element={child} />
          ))}
        </>
      )}
    </div>
  );
}

function titleOfMap({ name, bounds }: GraphElement): string {
  if (name === undefined) return describeMapMember(bounds);
  return (bounds?.batch ?? bounds?.chunk) === undefined ? name : `${name}, ${describeMapMember(bounds)}`;
}

interface BoxHeaderProps {
  readonly standing: ElementStatus | undefined;
  readonly title: string;
  readonly element: GraphElement;
  readonly children?: React.ReactNode;
}

function BoxHeader({ standing = { state: 'Waiting' }, title, element, children }: BoxHeaderProps) {
  const captions = [describeElementLimits(element), describeCacheWait(standing) ?? ''].filter(
    (caption) => caption !== '',
  );
  return (
    <>
      <div className="box-head">
        <StateIcon state={standing.state} isAlone />
        <span className="box-title">{title}</span>
        <BoxCounts {...standing} />
        {children}
      </div>
      {captions.length === 0 ? null : <p className="box-notes">{captions.join('; ')}</p>}
    </>
  );
}

/**
 * A box with one member shows no counts, unless that member was cached or failed, which the state of the box may not
 * reveal.
 */
function BoxCounts({ counts, row }: ElementStatus) {
  const { cached = 0, failed = 0 } = row ?? {};
  if (counts === undefined || (counts.total < 2 && cached + failed === 0)) return null;
  const others = Object.entries({ cached, cancelled: counts.cancelled ?? 0 }).filter(([, count]) => count > 0);
  return (
    <span className="box-counts" title={formatProgress(counts)}>
      <ProgressBar {...counts} />
      {counts.done.toLocaleString('en')}/{counts.total.toLocaleString('en')}
      {others.map(([word, count]) => `, ${count.toLocaleString('en')} ${word}`).join('')}
      {counts.failed === 0 ? null : <strong className="tone-bad"> {counts.failed.toLocaleString('en')} failed</strong>}
    </span>
  );
}

function describeCacheWait({ row }: Pick<ElementStatus, 'row'>): string | undefined {
  return row?.waitsFor === undefined ? undefined : `Waiting for the result of an identical call in ${row.waitsFor}`;
}

function Task({ element, standings, chosen, hrefOf }: GraphProps) {
  const { path, label, name } = element;
  const standing = standings.get(path) ?? { state: 'Waiting' };
  const { state, row } = standing;
  const { word, tone } = stateStyleOf(state);
  const { attempt, cached, progress } = row ?? {};
  return (
    <a className={`task task-${tone}`} href={hrefOf(path)} aria-current={chosen === path ? 'true' : undefined}>
      <StateIcon state={state} />
      <span className="task-name">
        <TaskName task={name ?? label} />
      </span>
      <span className="task-state">
        {cached === undefined ? (describeCacheWait(standing) ?? word) : 'Cached'}
        {attempt === undefined ? '' : `, attempt ${attempt + 1}`}
        {progress === undefined ? '' : ` ${progress}`}
        {state === 'PerItem' ? ', counts not known' : ''}
      </span>
      <StageCounts stage={standing.stage} />
    </a>
  );
}

function StageCounts({ stage }: { readonly stage: ShownStage | undefined }) {
  if (stage === undefined || stage.counts.length === 0) return null;
  return (
    <ul className="stage-counts" aria-label="Items">
      {stage.counts.map(({ name, text }) => (
        <li key={text} className={name === 'failed' ? 'tone-bad' : undefined}>
          {text}
        </li>
      ))}
    </ul>
  );
}
