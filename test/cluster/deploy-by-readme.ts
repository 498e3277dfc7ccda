// Installs Arpeggio for the cluster suite with README's commands, and records what a new user sees for installing.ts.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { commandsIn } from '../support/page-commands.ts';
import { openPlugin } from './plugin-user.ts';
import type { Site } from './site.ts';

const readme = readFileSync(join(REPOSITORY, 'README.md'), 'utf8');
export const readmeBlock = readme.match(/^```\n\$ npm run deploy [\s\S]*?^```$/m)?.[0] ?? '';
export const [deployOfReadme = 'false', ...restOfReadme] = commandsIn(readmeBlock);
export const deployToRegistry = 'npm run deploy -- registry.example/arpeggio --redis demo';

/** What a run of `npm run deploy` said, and the images of the operator's pods that ran when it ended. */
export interface Deployed {
  readonly said: string;
  readonly images: readonly string[];
}

/** A command that failed has its error as its output, so that only the tests of installing fail. */
export interface Installation {
  /** README's first command, which uses no registry. */
  readonly local: Deployed;
  /** The output of README's other commands. */
  readonly outputs: readonly string[];
  /** The output of `doctor` after them. */
  readonly doctor: string;
  /** The warnings and errors of the dashboard after them. */
  readonly dashboardWarnings: readonly string[];
  /** The upgrade to other images of the same version, from a registry. */
  readonly pushed: Deployed;
}

export const cleanDoctor = /^(✔ Good .*\n){5,}$/;

/** The upgrade also adds what other tests need. */
export async function installAndUpgrade(site: Site, namespaces: readonly string[]): Promise<Installation> {
  const local = await deployed(site, deployOfReadme);
  const outputs: string[] = [];
  for (const command of restOfReadme) outputs.push(await site.type(`${command} 2>&1`).catch(String));
  const doctor = await settledDoctor(site);
  const dashboardWarnings = await readDashboardWarnings(site).catch((error: unknown) => [String(error)]);
  const more = `--architectures amd64,arm64 --redis ${namespaces.join(',')} --set metrics.enabled=true`;
  return { local, outputs, doctor, dashboardWarnings, pushed: await deployed(site, `${deployToRegistry} ${more}`) };
}

async function deployed(site: Site, command: string): Promise<Deployed> {
  const said = await site.type(command);
  const list = await site.type('kubectl get pods -n arpeggio-system -l app.kubernetes.io/component=operator -o json');
  type Pod = {
    metadata: { deletionTimestamp?: string };
    spec: { containers: [{ image: string }] };
    status: { phase: string };
  };
  const running = (JSON.parse(list) as { items: Pod[] }).items.filter(
    ({ metadata, status }) => metadata.deletionTimestamp === undefined && status.phase === 'Running',
  );
  return { said, images: running.map(({ spec }) => spec.containers[0].image) };
}

/** For a moment after its last task, a queue's status still shows those that waited. */
async function settledDoctor(site: Site): Promise<string> {
  const deadlineMs = Date.now() + 60_000;
  for (;;) {
    const said = await site.type('kubectl arpeggio doctor -n demo 2>&1').catch(String);
    if (cleanDoctor.test(said) || Date.now() > deadlineMs) return said;
    await sleep(2_000);
  }
}

/** Reads the Overview and a search in Tasks. Both include what the data API warns of. */
async function readDashboardWarnings({ cluster }: Site): Promise<readonly string[]> {
  const visitor = await openPlugin(cluster, kubectlFor(cluster), 'demo');
  try {
    const page = await visitor.openDashboard('#/tasks?q=add');
    await page.getByRole('button', { name: 'Search again' }).waitFor();
    await page.locator('.held-list').waitFor({ state: 'attached' });
    const ofSearch = await warningsOn(page);
    // The Overview shows nothing while it looks for queues without a TaskQueue, so only the response tells.
    const strays = page.waitForResponse((response) => /\/backlogs\?labelSelector=/.test(response.url()));
    await page.getByRole('link', { name: 'Overview' }).first().click();
    const response = await strays;
    const ofStrays = response.ok() ? await response.headerValues('warning') : [await response.text()];
    await page.getByText('No failure is recorded.').waitFor();
    await page.locator('.loading').first().waitFor({ state: 'detached' });
    return [...ofSearch, ...ofStrays, ...(await warningsOn(page))];
  } finally {
    await visitor.leave();
  }
}

function warningsOn(page: Page): Promise<string[]> {
  return page.locator('[role=alert], .lacks, .attention, h2:text("Queues without a TaskQueue")').allInnerTexts();
}
