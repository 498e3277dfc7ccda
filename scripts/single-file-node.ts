// Chooses the Node binary from which the single-file kubectl plugin is built on this machine. It is the pinned one,
// because the running Node may be a small stub next to a shared library, as Homebrew's is, and no program can be
// embedded in that.
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { errorText } from '#core/base/error-text.ts';
import { isNodePlatform, nodeFor } from './release/node-binary.ts';

/** The sentinel in the Node binary that is set to mark it as a single executable application (SEA). */
const SEA_FUSE = 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2';

export type HostNode = { readonly program: string; readonly license: string | undefined };

const alternative = 'install the plugin with npm instead: docs/watch/kubectl-arpeggio.md';

/**
 * Downloads Node if needed, and rejects if the plugin could not be built from it. Only a platform without a pin uses
 * the running Node.
 */
export async function nodeForSingleFile({
  platform,
  arch,
  execPath,
}: Pick<NodeJS.Process, 'platform' | 'arch' | 'execPath'> = process): Promise<HostNode> {
  const name = `${platform}-${arch}`;
  const node = isNodePlatform(name) ? await nodeFor(name) : { program: execPath, license: undefined };
  if (!readFileSync(node.program).includes(SEA_FUSE))
    throw new Error(
      `the plugin cannot be built from ${node.program}, which is not a self-contained Node; use Node 26 from nodejs.org, or ${alternative}`,
    );
  await promisify(execFile)(node.program, ['--version']).catch((error: unknown) => {
    throw new Error(`the plugin's Node does not run on this machine (${errorText(error).trim()}); ${alternative}`);
  });
  if (platform === 'darwin' && !existsSync('/usr/bin/codesign'))
    throw new Error('the plugin must be signed, and /usr/bin/codesign is missing; run: xcode-select --install');
  return node;
}
