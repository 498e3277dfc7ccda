// The last step in the build of a user's image. It fails the build if the tasks could not load what they import, and
// keeps their compiled modules in the image (docs/decisions/0181-the-build-prepares-the-image.md).
import { errorText } from '#core/base/error-text.ts';
import { missingPatches, missingPrismaClients } from './installation-problems.ts';
import { traceImports } from './trace-imports.ts';

async function findProblems(tasksPath: string): Promise<readonly string[]> {
  const { imports, linkProblem } = await traceImports({ tasksPath, fillsCache: true });
  const [needed, optional] = [imports.filter((each) => !each.isOptional), imports.filter((each) => each.isOptional)];
  const unresolved = needed.flatMap(({ problem }) => problem ?? []);
  for (const warning of new Set([
    ...optional.flatMap(({ problem }) => problem ?? []),
    ...missingPrismaClients(optional),
  ]))
    console.error(`warning: ${warning}`);
  if (unresolved.length > 0)
    return [...unresolved, 'if the tasks work without such an import, put it inside try or if'];
  return [linkProblem ?? [], missingPatches(process.cwd()), missingPrismaClients(needed)].flat();
}

const problems = await findProblems(process.env['ARPEGGIO_TASKS'] ?? '/app/tasks').catch((error: unknown) => [
  errorText(error),
]);
if (problems.length > 0) {
  const lacksFile = problems.some((problem) => /does not exist|Cannot find module '[./]/.test(problem));
  const advice = lacksFile
    ? ["if your project has the file, check that the build's ignore file does not exclude it"]
    : [];
  console.error(['error: the tasks cannot run in this image:', ...new Set(problems), ...advice].join('\n  '));
  process.exitCode = 1;
}
