// The section of a run's page that lists its failed tasks, each with its error, traceback and log.
import type { StepFailure, StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { Collapsible } from '../parts/collapsible.tsx';
import { StateIcon } from '../parts/state-icon.tsx';
import { shorten } from '#core/base/truncate.ts';
import { useFailedTasks } from './tasks/run-tasks.ts';
import { AttemptOutput } from './logs/attempt-output.tsx';
import { formatItemIndex } from './tasks/item-index.ts';
import type { LoggedAttempt } from './logs/log-panel.tsx';
import { useStepPosition } from './step-position.tsx';

const MAX_VALUE_LENGTH = 60;

interface RunFailuresProps {
  readonly namespace: string;
  readonly failures: readonly StepFailure[];
  /** How many tasks failed. The Workflow's status lists only the first ones. */
  readonly count: number;
  /** The steps from status, which give the queue of each failed task. */
  readonly steps?: readonly StepStatus[] | undefined;
  /**
   * Collapses even a single failure, so that the tabs below stay on screen. Set when the user has selected a tab, or
   * when all failures were tolerated.
   */
  readonly isBrief?: boolean;
  readonly about: LoggedAttempt['about'];
}

/** A single failure is expanded immediately. Several get one collapsible line each. */
export function RunFailures({ namespace, failures, count, steps = [], isBrief = false, about }: RunFailuresProps) {
  const failedTasks = useFailedTasks(namespace, about, failures);
  if (failures.length === 0) return null;
  const more = count - failures.length;
  const cards = failures.map((failure) => ({
    namespace,
    failure,
    about,
    value: failedTasks.find(({ taskId }) => taskId !== undefined && taskId === failure.taskId)?.failedItems?.[0]?.value,
    queue: steps.find(({ path }) => path === failure.path)?.queue,
  }));
  const [only] = cards.length === 1 && more <= 0 && !isBrief ? cards : [];
  return (
    <section className="failures" aria-labelledby="failures">
      <h2 id="failures">{count > 1 ? `${count.toLocaleString('en')} tasks failed` : 'What failed'}</h2>
      {only === undefined ? (
        <div className="failure-lines">
          {cards.map((card) => (
            <Collapsible key={failureKey(card.failure)} title={<FailureHeadline {...card} />} isOpen={false}>
              <Failure {...card} />
            </Collapsible>
          ))}
        </div>
      ) : (
        <Failure {...only} />
      )}
      {more > 0 ? <p className="faint">And {more.toLocaleString('en')} more, among the tasks below.</p> : null}
    </section>
  );
}

function FailureHeadline({ failure, value }: FailureProps) {
  const { name, task, path, type, message } = failure;
  const position = useStepPosition(path);
  const title = name ?? task ?? position;
  return (
    <>
      <strong>{title}</strong>{' '}
      <span className="faint">
        {failedItems(failure)}
        {formatValue(failure, value)}
      </span>{' '}
      {type}
      {message === undefined ? null : `: ${title === position ? withoutPath(message, path) : message}`}
    </>
  );
}

function withoutPath(message: string, path: string): string {
  return message.startsWith(`${path}: `) ? message.slice(path.length + 2) : message;
}

/** The range of failed items, such as `4–7`. A batch or chunk fails with all its items. */
function failedItems({ item, items = 1, itemPath }: StepFailure): string | undefined {
  if (item === undefined || items < 2) return formatItemIndex(item, itemPath);
  return `${formatItemIndex(item, itemPath)}–${formatItemIndex(item + items - 1, itemPath?.with(-1, item + items - 1))}`;
}

/** For a batch or chunk, the value is that of its first item. */
function formatValue({ items = 1 }: StepFailure, value: string | undefined): string {
  return value === undefined ? '' : ` (${shorten(value, MAX_VALUE_LENGTH)}${items > 1 ? ', …' : ''})`;
}

function failureKey({ path, member = 0, item = 0 }: StepFailure): string {
  return `${path} ${member} ${item}`;
}

interface FailureProps {
  readonly namespace: string;
  readonly failure: StepFailure;
  readonly queue: string | undefined;
  /** The value of the failed item, as JSON. Status has no values, so it is unknown without the data API. */
  readonly value: string | undefined;
  readonly about: LoggedAttempt['about'];
}

function Failure({ namespace, failure, queue, value, about }: FailureProps) {
  const { task, name, path, item, items = 1, attempt, type, message, taskId, worker } = failure;
  const position = useStepPosition(path);
  const facts = [
    ...(name === undefined ? [] : [task]),
    position,
    ...(item === undefined
      ? []
      : [`${items > 1 ? 'items' : 'item'} ${failedItems(failure)}${formatValue(failure, value)}`]),
    ...(attempt === undefined ? [] : [`attempt ${attempt + 1}`]),
    ...(worker === undefined ? [] : [`in ${worker}`]),
  ];
  return (
    <article className="failure">
      <h3>
        <StateIcon state="Failed" isAlone /> {name ?? task ?? position}
      </h3>
      <p className="error-text">
        <strong>{type}</strong>
        {message === undefined ? null : `: ${message}`}
      </p>
      <p className="faint">{facts.join(' · ')}</p>
      <AttemptOutput {...{ namespace, taskId, worker, queue, about }} state="Failed" isOpen />
    </article>
  );
}
