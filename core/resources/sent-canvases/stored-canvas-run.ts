// The stored form of a CanvasRun: the run of a canvas that a Celery client sent, which lives in Redis and has no
// Workflow object in Kubernetes. A CanvasRun can later be promoted, which creates its Workflow.
import type { CachedWorkflow } from '../trimmed.ts';
import type { Workflow } from '../workflow/workflow.ts';

/**
 * A CanvasRun has the fields of a Workflow, and `objectless` in addition. It is stored as JSON, which other versions
 * also read: add fields, but never change their meaning.
 */
export interface StoredCanvasRun extends Workflow {
  readonly objectless: {
    /** The connection whose results Redis stores the run. */
    readonly connection: string;
    /** Warnings about its canvas. They become Events when the run is promoted. */
    readonly notes: readonly string[];
    /** The size of the message in which the client sent the canvas. */
    readonly bytes?: number;
    /** The run is promoted once its tasks have run for this long. */
    readonly workflowAfterMs?: number;
    /** Whether promotion has been requested. */
    readonly isWanted?: boolean;
    /**
     * Whether the run was promised a Workflow. It is promoted when its queue has capacity for one, or when it has
     * ended.
     */
    readonly isOwed?: boolean;
    /**
     * The `status.rev` of an outcome that was already reported to the client before the run was reloaded for its
     * promotion.
     */
    readonly toldRev?: number | undefined;
    /**
     * Never stored. Marks a worker-driven run, which the engine does not hold, and whose status a reader derived from
     * its record.
     */
    readonly isSmall?: true;
  };
}

export function isStoredCanvasRun(workflow: CachedWorkflow): workflow is StoredCanvasRun {
  return 'objectless' in workflow;
}

/** The annotation on a Workflow that the operator created by promoting a CanvasRun: `<connection>/<UID of the run>`. */
export const promotedRunAnnotation = 'arpeggio.dev/objectless-run';

export interface PromotionOrigin {
  readonly connection: string;
  readonly uid: string;
}

/**
 * Parses the promotion annotation. Anybody may have written it: only `status.runUid` proves that the run belongs to the
 * Workflow.
 */
export function promotionOriginOf({ metadata }: Pick<Workflow, 'metadata'>): PromotionOrigin | undefined {
  const [connection, uid] = metadata.annotations?.[promotedRunAnnotation]?.split('/') ?? [];
  return connection === undefined || uid === undefined ? undefined : { connection, uid };
}
