// Parses container image references, such as `registry.example/team/name:1@sha256:…`.

export type ImageName = {
  /** The registry host, with its port if it has one. */
  readonly host: string;
  readonly repository: string;
  readonly tag?: string;
  readonly digest?: string;
};

export const DOCKER_HUB = 'docker.io';

const part = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const pattern = new RegExp(
  `^(?:(localhost(?::\\d+)?|[\\w-]+(?:\\.[\\w-]+)+(?::\\d+)?|(?:[\\w-]+|\\[[\\da-f:]+\\]):\\d+)/)?` +
    `(${part}(?:/${part})*)(?::(\\w[\\w.-]{0,127}))?(?:@(sha256:[\\da-f]{64}))?$`,
);

/** Parses a reference as Docker does: the first part is a host if it has a dot or a port, or is `localhost`. */
export function parseImageName(name: string): ImageName {
  const [, given = DOCKER_HUB, path, tag, digest] = pattern.exec(name) ?? [];
  if (path === undefined)
    throw new Error(
      `"${name}" is not the name of an image. Write it like registry.example/team/name:1, in small letters and without https://`,
    );
  const host = given === 'index.docker.io' ? DOCKER_HUB : given;
  return {
    host,
    repository: host === DOCKER_HUB && !path.includes('/') ? `library/${path}` : path,
    ...(tag !== undefined && { tag }),
    ...(digest !== undefined && { digest }),
  };
}

/** Whether a host is the local machine. Docker also uses plain HTTP for such registries. */
export function isLocalHost(host: string): boolean {
  return /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$/.test(host);
}
