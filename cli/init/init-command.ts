// The `arpeggio init` command: writes the files that take a TypeScript project to a running pool, and prints the
// commands that use them.
import { existsSync, writeFileSync } from 'node:fs';
import { basename, relative, resolve } from 'node:path';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { formatTaskNames } from '../check/check-tasks.ts';
import { exitCodes, Unusable, type ExitCode } from '../exit-code.ts';
import { readTaskInfos, taskModulesIn } from '../local/task-modules.ts';
import { formatObjectYaml, resourcesSection, verifySection } from '../manifest/commented-yaml.ts';
import type { InitCommand } from '../parse-command.ts';
import type { Terminal } from '../show/terminal.ts';
import { version } from '../version.ts';
import { buildSecretsOf, secretOptions, type BuildSecrets } from './build-secrets.ts';
import { dockerfileText, generatedHeader } from './dockerfile.ts';
import { contextIgnoreFiles, ignoreFileText, inheritanceReport, inheritedFiles, isIgnored } from './ignore-file.ts';
import { imageWarnings } from './image-warnings.ts';
import { readProjectQueues, type ProjectQueues } from './project-queues.ts';
import { readIfPresent, readProject, relativePath, type Project } from './project.ts';

const testFolder = /(^|\/)(tests?|fixtures|examples)\//;
const outputFolders = ['dist', 'build', 'out'];

/** Runs `arpeggio init` in the current folder. Throws `Unusable`. */
export async function runInitCommand(command: InitCommand, terminal: Terminal): Promise<ExitCode> {
  const project = readProject(process.cwd());
  const modules = command.tasks.length > 0 ? givenModules(project, command.tasks) : findModules(project);
  const name = command.name ?? nameOf(project);
  const { image = `${name}:1`, workerImage = `localhost/arpeggio/worker:${version()}` } = command;
  const [dockerfile, dockerignore] = dockerFileNames(project);
  const write = (file: string, text: string): void => {
    const exists = existsSync(file);
    if (!exists) writeFileSync(file, text, { flag: 'wx' });
    terminal.err(exists ? `kept ${file}, which exists\n` : `wrote ${file}\n`);
  };
  terminal.err(`task modules: ${modules.join(', ')}\n`);
  const inherited = inheritedFiles(project, dockerignore);
  const secrets = buildSecretsOf(project, isIgnored('.npmrc', inherited));
  write(dockerfile, dockerfileText(project, { modules, workerImage, dockerignore, secrets }));
  write(dockerignore, ignoreFileText(project, inherited, secrets));
  for (const line of inheritanceReport(inherited, dockerignore)) terminal.err(`${line}\n`);
  let loading: Promise<ReadonlySet<string>> | undefined;
  const tasks = (): Promise<ReadonlySet<string>> => (loading ??= readTasks(modules));
  const found = await readProjectQueues(() => tasks().catch(() => undefined));
  const warnings = [...queueWarnings(found), ...(await imageWarnings(project, modules))];
  write('pools.yaml', poolsYaml(name, image, found));
  for (const warning of warnings) terminal.err(`warning: ${warning}\n`);
  // Only this file needs the modules loaded, which may fail without their database.
  write('workflow.yaml', existsSync('workflow.yaml') ? '' : workflowYaml(name, await tasks()));
  terminal.out(nextCommands(project, dockerfile, image, secrets));
  return exitCodes.Succeeded;
}

function givenModules({ folder, root }: Project, paths: readonly string[]): readonly string[] {
  for (const path of paths) {
    if (!existsSync(path)) throw new Unusable(`--tasks: ${path} does not exist; give a module or a folder of modules`);
    if (relative(root, resolve(path)).startsWith('..'))
      throw new Unusable(`--tasks: ${path} is outside ${root}, and the image contains only that folder`);
  }
  return paths.map((path) => relativePath(folder, path));
}

/** Only a compiler emits decorator metadata, so a project that needs it runs its compiled modules. */
function findModules({ folder }: Project): readonly string[] {
  const modulesIn = (path: string): readonly string[] =>
    taskModulesIn(path)
      .map((file) => relativePath(folder, file))
      .filter((file) => !testFolder.test(file));
  const found = modulesIn(folder);
  if (found.length === 0)
    throw new Unusable(
      `${folder} has no tasks.ts and no *-tasks.ts (or .js) outside its tests; export your tasks as functions from ` +
        'such a file, or name their module with --tasks',
    );
  if (!/^\s*"emitDecoratorMetadata"\s*:\s*true/m.test(readIfPresent(folder, 'tsconfig.json'))) return found;
  const compiled = outputFolders.filter((path) => existsSync(path)).flatMap(modulesIn);
  if (compiled.length > 0) return compiled;
  throw new Unusable(
    `tsconfig.json has emitDecoratorMetadata, which needs compiled tasks, and there are none in ${outputFolders.join(', ')}; ` +
      'build the project first, or name the module with --tasks',
  );
}

function nameOf({ folder, manifest }: Project): string {
  const words = basename(manifest.name ?? folder).replaceAll('.', '-');
  return taskQueueName(words.slice(0, 40), '') ?? 'tasks';
}

/** Another image's files keep their names. Docker reads `.dockerignore` only at the top of the build's context. */
function dockerFileNames({ path }: Project): readonly [string, string] {
  const isTaken = (file: string): boolean => existsSync(file) && !readIfPresent(file).startsWith(generatedHeader);
  const dockerfile = ['Dockerfile', ...contextIgnoreFiles].some(isTaken) ? 'arpeggio.Dockerfile' : 'Dockerfile';
  return [dockerfile, dockerfile === 'Dockerfile' && path === '' ? '.dockerignore' : `${dockerfile}.dockerignore`];
}

async function readTasks(modules: readonly string[]): Promise<ReadonlySet<string>> {
  try {
    const tasks = new Set((await readTaskInfos(modules)).map(({ name }) => name));
    if (tasks.size === 0) throw new Unusable(`no function is exported by ${modules.join(', ')}`);
    return tasks;
  } catch (error) {
    if (!(error instanceof Unusable)) throw error;
    const cause = error.message.replace(/^--tasks: /, '');
    throw new Unusable(`workflow.yaml needs the name of a task. Fix this, and run init again: ${cause}`);
  }
}

function nextCommands(project: Project, dockerfile: string, image: string, secrets: BuildSecrets): string {
  const context = relativePath(project.folder, project.root);
  const file = dockerfile === 'Dockerfile' && context === '.' ? [] : [`-f ${dockerfile}`];
  const build = [...file, ...secretOptions(secrets, context), `-t ${image}`].join(' ');
  const imageCommands = image.includes('/')
    ? [`docker build --platform linux/amd64 ${build} ${context}  # your nodes' platform`, `docker push ${image}`]
    : [
        `docker build ${build} ${context}`,
        `kind load docker-image ${image}  # or k3d image import, minikube image load`,
      ];
  const commands = [...imageCommands, 'kubectl apply -f pools.yaml', 'kubectl arpeggio submit workflow.yaml --wait'];
  const intro = 'Check the lines marked CHOOSE. Then run these commands, in a namespace that has a connection:';
  return `\n${intro}\n\n${commands.map((line) => `  ${line}\n`).join('')}`;
}

function queueWarnings({ unserved, faultyFiles }: ProjectQueues): readonly string[] {
  const lacking = `the pools in pools.yaml do not serve these queues of the project's Workflows: ${unserved.join(', ')}; add them`;
  return [
    ...faultyFiles.map((file) => `${file} has errors, so pools.yaml may lack its queues; see arpeggio check ${file}`),
    ...(unserved.length > 0 && existsSync('pools.yaml') ? [lacking] : []),
  ];
}

/** Generates the project's TaskQueues and WorkerPool. A generated `workflow.yaml` uses the queue `name`. */
function poolsYaml(name: string, image: string, { unserved, declared }: ProjectQueues): string {
  const queues = unserved.length > 0 && existsSync('workflow.yaml') ? unserved : [...new Set([name, ...unserved])];
  const pool = formatObjectYaml('WorkerPool', name, [
    { comments: ['Give each build a new tag, and write it here.'], fields: { queues, image } },
    {
      comments: ["If this Secret exists, its keys become the tasks' environment variables."],
      fields: { envFrom: [{ secretRef: { name: `${name}-env`, optional: true } }] },
    },
    {
      comments: ['CHOOSE: how many tasks one pod runs at once, and the most pods. An idle pool scales to zero.'],
      fields: { concurrency: 2, autoscaling: { policy: 'Adaptive', maxReplicas: 4 } },
    },
    resourcesSection,
    verifySection,
  ]);
  const missing = queues.filter((queue) => !declared.has(queue));
  return [...missing.map((queue) => formatObjectYaml('TaskQueue', queue, [])), pool].join('---\n');
}

function workflowYaml(name: string, tasks: ReadonlySet<string>): string {
  const [task] = tasks;
  const comment = `CHOOSE: the task to run, and its arguments. The project has ${formatTaskNames(tasks)}.`;
  return formatObjectYaml('Workflow', name, [
    { fields: { defaultQueue: name } },
    { comments: [comment], fields: { task, args: [] } },
  ]);
}
