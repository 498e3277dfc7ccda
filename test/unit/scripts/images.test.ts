import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { isLocalHost, parseImageName } from '../../../scripts/images/image-name.ts';
import { lastStageOf } from '../../../scripts/images/last-stage.ts';

const digest = `sha256:${'a'.repeat(64)}`;

test.each([
  ['registry.example/team/a:1', { host: 'registry.example', repository: 'team/a', tag: '1' }],
  ['localhost:5000/a', { host: 'localhost:5000', repository: 'a' }],
  ['kind-registry:5000/a', { host: 'kind-registry:5000', repository: 'a' }],
  ['[::1]:5000/a', { host: '[::1]:5000', repository: 'a' }],
  ['ann/operator:0.1', { host: 'docker.io', repository: 'ann/operator', tag: '0.1' }],
  ['index.docker.io/node', { host: 'docker.io', repository: 'library/node' }],
  [`a.example/b:c@${digest}`, { host: 'a.example', repository: 'b', tag: 'c', digest }],
])('the image name %s is parsed as Docker parses it', (name, parts) => {
  expect(parseImageName(name)).toEqual(parts);
});

test.each(['', 'https://a.example/b', 'a.example/Team/b', 'a.example//b', 'a.example/b@sha256:12', 'a.example/b:'])(
  '"%s" is not a valid image name',
  (name) => expect(() => parseImageName(name)).toThrow(`"${name}" is not the name of an image`),
);

test('the image build script uses plain HTTP only for registries on localhost', () => {
  const own = ['localhost', 'registry.localhost:5000', '127.0.0.1:5000', '[::1]:5000'];
  const others = ['localhost.example', 'notlocalhost:5000', '127.0.0.1.example', 'registry.example'];
  expect([...own, ...others].filter(isLocalHost)).toEqual(own);
});

const dockerfile = readFileSync(join(ROOT, 'worker-image/Dockerfile'), 'utf8');

test("the image build script reads the pinned base image and the copied files from a Dockerfile's last stage, not its build stage", () => {
  const { base, copies, WorkingDir } = lastStageOf(dockerfile, 'Dockerfile');
  expect(parseImageName(base)).toMatchObject({ digest: expect.any(String) as string });
  expect([copies.at(-1), WorkingDir]).toEqual([{ from: '/src/dist/worker', to: '/app' }, '/app']);
});

test.each([
  'RUN true',
  'COPY LICENSE /LICENSE',
  'COPY --from=build --chown=1 /a /b',
  'ENV A="b c"',
  'ENV A=$B',
  'EXPOSE 80',
])(
  'the image build script rejects a Dockerfile whose last stage has the unsupported line %s, instead of skipping that line',
  (line) => expect(() => lastStageOf(`${dockerfile}${line}\n`, 'Dockerfile')).toThrow(`"${line}" cannot be built`),
);
