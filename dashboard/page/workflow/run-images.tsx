// Shows which images the steps of a run ran, and warns if they ran on older pods or on several releases of one pool.
import { numberedElements } from '#core/runs/canvas/graph-element.ts';
import { imageLabel, releaseWarnings } from '#core/pools/releases/run-images.ts';
import type { RanImage, RunImage } from '#core/resources/workflow/releases.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { DetailList, type Detail } from '../parts/detail-list.tsx';
import { tryGraphOf } from './graph/try-graph.ts';

export function ReleaseWarnings({ status }: { readonly status: WorkflowStatus }) {
  return releaseWarnings(status, status.images).map((warning) => (
    <div key={warning} className="why why-held">
      <p>{warning}</p>
    </div>
  ));
}

/** The entry for the images of one step in a side panel. */
export function imageDetail(images: readonly RanImage[] = []): Detail {
  return [images.length > 1 ? 'Images of the step' : 'Image', images.map((ran) => imageLabel(ran, images)).join(', ')];
}

/** Lists each image with its steps. Without a `spec`, steps are identified by their number. */
export function RunImages({ images, spec }: { readonly images: RunImage[] | undefined; readonly spec: unknown }) {
  if (images === undefined) return null;
  const graph = tryGraphOf(spec);
  const elements = graph === undefined ? [] : numberedElements(graph);
  const nameOf = (step: number): string => elements[step]?.name ?? elements[step]?.label ?? `step ${step}`;
  const facts = images.map((ran): Detail => {
    return [`${ran.pool}: ${imageLabel(ran, images)}`, [...new Set(ran.steps.map(nameOf))].join(', ')];
  });
  return (
    <>
      <h2>Which images it ran</h2>
      <ReleaseWarnings status={{ images }} />
      <DetailList facts={facts} />
    </>
  );
}
