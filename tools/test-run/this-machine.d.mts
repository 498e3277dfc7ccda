/** What is known of a machine. */
export interface Machine {
  readonly platform: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly isRoot: boolean;
  /** The lowest port on which any user may listen. */
  readonly firstOpenPort: number;
  /** Whether cgroups may be created. */
  readonly hasCgroups: boolean;
  /** In the cache or in the folder for temporary files, whichever has less. */
  readonly freeGigabytes: number;
  /** Whether the cache has a binary of the cluster. */
  readonly hasKubernetes: boolean;
  /** Whether there is a program of this name on the PATH, or at this path. */
  has(program: string): boolean;
  /** What a program prints. Undefined if it fails or is missing. */
  ask(program: string, ...args: string[]): string | undefined;
}

export function thisMachine(): Machine;
