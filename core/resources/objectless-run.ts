import type { Workflow } from './workflow.ts';

/**
 * A run without an object: a Workflow that is kept in Redis, and that the API server does not know. It is stored as
 * JSON, and other versions read it: add fields, but never change their meaning.
 */
export interface ObjectlessRun extends Workflow {
  readonly objectless: {
    /** The connection whose Redis of results keeps it. */
    readonly connection: string;
    /** Warnings about its canvas. They become events when it gets its Workflow. */
    readonly notes: readonly string[];
    /** The length of the message in which its canvas came. */
    readonly bytes?: number;
    /** It gets its Workflow when its tasks have run for so long. */
    readonly workflowAfterMs?: number;
    /** It is to get its Workflow. */
    readonly isWanted?: boolean;
    /** It was promised a Workflow, and gets that when its queue has a place for one or when it has ended. */
    readonly isOwed?: boolean;
    /** The `status.rev` of an end that its client was told before the run came back for its Workflow. */
    readonly toldRev?: number | undefined;
    /** Never stored: marks a run that the engine does not have, whose status a reader has made from its record. */
    readonly isSmall?: true;
  };
}

export function isObjectless(workflow: Workflow): workflow is ObjectlessRun {
  return 'objectless' in workflow;
}

/** An annotation of a Workflow that the operator made for such a run: `<connection>/<UID of the run>`. */
export const objectlessAnnotation = 'arpeggio.dev/objectless-run';

export interface ObjectlessOrigin {
  readonly connection: string;
  readonly uid: string;
}

/** What the annotation says. Anybody may have written it: only `status.runUid` shows that the run is the Workflow's. */
export function objectlessOriginOf({ metadata }: Pick<Workflow, 'metadata'>): ObjectlessOrigin | undefined {
  const [connection, uid] = metadata.annotations?.[objectlessAnnotation]?.split('/') ?? [];
  return connection === undefined || uid === undefined ? undefined : { connection, uid };
}
