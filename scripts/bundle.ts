// Command-line entry point that bundles all programs into `dist/`, from which the container images are built.
import { relative, resolve } from 'node:path';
import { bundleAll } from './bundle-all.ts';
import { durationText, ROOT } from './command.ts';
import { installedNodeLicense } from './licenses.ts';

/** The output folder. The first argument can override it. */
const target = resolve(ROOT, process.argv[2] ?? 'dist');

const started = performance.now();
const { packages } = await bundleAll(target, installedNodeLicense(ROOT));
for (const [folder, bundled] of Object.entries(packages))
  console.log(`  ${relative(ROOT, target)}/${folder}  with ${bundled.length} packages`);
console.log(`bundled in ${durationText(performance.now() - started)}`);
