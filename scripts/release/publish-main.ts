// The entry point of `npm run publish-release`, which pushes and signs the files that `npm run release` has built.
import { resolve } from 'node:path';
import { Command } from 'commander';
import { errorText } from '#core/base/error-text.ts';
import { exitOnSignals, ROOT } from '../command.ts';
import { publishRelease, type PublishOptions } from './publish-release.ts';

const command = new Command('npm run publish-release --')
  .description('Pushes and signs what "npm run release" has written.')
  .argument('[folder]', 'where the files are', 'dist')
  .option('--tag <vX.Y.Z>', 'also attaches the files to a new release of this tag on GitHub')
  .option(
    '--key <file>',
    "signs with this key of cosign, and writes to no public log (default: Sigstore's keyless signing)",
  )
  .option('--plain-http', 'the registry has no TLS')
  .parse();

exitOnSignals();
try {
  await publishRelease(resolve(ROOT, command.processedArgs[0] as string), command.opts<PublishOptions>());
} catch (error) {
  console.error(`error: ${errorText(error)}`);
  process.exit(1);
}
