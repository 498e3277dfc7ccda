// Determines the GitHub repository and the container registry of a release from the command-line options and the
// environment.
import { parseImageName } from '../images/image-name.ts';
import type { Release } from './release.ts';

type DestinationOptions = { readonly repository?: string | undefined; readonly registry?: string | undefined };

/**
 * There is no default owner, because files that name somebody else's registry would install whatever is pushed there.
 */
export function destinationOf(
  options: DestinationOptions,
  env: NodeJS.ProcessEnv,
): Pick<Release, 'homepage' | 'registry'> {
  const repository = options.repository ?? env['GITHUB_REPOSITORY'];
  if (repository === undefined)
    throw new Error('name the repository on GitHub that will publish the files: --repository OWNER/NAME');
  const owner = /^([\w-]+)\/[\w.-]+$/.exec(repository)?.[1];
  if (owner === undefined) throw new Error(`--repository is "${repository}"; write it as OWNER/NAME`);
  const registryName = options.registry?.replace(/\/$/, '') ?? `ghcr.io/${owner.toLowerCase()}`;
  // Expand the name in full, so that Helm, cosign and the cluster's nodes all resolve it to the same registry.
  const { host, repository: path } = parseImageName(`${registryName}/operator`);
  return {
    homepage: `${env['GITHUB_SERVER_URL'] ?? 'https://github.com'}/${repository}`,
    registry: `${host}/${path}`.replace(/\/operator$/, ''),
  };
}
