// The entry point for translating a serialized Celery canvas. It returns the elements that run, the Workflow spec that
// displays them, and warnings. Used by the operator for sent canvases, and by `arpeggio from-celery` to print YAML.
import { JsonPart } from '#core/base/json-part.ts';
import { entries, objectOf } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { Element, Steps } from '#core/runs/canvas/element.ts';
import { tasksIn } from '#core/runs/canvas/traverse-elements.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { collapseWideGroups } from './collapse-groups.ts';
import { redactHiddenSteps } from './spec/hidden-arguments.ts';
import { TranslationWarnings } from './translation-warnings.ts';
import { readSteps, type ReadStepsOptions } from './read-steps.ts';
import { stepsToSpec, type ShowValue } from './spec/canvas-to-spec.ts';
import { toExactSpecValue, specValuesWithinBudget } from './spec/spec-value.ts';
import { Untranslatable } from './untranslatable.ts';
import type { Fields } from './wire-signature.ts';
import { warnAboutYamlLosses, withRenameWarnings } from './spec/yaml-losses.ts';

/** The annotation of a Workflow that holds the stamps of its canvas, as JSON. */
export const stampsAnnotation = 'arpeggio.dev/celery-stamps';

export interface Translation extends Steps {
  /** The spec that displays the canvas. */
  readonly spec: WorkflowSpec;
  /** Warnings: one for each kind of thing that was omitted or ambiguous. */
  readonly warnings: readonly string[];
  /** The stamps of the canvas, by name. Absent if it has none. */
  readonly stamps?: JsonText;
}

export interface TranslateOptions extends ReadStepsOptions {
  /** Fields of the run: `deadline`, `maxParallel`… */
  readonly run?: Fields;
  /**
   * Set if only the spec will be kept. It then has all arguments, however long, and the warnings say what it cannot
   * express.
   */
  readonly isForYaml?: boolean;
}

/**
 * Translates a signature given as valid JSON. The error is one sentence with the path of the problem and the fix. By
 * default a TaskQueue is found by its name, the app declares nothing, and the broker is Redis. Throws RangeError for
 * text that is nested thousands of levels deep.
 */
export function translateCanvas(
  canvas: string | JsonPart,
  options: TranslateOptions = {},
): Result<Translation, string> {
  const { run = {}, isForYaml = false } = options;
  const warnings = new TranslationWarnings();
  const settings = isForYaml ? { ...options, taskQueueOf: withRenameWarnings(warnings, options.taskQueueOf) } : options;
  try {
    const written = readSteps(typeof canvas === 'string' ? JsonPart.of(canvas) : canvas, settings, warnings);
    const rendered = isForYaml ? renderForYaml(written, run, warnings) : renderForWorkflow(written, run);
    return rendered.ok ? ok({ ...rendered.value, warnings: warnings.messages, ...stampsOf(written.root) }) : rendered;
  } catch (error) {
    if (error instanceof Untranslatable) return fail(error.message);
    throw error;
  }
}

type Rendered = Result<Pick<Translation, 'root' | 'finally' | 'spec'>, string>;

function renderWith(steps: Steps, run: Fields, show: ShowValue, visible = redactHiddenSteps(steps)): Rendered {
  const parsed = parseWorkflowSpec({ ...stepsToSpec(visible, show), ...run });
  return parsed.ok ? ok({ ...steps, spec: parsed.value }) : fail(summariseProblems(parsed.error));
}

function renderForYaml(written: Steps, run: Fields, warnings: TranslationWarnings): Rendered {
  for (const each of [written.root, ...written.finally]) warnAboutYamlLosses(each, warnings);
  const steps = { ...written, root: collapseWideGroups(written.root, 'Sayable') };
  // YAML runs exactly what it shows, so nothing can be redacted.
  const rendered = renderWith(steps, run, toExactSpecValue, steps);
  if (rendered.ok && stringifyJson(rendered.value.spec).length > limits.specBytes)
    warnings.add(
      'size',
      'the Workflow exceeds the size limit of Kubernetes objects, about 1.5 MiB; send the canvas to ' +
        'arpeggio.run instead',
    );
  return rendered;
}

/** The spec has all arguments that are not hidden if they fit, and otherwise none. */
function renderForWorkflow(written: Steps, run: Fields): Rendered {
  const { show, isFull } = specValuesWithinBudget();
  const withArguments = renderWith({ ...written, root: collapseWideGroups(written.root, 'Sayable') }, run, show);
  if (withArguments.ok && !isFull() && stringifyJson(withArguments.value.spec).length <= limits.shownSpecBytes)
    return withArguments;
  return renderWith({ ...written, root: collapseWideGroups(written.root, 'All') }, run, undefined);
}

/** Of stamps with the same name, the last one wins. */
function stampsOf(root: Element): Pick<Translation, 'stamps'> {
  const stamps = new Map(tasksIn(root).flatMap(({ sent }) => [...(entries(sent?.headers?.['stamps'] ?? '') ?? [])]));
  return stamps.size === 0 ? {} : { stamps: objectOf(stamps) };
}
