import manifest from '../../package.json' with { type: 'json' };

/** The version of the code that runs. Bundles contain it, so it is right whatever tag an image has. */
export const version: string = manifest.version;

/** Prints the version and ends the process if the program was started with `--version`. */
export function exitIfAskedForVersion(): void {
  if (!process.argv.slice(2).includes('--version')) return;
  process.stdout.write(`${version}\n`);
  process.exit(0);
}
