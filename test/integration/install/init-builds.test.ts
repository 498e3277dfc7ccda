// Builds the files of `arpeggio init` with buildah and real package managers, and calls a task in each image.
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, onTestFinished, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { archiveOf } from '../../../tools/cluster/image-archive.ts';
import { buildImages, WORKER_IMAGE } from '../../../tools/cluster/images.ts';
import { supportsOverlay, unmountBelow } from '../../../tools/cluster/mounts.ts';
import { provideNode } from '../../../tools/cluster/node-image.ts';
import { writeDocker } from '../../cluster/local-tools.ts';
import { versionRanges } from '../../support/version-ranges.ts';
import { writeFiles, type Files } from '../../support/write-files.ts';
import { typed } from './users-shell.ts';

const NODE_IMAGE = 'docker.io/library/node:26-bookworm';
const user = mkdtempSync('/tmp/arpeggio-user-');
const bin = join(user, 'bin');

beforeAll(async () => {
  const [, worker] = await buildImages();
  await provideNode(NODE_IMAGE);
  mkdirSync(bin);
  // Without overlayfs, each step of a build copies its whole image.
  writeDocker(user, 'registry.example', (await supportsOverlay(user)) ? 'overlay' : 'vfs');
  for (const archive of [await archiveOf(NODE_IMAGE), worker!.archive])
    await typed(`docker load --input ${archive}`, { cwd: user, bin });
}, 900_000);

// Without overlayfs, a build takes gigabytes.
afterEach(() => typed('docker rm --all; docker rmi jobs:1 || true; docker rmi --prune', { cwd: user, bin }), 300_000);

afterAll(async () => {
  await unmountBelow(user);
  rmSync(user, { recursive: true, force: true });
});

function projectOf(files: Files, path = '', env: Readonly<Record<string, string>> = {}) {
  const root = mkdtempSync(join(user, 'project-'));
  writeFiles(root, files);
  const type = (command: string) => typed(command, { cwd: join(root, path), bin, env });
  const build = async (options = '') => {
    const commands = await type(`node ${REPOSITORY}/cli/arpeggio.mjs init --name jobs --worker-image ${WORKER_IMAGE}`);
    return type(/docker build.*/.exec(commands)![0].replace('build', `build ${options}`));
  };
  const probe = () =>
    type(`docker run $(docker from jobs:1) /usr/local/bin/node -p 'require("./tasks.ts").probe() + ""'`);
  return { root, type, build, probe };
}

test(
  "an image built from the Dockerfile that `arpeggio init` writes has the project's npm 12 dependency patches applied",
  { timeout: 900_000 },
  async () => {
    const { type, build, probe } = projectOf({
      'package.json': { type: 'module' },
      'tasks.ts': `import isNumber from 'is-number'; export const probe = () => isNumber.patched;`,
    });
    await type(`npm12() { npx --yes npm@${versionRanges.npm.newest} "$@"; }
    npm12 install is-number@7.0.0
    npm12 patch add is-number --edit-dir ${user}/edit
    echo 'module.exports.patched = true;' >> ${user}/edit/index.js
    npm12 patch commit ${user}/edit`);
    await build();
    expect(await probe()).toBe('true\n');
  },
);

test.each(['npm', 'pnpm'] as const)(
  'the Dockerfile that `arpeggio init` writes builds a project that uses the oldest supported %s',
  { timeout: 900_000 },
  async (name) => {
    const manager = `${name}@${versionRanges[name].oldest}`;
    const { type, build, probe } = projectOf({
      'package.json': { type: 'module', packageManager: manager },
      'tasks.ts': `import isNumber from 'is-number'; export const probe = () => isNumber(1);`,
    });
    await type(`npx --yes ${manager} add is-number@7.0.0`);
    await build();
    expect(await probe()).toBe('true\n');
  },
);

test(
  'the Dockerfile that `arpeggio init` writes builds a new pnpm project without running its `prepare` script',
  { timeout: 900_000 },
  async () => {
    const { type, build, probe } = projectOf({
      'tasks.ts': `import isNumber from 'is-number'; export const probe = () => isNumber(1);`,
    });
    await type(`npm install --prefix ${user}/pnpm pnpm@${versionRanges.pnpm.newest} && PATH=${user}/pnpm/node_modules/.bin:$PATH
    pnpm init && pnpm add is-number@7.0.0 && pnpm pkg set scripts.prepare=husky`);
    await build();
    expect(await probe()).toBe('true\n');
  },
);

test(
  "an image built from an npm workspace keeps a library's patch-package patches, and the build fails if a task imports a devDependency",
  { timeout: 900_000 },
  async () => {
    const files = {
      'package.json': { workspaces: ['jobs', 'library'] },
      'jobs/package.json': { name: 'jobs', type: 'module', dependencies: { library: '*' } },
      'jobs/tasks.ts': `export { probe } from 'library';`,
      'library/package.json': {
        name: 'library',
        version: '1.0.0',
        dependencies: { tool: 'file:../tool-1.0.0.tgz' },
        devDependencies: { semver: '7.7.1' },
        scripts: { prepare: 'semver 1.0.0 && patch-package' },
      },
      'library/index.js': `exports.probe = () => require('node:fs').existsSync(__dirname + '/patched');`,
      'tool/package.json': { name: 'tool', version: '1.0.0', bin: { 'patch-package': 'tool.sh' } },
      'tool/tool.sh': '#!/bin/sh\necho > patched',
    };
    const { root, type, build, probe } = projectOf(files, 'jobs');
    await type('cd .. && npm pack ./tool && npm install --ignore-scripts && rm -f library/patched');
    await build();
    expect(await probe()).toBe('true\n');
    writeFiles(root, { 'library/index.js': `require('semver'); exports.probe = () => 1;` });
    await expect(build()).rejects.toThrow(/the tasks cannot run in this image:.*'semver'/s);
  },
);

test.each([
  { manager: `npm@${versionRanges.npm.newest}`, range: '*', installed: /added [2-9] packages/ },
  { manager: `pnpm@${versionRanges.pnpm.newest}`, range: 'workspace:*', installed: /Scope: / },
])(
  'after a one-line edit in a workspace of $manager, the new layers have no dependencies, also once the project has an install script',
  { timeout: 900_000 },
  async ({ manager, range, installed }) => {
    const jobs = { name: 'jobs', type: 'module', dependencies: { library: range } };
    const { root, type, build, probe } = projectOf(
      {
        'package.json': { workspaces: ['jobs', 'library'], packageManager: manager },
        'pnpm-workspace.yaml': 'packages: [jobs, library]',
        'jobs/package.json': jobs,
        'jobs/tasks.ts': `export { probe } from 'library';`,
        'library/package.json': { name: 'library', version: '1.0.0', dependencies: { lodash: '4.17.21' } },
      },
      'jobs',
    );
    const knownLayers = new Set<string>();
    const release = async (result: string) => {
      writeFiles(root, { 'library/index.js': `exports.probe = () => require('lodash').trim(${result});` });
      const output = await build('--layers');
      const { layers } = JSON.parse(await type(`docker inspect --type image --format '{{.Manifest}}' jobs:1`)) as {
        layers: { digest: string; size: number }[];
      };
      const newBytes = layers.filter(({ digest }) => !knownLayers.has(digest)).reduce((sum, { size }) => sum + size, 0);
      for (const { digest } of layers) knownLayers.add(digest);
      return { isSmall: newBytes < 100_000, hasInstalled: installed.test(output), result: await probe() };
    };
    await type(`cd .. && echo 'exports.probe = () => 0;' > library/index.js && npx --yes ${manager} install`);
    expect(await release('1')).toEqual({ isSmall: false, hasInstalled: true, result: '1\n' });
    expect(await release('2')).toEqual({ isSmall: true, hasInstalled: false, result: '2\n' });

    writeFiles(root, {
      'jobs/package.json': { ...jobs, scripts: { postinstall: 'cat schema > generated' } },
      'jobs/schema': 'invoice',
    });
    const generated = `require('node:fs').readFileSync('generated')`;
    expect(await release(generated)).toEqual({ isSmall: true, hasInstalled: true, result: 'invoice\n' });
  },
);

/** Serves the package `@acme/client`, which generates its code from the project's schema, to callers with the token. */
async function startRegistry(token: string): Promise<string> {
  const { root, type } = projectOf({
    'package.json': {
      name: '@acme/client',
      version: '1.0.0',
      scripts: { postinstall: 'cat $INIT_CWD/schema > index.js' },
    },
  });
  const archive = readFileSync(join(root, (await type('npm pack --silent')).trim()));
  const server = createServer(({ headers, url = '' }, response) => {
    const dist = { tarball: `http://${headers.host}/client.tgz` };
    const versions = { '1.0.0': { name: '@acme/client', version: '1.0.0', hasInstallScript: true, dist } };
    if (headers.authorization !== `Bearer ${token}`) response.writeHead(401).end();
    else
      response
        .setHeader('cache-control', 'no-store')
        .end(url.endsWith('.tgz') ? archive : JSON.stringify({ versions }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `//127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

test.each([
  { place: "the project's .npmrc", file: '.npmrc', value: undefined, options: '' },
  { place: 'a variable', file: '.npmrc', value: '${TOKEN}', options: '' },
  { place: "the user's .npmrc", file: '../npmrc', value: undefined, options: '--secret id=npmrc,src=../npmrc' },
])(
  'during an image build, an npm token in $place reaches the package registry, but is in no image layer',
  { timeout: 900_000 },
  async ({ file, value, options }) => {
    const token = crypto.randomUUID();
    const registry = await startRegistry(token);
    const files = {
      'package.json': { type: 'module' },
      [file]: `@acme:registry=http:${registry}\n${registry}:_authToken=${value ?? token}`,
      schema: 'exports.model = "invoice";',
      'tasks.ts': `import { model } from '@acme/client'; export const probe = () => model;`,
    };
    const { type, build, probe } = projectOf(files, '', { TOKEN: token });
    await type(
      `npm install --userconfig ${file} --no-prefer-offline @acme/client@1.0.0`.replace('--userconfig .npmrc', ''),
    );
    await build(`--layers ${options}`);
    expect(await probe()).toBe('invoice\n');
    expect(await type(`grep -rlF ${token} ${user}/images || test $? = 1`)).toBe('');
  },
);
