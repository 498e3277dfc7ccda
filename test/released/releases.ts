/** A release that has a folder here. */
export interface Release {
  readonly commit: string;
  /** The number by which the changelog and the docs know it. */
  readonly version: string;
  /** What it stores. Each format has all that the one before it has, and one more recording. */
  readonly format: number;
  /** The earlier formats of which its recording is kept too. */
  readonly earlierFormats: readonly number[];
}

/** Oldest first. */
export const releases: readonly Release[] = [
  { commit: '419f1d6', version: '0.1.0', format: 1, earlierFormats: [] },
  { commit: '2b407d43', version: '0.2.0', format: 2, earlierFormats: [] },
  { commit: '776d909e', version: '0.3.0', format: 3, earlierFormats: [2] },
  { commit: '64288eb2', version: '0.4.0', format: 4, earlierFormats: [2, 3] },
  { commit: 'e82c337e', version: '0.5.0', format: 5, earlierFormats: [2, 3] },
  { commit: 'ecaf97a1', version: '0.6.0', format: 6, earlierFormats: [5] },
  { commit: '6ff87cfa', version: '0.7.0', format: 7, earlierFormats: [3, 5] },
  { commit: 'ddd68182', version: '0.8.0', format: 8, earlierFormats: [3, 6, 7] },
  { commit: 'd634d11d', version: '0.9.0', format: 9, earlierFormats: [] },
  { commit: '884d3a1e', version: '0.10.0', format: 10, earlierFormats: [2, 9] },
  { commit: '4dc8a1e9', version: '0.11.0', format: 11, earlierFormats: [1, 2, 3, 5, 6, 7, 8, 9] },
];

/** The only release whose chart and programs are kept. */
export const lastRelease = releases.at(-1)!;
