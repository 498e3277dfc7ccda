// Draws the members of a group in columns, with an arrow for each `dependsOn`. It is part of the graph of a run.
import { useLayoutEffect, useRef, useState } from 'react';
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import type { LayoutCell } from './dependency-layout.ts';

interface DependencyGraphProps {
  readonly members: readonly GraphElement[];
  readonly columns: readonly (readonly LayoutCell[])[];
  readonly draw: (member: GraphElement) => React.ReactNode;
}

/**
 * The browser lays out the boxes. The SVG edges are computed from their measured positions, and again after each
 * resize.
 */
export function DependencyGraph({ members, columns, draw }: DependencyGraphProps) {
  const frame = useRef<HTMLDivElement>(null);
  const [edges, setEdges] = useState('');
  useLayoutEffect(() => {
    const { current } = frame;
    if (current === null) return undefined;
    const observer = new ResizeObserver(() => setEdges(edgePathOf(current, columns)));
    for (const each of [current, ...current.querySelectorAll(cellSelector)]) observer.observe(each);
    return () => observer.disconnect();
  }, [columns]);
  return (
    <div className="member-graph" ref={frame}>
      <svg aria-hidden="true">
        <path d={edges} />
      </svg>
      {columns.map((cells, at) => (
        <ul key={cells[0]?.key} aria-label={`stage ${at + 1}`}>
          {cells.map(({ key, member, isLane }) => {
            const element = members[member];
            if (isLane || element === undefined) return <li key={key} className="lane" aria-hidden="true" />;
            return (
              <li key={key} aria-description={element.dependsOn && `after ${element.dependsOn.join(', ')}`}>
                {draw(element)}
              </li>
            );
          })}
        </ul>
      ))}
    </div>
  );
}

const cellSelector = ':scope > ul > li';

/** The SVG path of all edges, for the current positions of the cells. */
function edgePathOf(frame: HTMLElement, columns: DependencyGraphProps['columns']): string {
  const origin = frame.getBoundingClientRect();
  const drawn = frame.querySelectorAll(cellSelector);
  const cells = columns.flat();
  const boxes = new Map(cells.map(({ key }, at) => [key, drawn[at]?.getBoundingClientRect() ?? origin]));
  const sidesOf = (key: string) => {
    const { left, right, top, height } = boxes.get(key) ?? origin;
    return { left: left - origin.left, right: right - origin.left, y: top + height / 2 - origin.top };
  };
  const edges = cells.flatMap(({ key, from, isLane }) => {
    const to = sidesOf(key);
    const end = isLane ? `H${to.right}` : `H${to.left - 2}m-5 -4l5 4l-5 4`;
    return from.map(sidesOf).map(({ right, y }) => {
      const straight = to.left - 8;
      const bend = (right + to.left - 8) / 2;
      return `M${right} ${y}C${bend} ${y} ${bend} ${to.y} ${straight} ${to.y}${end}`;
    });
  });
  return edges.join('');
}
