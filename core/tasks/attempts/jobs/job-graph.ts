// Converts a CeleryJob into the tree in which the CLI and the dashboard draw a run.
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import { numberText } from '#core/queues/contents/waiting/waiting-messages.ts';
import type { CeleryJobFields, JobElement } from '#core/resources/queue-contents/celery-job.ts';

export interface JobGraph {
  readonly root: GraphElement;
  /** By the path of each element of `root`. */
  readonly elements: ReadonlyMap<string, JobElement>;
}

/** The path of a task is its id, so it stays the same while the job grows. A replacement adds a `+`. */
export function jobGraphOf(job: Pick<CeleryJobFields, 'elements'>): JobGraph {
  const childrenOf = Map.groupBy(job.elements.entries(), ([, { parent }]) => parent);
  const elements = new Map<string, JobElement>();
  const convert = ([index, element]: readonly [number, JobElement], position: string): GraphElement => {
    const { kind, role, task, taskId, members = 0 } = element;
    let path = taskId ?? position;
    while (elements.has(path)) path += '+';
    elements.set(path, element);
    const children = (childrenOf.get(index) ?? []).map((child, at) => convert(child, `${path}.${at}`));
    const size = `${numberText(members)} ${kind === 'group' ? 'in parallel' : 'steps'}, ${children.length} listed`;
    const label = task === '' ? 'not known yet' : (task ?? kind);
    return { path, kind, role, label, ...(children.length < members ? { name: size } : {}), details: [], children };
  };
  return {
    root: convert([0, job.elements[0] ?? { kind: 'group', role: 'member', state: 'Unknown' }], 'job'),
    elements,
  };
}
