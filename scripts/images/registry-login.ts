// Finds the credentials for a container registry in the configuration of Docker or Podman, including their credential
// helpers.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { errorText } from '#core/base/error-text.ts';
import { DOCKER_HUB, type ImageName } from './image-name.ts';

/** A `refreshToken` is what Docker calls an identity token. Azure's registries issue one. */
export type Login = { readonly user: string; readonly password: string } | { readonly refreshToken: string };

type Entry = { auth?: string; username?: string; password?: string; identitytoken?: string };
type Config = { auths?: Record<string, Entry>; credHelpers?: Record<string, string>; credsStore?: string };

/** Docker stores the login for Docker Hub under this key. */
const HUB_KEY = 'https://index.docker.io/v1/';

/** The login that `docker login` or `podman login` has stored for an image's registry. */
export function loginFor(name: ImageName, env: NodeJS.ProcessEnv = process.env): Login | undefined {
  const files = [
    env['REGISTRY_AUTH_FILE'],
    join(env['DOCKER_CONFIG'] || join(homedir(), '.docker'), 'config.json'),
    env['XDG_RUNTIME_DIR'] && join(env['XDG_RUNTIME_DIR'], 'containers/auth.json'),
    join(env['XDG_CONFIG_HOME'] || join(homedir(), '.config'), 'containers/auth.json'),
  ];
  for (const file of files) {
    const login = file && existsSync(file) ? loginIn(configOf(file), name, env) : undefined;
    if (login !== undefined) return login;
  }
  return undefined;
}

function configOf(file: string): Config {
  try {
    return JSON.parse(readFileSync(file, 'utf8').trim() || '{}') as Config;
  } catch {
    // The parser's message would quote the file, which contains passwords.
    throw new Error(`${file} cannot be read as JSON; repair it, or log in again`);
  }
}

function loginIn(config: Config, { host, repository }: ImageName, env: NodeJS.ProcessEnv): Login | undefined {
  const key = host === DOCKER_HUB ? HUB_KEY : host;
  const helper = config.credHelpers?.[key] ?? config.credsStore;
  const fromHelper = helper ? runCredentialHelper(`docker-credential-${helper}`, key, env) : undefined;
  // Podman may store a login for a path within a registry. The longest match wins.
  const [, entry] =
    Object.entries(config.auths ?? {})
      .filter(([stored]) => `${host}/${repository}/`.startsWith(`${scopeOf(stored)}/`))
      .toSorted(([a], [b]) => scopeOf(b).length - scopeOf(a).length)[0] ?? [];
  return fromHelper ?? (entry && loginOf(entry));
}

function scopeOf(stored: string): string {
  return stored.replace(/^https?:\/\/([^/]+).*/, '$1').replace('index.docker.io', DOCKER_HUB);
}

function loginOf({ auth, username, password, identitytoken }: Entry): Login | undefined {
  if (identitytoken) return { refreshToken: identitytoken };
  if (!auth) return username && password ? { user: username, password } : undefined;
  const [user = '', ...rest] = Buffer.from(auth, 'base64').toString().split(':');
  return { user, password: rest.join(':') };
}

function runCredentialHelper(program: string, key: string, env: NodeJS.ProcessEnv): Login | undefined {
  const { status, stdout, stderr, error } = spawnSync(program, ['get'], { input: key, encoding: 'utf8', env });
  if (status === 0) {
    const { Username, Secret } = parseHelperOutput(program, stdout);
    if (Secret === '') return undefined;
    return Username === '<token>' ? { refreshToken: Secret } : { user: Username, password: Secret };
  }
  const output = status === null ? errorText(error) : `${stdout}${stderr}`.trim();
  if (/credentials not found/i.test(output)) return undefined;
  throw new Error(`${program}, which your Docker configuration names, gives no login for ${key}: ${output}`);
}

function parseHelperOutput(program: string, stdout: string): { readonly Username: string; readonly Secret: string } {
  try {
    return JSON.parse(stdout) as ReturnType<typeof parseHelperOutput>;
  } catch {
    // The parser's message would quote the output, which contains a password.
    throw new Error(`${program}, which your Docker configuration names, does not answer in JSON; repair it`);
  }
}
