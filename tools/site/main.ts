// `npm run docs`: builds the manual as a static site in `dist/site`, and optionally serves it locally.
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { errorText } from '#core/base/error-text.ts';
import { durationText, ROOT } from '../../scripts/command.ts';
import { buildSite } from './build-site.ts';
import { serveSite } from './serve-site.ts';

const usage = `npm run docs -- [options]     builds the manual as a site in dist/site
  --serve        then shows it at an address of this machine, until Ctrl-C
  --base /PATH/  the path at which your server will show it (default /)`;

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: { serve: { type: 'boolean' }, base: { type: 'string', default: '/' }, help: { type: 'boolean' } },
  });
  if (values.help === true) {
    console.log(usage);
    return;
  }
  const base = join('/', values.base, '/');
  const target = join(ROOT, 'dist/site');
  const pages = await buildSite(target, base);
  console.log(`dist/site  ${pages} pages  (${durationText(performance.now())})`);
  if (values.serve === true) console.log((await serveSite(target, base)).url);
  else console.log('To read it: npm run docs -- --serve');
}

try {
  await main();
} catch (error) {
  console.error(errorText(error));
  process.exitCode = 1;
}
