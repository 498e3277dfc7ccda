// The `arpeggio from-celery` command: converts JSON from a Celery app to manifests, and prints them as YAML. A canvas
// becomes a Workflow, `task_routes` become TaskQueues, and with `--beat` the entries of `beat_schedule` become
// CronWorkflows.
import { basename, extname } from 'node:path';
import { defined } from '#core/base/defined.ts';
import { parseLosslessJson } from '#core/base/json-part.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { translateBeat } from '#core/runs/from-celery/beat/translate-beat.ts';
import { taskQueueName } from '#core/runs/from-celery/app/task-queue-name.ts';
import { stampsAnnotation, translateCanvas } from '#core/runs/from-celery/translate-canvas.ts';
import { translateRoutes } from '#core/runs/from-celery/app/translate-routes.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { FromCeleryCommand } from '../parse-command.ts';
import { exitCodes, Unusable, type ExitCode } from '../exit-code.ts';
import { fieldsOf, type SourceFile } from '../manifest/manifest.ts';
import { maxCanvasFileBytes } from '../manifest/file-sizes.ts';
import { readSource } from '../manifest/read-source.ts';
import { formatYaml } from '../manifest/yaml-text.ts';
import { maxNestingDepth } from '../manifest/yaml-events.ts';
import type { Terminal } from '../show/terminal.ts';

interface Conversion {
  readonly objects: readonly object[];
  readonly warnings: readonly string[];
  /** What could not be converted. If there are errors, the objects are incomplete. */
  readonly errors?: readonly string[];
}

/** Runs `arpeggio from-celery`. Throws `Unusable`. */
export async function runFromCeleryCommand(command: FromCeleryCommand, terminal: Terminal): Promise<ExitCode> {
  const file = await readSource(command.file, maxCanvasFileBytes);
  const { objects, warnings, errors = [] } = convertWithinDepth(file, command);
  terminal.out(objects.map(formatYaml).join('---\n'));
  for (const warning of warnings) terminal.err(`${terminal.style('yellow', 'warning')}: ${plainLine(warning)}\n`);
  for (const error of errors) terminal.err(`${terminal.style('red', 'error')}: ${plainLine(error)}\n`);
  return errors.length === 0 ? exitCodes.Succeeded : exitCodes.Unusable;
}

/** The conversion recurses, and `check` reads no deeper output than `maxNestingDepth`. */
function convertWithinDepth(file: SourceFile, command: FromCeleryCommand): Conversion {
  try {
    const conversion = convert(file, command);
    if (!isDeeperThan(conversion.objects, maxNestingDepth + 1)) return conversion;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  throw new Unusable(`${file.name} has a value that is nested more than ${maxNestingDepth} levels deep; flatten it`);
}

function isDeeperThan(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((item) => isDeeperThan(item, levels - 1));
}

function convert(file: SourceFile, command: FromCeleryCommand): Conversion {
  const value = parseSource(file);
  if (command.isForBeat === true) return schedulesOf(value, file, command);
  const isCanvas = typeof fieldsOf(value)['task'] === 'string';
  return isCanvas ? workflowOf(file.text, nameOf(command, file), command) : taskQueuesOf(value, file);
}

function schedulesOf(value: unknown, file: SourceFile, { isForRabbit }: FromCeleryCommand): Conversion {
  const translated = translateBeat(value, isForRabbit === true);
  if (!translated.ok) throw new Unusable(`${file.name} ${translated.error}`);
  const { schedules, warnings, leftOut } = translated.value;
  const objects = schedules.map(({ name, spec }) => ({ apiVersion, kind: 'CronWorkflow', metadata: { name }, spec }));
  return { objects, warnings, errors: leftOut };
}

function parseSource({ name, text }: SourceFile): unknown {
  try {
    return parseLosslessJson(text);
  } catch {
    const advice = 'print it with json.dumps(canvas), or with --json for celery inspect conf';
    throw new Unusable(text.trim() === '' ? `${name} is empty; ${advice}` : `${name} is not valid JSON; ${advice}`);
  }
}

function workflowOf(canvas: string, name: string, { isForRabbit }: FromCeleryCommand): Conversion {
  const translated = translateCanvas(canvas, { isForYaml: true, servesHighestFirst: isForRabbit === true });
  if (!translated.ok) throw new Unusable(translated.error);
  const { spec, warnings, stamps } = translated.value;
  const annotations = stamps === undefined ? undefined : { [stampsAnnotation]: stamps };
  return { objects: [{ apiVersion, kind: 'Workflow', metadata: defined({ name, annotations }), spec }], warnings };
}

function taskQueuesOf(value: unknown, file: SourceFile): Conversion {
  const translated = translateRoutes(value);
  if (!translated.ok) throw new Unusable(`${file.name} ${translated.error}`);
  const { queues, warnings } = translated.value;
  return {
    objects: queues.map(({ name, spec }) => ({ apiVersion, kind: 'TaskQueue', metadata: { name }, spec })),
    warnings,
  };
}

function nameOf({ name, file }: FromCeleryCommand, source: SourceFile): string {
  if (name !== undefined) return name;
  const stem = file === '-' ? 'canvas' : basename(source.name, extname(source.name));
  return taskQueueName(stem) ?? 'canvas';
}
