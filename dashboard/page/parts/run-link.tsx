// Links to runs. A run with a title or a generated name is shown by what it does, and its name takes second place.
import { headingOf, shortRunName, type RunDescription } from '#core/resources/workflow/run-title.ts';
import { pageHref } from '../address/routes.ts';
import { lists } from '../connection/live-lists.ts';
import { useObservable } from '../connection/observable.ts';

interface RunCellProps {
  readonly name: string;
  readonly namespace: string;
  readonly href: string;
  readonly run: RunDescription;
  readonly labels?: readonly string[];
}

/** The table cell that names a run, which is the link of its row. */
export function RunCell({ name, namespace, href, run, labels = [] }: RunCellProps) {
  const heading = headingOf(name, run);
  // Many runs have the same heading, so screen readers also get the name.
  const label = heading === undefined ? undefined : `${heading} (${name})`;
  return (
    <>
      <a className="row-link" href={href} aria-label={label} title={run.tasks?.join('\n')}>
        {heading ?? name}
      </a>
      <span className="faint" title={labels.join('\n')}>
        {namespace}
        {heading === undefined ? null : `/${shortRunName(name)}`}
      </span>
    </>
  );
}

interface RunLinkProps {
  readonly name: string;
  readonly namespace: string;
  readonly query?: Readonly<Record<string, string>>;
}

/** A link to a run of which only the name is known. The live list has the description, unless it is a CanvasRun. */
export function RunLink({ name, namespace, query }: RunLinkProps) {
  const row = useObservable(lists).workflows?.find((each) => each.name === name && each.namespace === namespace);
  const heading = row && headingOf(name, row);
  return (
    <a href={pageHref('workflow', { namespace, name }, query)}>
      {heading === undefined ? name : `${heading} (${shortRunName(name)})`}
    </a>
  );
}

/** The shape of a run, unless its heading already is that. */
export function ShapeText({ name, run }: { readonly name: string; readonly run: RunDescription }) {
  if (run.shape === undefined || run.shape === headingOf(name, run)) return null;
  return <span className="faint">{run.shape}</span>;
}
