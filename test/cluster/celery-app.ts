import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import {
  applyCeleryApp,
  applyCeleryWorkflows,
  runCanvasOfSite,
  runNativeCanvases,
} from '../../tools/demo/celery-app.ts';
import { OPERATOR_NAMESPACE } from '../../tools/demo/install.ts';
import { isAllAtZero, emptyObservation, observe } from '../../tools/demo/observation.ts';
import { checkExpectations, celeryAppExpectations } from '../../tools/demo/expectations.ts';
import { watchWorkflows } from '../../tools/demo/run-examples.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { killPodProcesses } from '../../tools/cluster/pod-process.ts';
import { commandsIn } from '../support/page-commands.ts';
import { buildPlugin } from '../support/kubernetes/kubectl-plugin.ts';
import { expectNoBadFinding } from './doctor-findings.ts';
import { patiently, type EffectsLab } from './effects-lab.ts';
import { openPlugin } from './plugin-user.ts';

const OPERATOR = 'deployment/arpeggio-operator';

/** The site's own canvas may end between two looks, so the bar is seen with one whose first task takes 20 seconds. */
const SHOW_SLOW_CANVAS = `
import arpeggio_celery, json, time, web
from urllib.request import urlopen
result = chain(upload_files.s(["a.jpg"] * 200), add.s(1))()
id, shown = web.remember(result), []
while not shown or not shown[-1]["ready"]:
    shown.append(json.load(urlopen(f"http://localhost:8000/runs/{id}")))
    time.sleep(0.2)
print(json.dumps({"name": arpeggio_celery.workflow_name(result), "shown": shown}))`;

/** After a change of a pool, the rule for direct sending lacks its queue until the operator has seen its new status. */
const AWAIT_DIRECT_RULE = `
import json, os, redis, time
client, deadline = redis.Redis.from_url(os.environ["CELERY_BROKER_URL"]), time.monotonic() + 120
while "celery" not in json.loads(client.hget("arp:traffic:direct:workflows", "rule") or "{}").get("queues", {}):
    assert time.monotonic() < deadline, "the operator has stored no rule for sending to the queue celery directly"
    time.sleep(0.2)`;

const SEND_SMALL_RUNS = `
import arpeggio_celery, json, web
from celery import chord
results = [chain(add.s(1, 2), mul.s(3), add.s(1))(), chord(add.s(n, n) for n in range(4))(xsum.s())]
print(json.dumps({arpeggio_celery.workflow_name(result): result.get(timeout=120) for result in results}))`;

/** Runs Python in the pod of the site, which knows the broker and nothing of Kubernetes. */
async function pythonIn(lab: EffectsLab, source: string): Promise<string> {
  const program = `from celery import chain\nfrom tasks import *\n${source}`;
  return (await lab.kubectl('exec', 'deployment/site', '--', 'python', '-c', program)).trim();
}

/** `examples/celery-app`, whose tasks are not changed for Arpeggio. */
export function testCeleryApp(lab: EffectsLab): void {
  const python = (source: string): Promise<string> => pythonIn(lab, source);

  beforeAll(() => applyCeleryApp(lab.stage.kubectl));

  test("Workflows of a Celery app's tasks run on worker pools that start from zero pods", async () => {
    const { kubectl } = lab.stage;
    await applyCeleryWorkflows(kubectl);
    const seen = await watchWorkflows(kubectl, lab.namespace, { withinMs: 480_000, tell: () => undefined });
    const broken = checkExpectations(celeryAppExpectations, seen).filter(({ kept }) => !kept);
    expect(
      broken.map(({ workflow, says }) => `${workflow}: ${says} (${JSON.stringify(seen.workflows.get(workflow))})`),
    ).toEqual([]);
    expect(new Set([...seen.pods.values()].map(({ pool }) => pool))).toEqual(new Set(['cpu', 'gpu', 'io']));
  });

  test("`kubectl arpeggio doctor` finds no serious problem in the Celery app's setup", () =>
    expectNoBadFinding(lab.stage.cluster, lab.namespace));

  test("canvases that Celery runs without the operator use the same worker pools as the app's Workflows", async () => {
    expect((await runNativeCanvases(lab.stage.kubectl)).split('\n')).toContain("model: {'r2': 0.993, 'houses': 36}");
  });

  test("a canvas that the app's website sends runs through Arpeggio", async () => {
    const { workflow, ...shown } = await runCanvasOfSite(lab.stage.kubectl);
    expect(workflow).toMatch(/^canvas-/);
    expect(shown).toMatchObject({ state: 'SUCCESS', result: { r2: 0.993, houses: 36 } });
  });

  test("a slow canvas sent by the app's website gets a Workflow object, and the website shows its progress", async () => {
    const { name, shown } = JSON.parse(await python(SHOW_SLOW_CANVAS)) as { name: string; shown: object[] };
    expect(shown).toContainEqual({ state: 'PROGRESS', ready: false, done: 0, total: 2 });
    expect(shown.at(-1)).toMatchObject({ state: 'SUCCESS', result: 201 });
    expect(await lab.untilOver(name)).toMatchObject({ state: 'Succeeded', progress: '2/2' });
  });

  test('killing a worker pod loses no task, neither of a Workflow nor of a canvas that Celery runs without the operator', async ({
    expect,
  }) => {
    const files = Array.from({ length: 200 }, (_, at) => `${at}.jpg`);
    const native = await python(`print(chain(upload_files.s(${JSON.stringify(files)}), add.s(1))().parent.id)`);
    await lab.applyCanvas('upload', { task: 'tasks.upload_files', args: [files] });
    const states = async (): Promise<string> => {
      const ids = [native, (await lab.statusOf('upload')).steps?.[0]?.taskId ?? ''];
      return python(`print({app.AsyncResult(id).state for id in ${JSON.stringify(ids)}})`);
    };
    await expect.poll(states, patiently).toBe("{'PROGRESS'}");

    const names = (await lab.podsOf('io')).map(({ metadata }) => metadata.name);
    expect(names.map((name) => killPodProcesses(name) > 0)).toEqual([true]);
    await lab.kubectl('delete', 'pod', ...names, '--grace-period=0', '--force');

    const done = await python(`r = app.AsyncResult("${native}"); print(r.get(), r.children[0].get())`);
    expect(done).toBe('200 201');
    expect(await lab.untilOver('upload')).toMatchObject({ state: 'Succeeded', failed: 0, result: 200 });
  });

  test('a failed task can be found with `kubectl arpeggio` and in the dashboard', async ({
    expect,
    onTestFinished,
  }) => {
    // The log goes with the pod, and the plugin and the browser may take longer to start than an idle pod stays.
    const keepPods = async (scaleDownDelay: string): Promise<void> => {
      const patch = JSON.stringify({ spec: { autoscaling: { scaleDownDelay } } });
      await lab.kubectl('patch', 'workerpool', 'cpu', '--type=merge', '-p', patch);
    };
    await keepPods('30m');
    onTestFinished(() => keepPods('30s'));
    const chain = [
      { task: 'tasks.add', args: [1, 1] },
      { task: 'tasks.divide', args: [0] },
    ];
    await lab.run('broken', { chain });
    const visitor = await openPlugin(lab.stage.cluster, lab.stage.kubectl, lab.namespace);
    try {
      // Celery stores a failure before it logs it.
      await expect
        .poll(() => visitor.run('logs', 'broken', '--failed'), patiently)
        .toContain("raised unexpected: ZeroDivisionError('division");
      const page = await visitor.openDashboard(`#/workflows/${lab.namespace}/broken`);
      const failure = page.getByRole('article');
      for (const text of ['ZeroDivisionError: division by zero', /File .*tasks\.py/, /raised unexpected/])
        await failure.getByText(text).first().waitFor();
    } finally {
      await visitor.leave();
    }
  });
}

/** The page uses the Redis of the app, in a namespace of its own. */
export function testCeleryPage(lab: EffectsLab): void {
  test('docs/celery/bring-your-celery-app.md: every command works as it is written', async () => {
    const { cluster } = lab.stage;
    const page = readFileSync(join(REPOSITORY, 'docs/celery/bring-your-celery-app.md'), 'utf8');
    const script = commandsIn(page).join('\n').replaceAll('npm run -s', `npm run -s --prefix '${REPOSITORY}'`);
    const scratch = mkdtempSync(join(tmpdir(), 'arpeggio-page-'));
    // By itself, `kubectl wait` gives up after 30 s, which a busy machine may need to start a pod.
    const patience = 'if [ "$1" = wait ]; then set -- "$@" --timeout=5m; fi';
    const kubectlFunction = `kubectl() { ${patience}; '${cluster.kubectl}' "$@"; }`;
    const path = [await buildPlugin(), dirname(process.execPath), process.env['PATH']].join(delimiter);
    const said = await runCommand('bash', ['-euo', 'pipefail', '-c', `${kubectlFunction}\n${script}`], {
      cwd: scratch,
      env: { KUBECONFIG: cluster.kubeconfigPath, PATH: path },
    });
    for (const shown of ['\n5\n', '\n640\n', '\n{"houses":36,"r2":0.993}']) {
      expect(page).toContain(shown);
      expect(said).toContain(shown);
    }
    expect(readFileSync(join(scratch, 'pools.yaml'), 'utf8')).toContain('routes: [tasks.train]');
    rmSync(scratch, { recursive: true });
  });
}

/** Scales the operator to zero, which all namespaces notice. */
export function testCeleryAppWithoutOperator(lab: EffectsLab): void {
  const operator = (...words: string[]) => lab.stage.kubectl.run([...words, '-n', OPERATOR_NAMESPACE]);
  const scaleOperator = (replicas: string) => operator('scale', OPERATOR, `--replicas=${replicas}`);
  const keepWorkers = (minReplicas: number) =>
    lab.kubectl(
      'patch',
      'workerpool',
      'cpu',
      '--type=merge',
      '-p',
      JSON.stringify({ spec: { autoscaling: { minReplicas } } }),
    );

  test("a Celery app's chain and chord finish without the operator, and the dashboard shows both once the operator is back", async ({
    expect,
    onTestFinished,
  }) => {
    await keepWorkers(1);
    await expect.poll(() => lab.queueStatus('default'), patiently).toMatchObject({ workers: 1 });
    const generations = 'jsonpath={.metadata.generation} {.status.observedGeneration}';
    await expect
      .poll(() => lab.kubectl('get', 'workerpool', 'cpu', '-o', generations), patiently)
      .toMatch(/^(\d+) \1$/);
    await pythonIn(lab, AWAIT_DIRECT_RULE);
    const replicas = await operator('get', OPERATOR, '-o', 'jsonpath={.spec.replicas}');
    let results: Record<string, number>;
    await scaleOperator('0');
    try {
      const pods = () => operator('get', 'pods', '-l', 'app.kubernetes.io/component=operator', '-o', 'name');
      await expect.poll(pods, patiently).toBe('');
      results = JSON.parse(await pythonIn(lab, SEND_SMALL_RUNS)) as typeof results;
    } finally {
      await scaleOperator(replicas);
    }
    expect(Object.values(results)).toEqual([10, 12]);

    await operator('rollout', 'status', OPERATOR, '--timeout=5m');
    await keepWorkers(0);
    const visitor = await openPlugin(lab.stage.cluster, lab.stage.kubectl, lab.namespace, 'late-visitor');
    onTestFinished(() => visitor.leave());
    const page = await visitor.openDashboard('#/workflows');
    for (const name of Object.keys(results))
      await page
        .getByRole('row')
        .filter({ has: page.locator(`a[href$="/${name}"]`) })
        .getByText('Succeeded')
        .waitFor({ timeout: patiently.timeout });
  });
}

/** Pods stay for half a minute after their last task, which other tests can use. */
export function testCeleryAppAtRest(lab: EffectsLab): void {
  test('without work, every pool of the Celery app scales back to zero', async ({ expect }) => {
    const look = () => observe(lab.stage.kubectl, lab.namespace, emptyObservation);
    await expect.poll(look, { ...patiently, interval: 1_000 }).toSatisfy(isAllAtZero);
  });
}
