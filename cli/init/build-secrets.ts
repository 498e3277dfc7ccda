// Passes the credentials of private registries to the installation as build secrets, which no layer stores.
import { readIfPresent, type Project } from './project.ts';

export interface BuildSecrets {
  /** The project's `.npmrc` has credentials, or the project ignores it, so it is mounted and not copied. */
  readonly mountsNpmrc: boolean;
  /** The environment variables that it names. */
  readonly variables: readonly string[];
}

/** It has no single quote, because `credentialsCheck` puts it in such quotes. */
const literalCredentials = /(_auth|_authToken|_password|\bkey)"?[ \t]*=[ \t]*(?!["\x27]?\$\{)\S|\/\/[^/\s]+@/i;

/** A build that does not pass this secret runs without it. */
export const homeNpmrcMount = '--mount=type=secret,id=npmrc,target=/root/.npmrc';

/** Fails the build if a copied `.npmrc` has credentials that were added after `init`. A bind mount stores no file in a layer. */
export const credentialsCheck = [
  '# A token in .npmrc must not be copied into a layer.',
  `RUN --mount=type=bind,target=/context node -e 'fs.readFile(process.argv[1], "utf8", (_, text = "") => { \\`,
  `    if (!${String(literalCredentials)}.test(text)) return; \\`,
  '    console.error("error: .npmrc now has credentials, which a layer would keep; delete this Dockerfile and its ignore file, and run arpeggio init again"); \\',
  `    process.exit(1); })' /context/.npmrc`,
];

export function buildSecretsOf({ root }: Project, isNpmrcIgnored: boolean): BuildSecrets {
  const npmrc = readIfPresent(root, '.npmrc');
  const names = [...npmrc.replaceAll(/^\s*[#;].*/gm, '').matchAll(/\$\{(\w+)/g)].map(([, name = '']) => name);
  // The build has its own home folder.
  const variables = [...new Set(names)].filter((name) => name !== 'HOME');
  return { mountsNpmrc: literalCredentials.test(npmrc) || (isNpmrcIgnored && npmrc !== ''), variables };
}

/** The words between `RUN` and the command that installs the dependencies in `folder`. */
export function secretMounts({ mountsNpmrc, variables }: BuildSecrets, folder: string): readonly string[] {
  return [
    homeNpmrcMount,
    ...(mountsNpmrc ? [`--mount=type=secret,id=project-npmrc,target=${folder}/.npmrc,required=true`] : []),
    ...variables.map((name) => `--mount=type=secret,id=${name}`),
    ...variables.map((name) => `${name}="$(cat /run/secrets/${name})"`),
  ];
}

/** The options of `docker build`, for the build context at the path `context`. */
export function secretOptions({ mountsNpmrc, variables }: BuildSecrets, context: string): readonly string[] {
  return [
    ...(mountsNpmrc ? [`--secret id=project-npmrc,src=${context}/.npmrc`] : []),
    ...variables.map((name) => `--secret id=${name},env=${name}`),
  ];
}
