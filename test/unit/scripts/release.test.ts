import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../scripts/command.ts';
import { buildPinnedDockerfile, pinnedDockerfilePaths } from '../../../scripts/generated/dockerfile-pins.ts';
import { writeBillOfMaterials } from '../../../scripts/release/bill-of-materials.ts';
import { refuseSecrets } from '../../../scripts/release/chart.ts';
import { destinationOf } from '../../../scripts/release/destination.ts';
import type { Release } from '../../../scripts/release/release.ts';

describe('the repository and image registry that a release is published to', () => {
  test.each([
    [{}, 'https://github.com/Ann/tasks', 'ghcr.io/ann'],
    [{ repository: 'bob/fork' }, 'https://github.com/bob/fork', 'ghcr.io/bob'],
    [{ registry: 'registry.example/a/b/' }, 'https://github.com/Ann/tasks', 'registry.example/a/b'],
    [{ registry: 'localhost:5000' }, 'https://github.com/Ann/tasks', 'localhost:5000'],
    [{ registry: 'ann' }, 'https://github.com/Ann/tasks', 'docker.io/ann'],
  ])(
    'are derived from the options %j when GitHub Actions runs in the repository Ann/tasks',
    (given, homepage, registry) => {
      expect(destinationOf(given, { GITHUB_REPOSITORY: 'Ann/tasks' })).toEqual({ homepage, registry });
    },
  );

  test.each([
    [{}, '--repository OWNER/NAME'],
    [{ repository: 'https://github.com/a/b' }, 'write it as OWNER/NAME'],
    [{ repository: 'a/b', registry: 'https://registry.example' }, 'without https://'],
  ])('are rejected for the invalid options %j', (given, way) => expect(() => destinationOf(given, {})).toThrow(way));
});

test.each(['data', 'stringData'])(
  "a release's install.yaml may contain an empty Secret, but no Secret with `%s`",
  (field) => {
    const empty = '---\n# only a comment\n---\nkind: Secret\nmetadata: {name: redis}\n';
    refuseSecrets(empty);
    expect(() => refuseSecrets(`${empty}${field}: {password: abc}\n`)).toThrow('would contain the Secret redis');
  },
);

test.each(pinnedDockerfilePaths)(
  'the generated Dockerfile %s gets the base image digests that Dependabot has updated',
  (path) => {
    const pins = 'FROM node:24@sha256:aa AS node\nFROM cc:nonroot@sha256:bb AS base\n';
    expect(buildPinnedDockerfile(path, pins).match(/^ARG \w+_IMAGE=.*/gm)).toEqual([
      'ARG NODE_IMAGE=node:24@sha256:aa',
      'ARG BASE_IMAGE=cc:nonroot@sha256:bb',
    ]);
    expect(() => buildPinnedDockerfile(path, '')).toThrow('has NODE_IMAGE; add the stage');
  },
);

test('the SBOM lists Node as an application with its CPE, because Grype skips other types', () => {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-sbom-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'plugin.tar'), '');
  const release = { version: '1.0.0', homepage: 'https://example.com' } as Release;
  const { name } = writeBillOfMaterials(release, [{ name: 'plugin.tar', node: '24.1.0' }], folder);
  expect(JSON.parse(readFileSync(join(folder, name), 'utf8'))).toMatchObject({
    components: [{ name: 'plugin.tar' }, { type: 'application', cpe: 'cpe:2.3:a:nodejs:node.js:24.1.0:*:*:*:*:*:*:*' }],
  });
});

type Step = { id?: string; uses?: string; run?: string; with?: Record<string, unknown> };
type Job = { uses?: string; needs?: string[]; permissions?: object; steps?: Step[] };
type Workflow = { on: object; permissions: object; jobs: Record<string, Job> };

describe("in this repository's GitHub Actions workflows", () => {
  const folder = join(ROOT, '.github/workflows');
  const texts = Object.fromEntries(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  const workflows = Object.values(texts).map((text) => load(text) as Workflow);
  const steps = workflows.flatMap(({ jobs }) => Object.values(jobs)).flatMap((job) => job.steps ?? []);

  test('every action is pinned by its commit, and the checkout keeps no token', () => {
    const actions = steps.filter(({ uses }) => uses !== undefined);
    expect(actions.filter(({ uses = '' }) => !/^[\w-]+\/[\w-]+@[\da-f]{40}$/.test(uses))).toEqual([]);
    const checkouts = actions.filter(({ uses = '' }) => uses.startsWith('actions/checkout@'));
    expect(new Set(checkouts.map((step) => step.with?.['persist-credentials']))).toEqual(new Set([false]));
  });

  test('the only commands are the test and release scripts, two vulnerability scans and a registry login, so nothing is merged automatically', () => {
    expect(steps.flatMap(({ run }) => run ?? [])).toEqual([
      'npm run release',
      expect.stringMatching(/^grype --only-fixed --fail-on high "sbom:/),
      expect.stringMatching(/^grype --only-fixed --fail-on high "registry:/),
      'sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome .ci/run',
      'sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome .ci/run --full "--shard=$SHARD"',
      'sudo env "PATH=$PATH" ARPEGGIO_CHROMIUM=/usr/bin/google-chrome ARPEGGIO_TEST_PRERELEASES=1 .ci/run --full "--shard=$SHARD"',
      expect.stringMatching(/^docker login ghcr\.io /),
      'npm run publish-release -- --tag "$GITHUB_REF_NAME"',
    ]);
  });

  test('no job uses a secret, and only a tag gets a token with write access, after the tests and the build', () => {
    for (const text of Object.values(texts)) expect(text).not.toMatch(/secrets[.:[]|pull_request_target|workflow_run/);
    for (const { on, permissions, jobs } of workflows) {
      expect(permissions).toEqual({ contents: 'read' });
      for (const job of Object.values(jobs).filter((each) => each.permissions !== undefined)) {
        expect(on).toEqual({ push: { tags: ['v[0-9]*'] } });
        expect(job.needs?.map((name) => jobs[name])).toEqual([
          { uses: './.github/workflows/ci.yml' },
          { uses: './.github/workflows/build.yml' },
        ]);
        expect(job.steps?.map(({ run }) => run)).not.toContain('npm run release');
      }
    }
  });

  test("the release's files are downloaded by the id of the build's upload, which no other job can replace", () => {
    const stepOf = (action: string): Step | undefined => steps.find(({ uses }) => uses?.startsWith(`${action}@`));
    expect(load(texts['build.yml'] ?? '')).toMatchObject({
      on: { workflow_call: { outputs: { 'artifact-id': { value: '${{ jobs.build.outputs.artifact-id }}' } } } },
      jobs: { build: { outputs: { 'artifact-id': '${{ steps.upload.outputs.artifact-id }}' } } },
    });
    expect(stepOf('actions/upload-artifact')?.id).toBe('upload');
    expect(stepOf('actions/download-artifact')?.with).toEqual({
      'artifact-ids': '${{ needs.build.outputs.artifact-id }}',
      path: 'dist',
    });
  });
});
