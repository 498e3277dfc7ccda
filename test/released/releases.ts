/** A release that has a folder here. */
export interface Release {
  readonly commit: string;
  /** The number by which the changelog and the docs know it. */
  readonly version: string;
  /** What it stores. Each format has all that the one before it has, and one more recording. */
  readonly format: number;
  /** An earlier format of which it has no recording. */
  readonly unrecordedFormat?: number;
}

/** Oldest first. */
export const releases: readonly Release[] = [
  { commit: '419f1d6', version: '0.1.0', format: 1 },
  { commit: '2b407d43', version: '0.2.0', format: 2 },
  { commit: '776d909e', version: '0.3.0', format: 3 },
  { commit: '64288eb2', version: '0.4.0', format: 4 },
  { commit: 'e82c337e', version: '0.5.0', format: 5, unrecordedFormat: 4 },
  { commit: 'ecaf97a1', version: '0.6.0', format: 6, unrecordedFormat: 4 },
  { commit: '6ff87cfa', version: '0.7.0', format: 7, unrecordedFormat: 4 },
  { commit: 'ddd68182', version: '0.8.0', format: 8, unrecordedFormat: 4 },
  { commit: 'd634d11d', version: '0.9.0', format: 9, unrecordedFormat: 4 },
  { commit: '884d3a1e', version: '0.10.0', format: 10, unrecordedFormat: 4 },
];

/** The only release whose chart and programs are kept. */
export const lastRelease = releases.at(-1)!;
