/** A release that has a folder here. */
export interface Release {
  readonly commit: string;
  /** The number by which the changelog and the docs know it. */
  readonly version: string;
}

/** Oldest first. The programs and the chart of both report 0.1.0. */
export const releases: readonly Release[] = [
  { commit: '419f1d6', version: '0.1.0' },
  { commit: '2b407d43', version: '0.2.0' },
];
