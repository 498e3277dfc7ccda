// Renders the traceback of a failed task. The frames of the user's code come first, and the full traceback is collapsed
// below them.
import { pageHref } from '../address/routes.ts';
import { Collapsible } from '../parts/collapsible.tsx';
import { userFramesOf } from '../text/user-frames.ts';

interface TracebackProps {
  readonly namespace: string;
  readonly traceback?: string | undefined;
  /** The id of the task that produced this traceback, if that is not the task on the page. */
  readonly of?: string | undefined;
}

/** A traceback from the workers' attempt events. It is available even if the task stores no result. */
export function Traceback({ namespace, traceback, of }: TracebackProps) {
  if (traceback === undefined) return null;
  return (
    <section className="traceback" aria-label="Traceback">
      <h2>Traceback</h2>
      {of === undefined ? null : (
        <p className="faint">
          This traceback is from <a href={pageHref('task', { namespace, name: of })}>another task</a> with the same kind
          of error.
        </p>
      )}
      <TracebackText text={traceback} />
    </section>
  );
}

/** Shows the user's frames. If library frames were removed, the full text follows in a collapsed section. */
export function TracebackText({ text }: { readonly text: string }) {
  const filtered = userFramesOf(text);
  const more = filtered.hidden === 1 ? '1 more frame' : `${filtered.hidden} more frames`;
  return (
    <>
      <pre tabIndex={0}>{filtered.text}</pre>
      {filtered.hidden === 0 ? null : (
        <Collapsible title={`Full traceback, with ${more} from libraries`} isOpen={false}>
          <pre tabIndex={0}>{text}</pre>
        </Collapsible>
      )}
    </>
  );
}
