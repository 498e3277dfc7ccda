// Derives the CRD schema of a WorkflowTemplate's spec from that of a Workflow. It adds `parameters`, and removes the
// type of each field that may contain a `{$parameter: name}` placeholder.
import { parameterFields } from '../templates/parameter-fields.ts';
import { perRunKeys, parametersSchema } from '../templates/workflow-template.ts';
import { elementRules } from '../workflow/element-rules.ts';
import { mapProperties, toOpenApiSchema, type OpenApiSchema } from './open-api-schema.ts';
import { withPatternMessages } from './pattern-messages.ts';
import { buildWorkflowSpecSchema } from './workflow-schema.ts';

const description =
  'The spec of a Workflow, and its parameters. Each run replaces the placeholder {$parameter: name} with the ' +
  'value of that parameter. A placeholder is allowed inside `args`, `kwargs` and `map.over`, and as the value ' +
  'of options such as `queue`, `timeLimit` and `maxParallel`. These fields have no type in the schema, so that ' +
  'they accept it. The API server validates only the first two levels of nested elements. The operator ' +
  "validates the rest, and reports mistakes in the template's Ready condition.";

export function buildTemplateSpecSchema(): OpenApiSchema {
  const spec = allowParameters({ ...buildWorkflowSpecSchema(), 'x-kubernetes-validations': elementRules });
  const fields = Object.entries(spec.properties ?? {}).filter(([key]) => !perRunKeys.includes(key));
  const parameters = withPatternMessages(toOpenApiSchema(parametersSchema));
  return { ...spec, description, properties: { parameters, ...Object.fromEntries(fields) } };
}

/**
 * Lets the fields that may be parameters hold any value. CEL cannot read such a field, so the rules that use it are
 * removed.
 */
function allowParameters(schema: OpenApiSchema): OpenApiSchema {
  const { 'x-kubernetes-validations': rules = [], items, ...rest } = schema;
  const kept = rules.filter(({ rule }) => ![...parameterFields.keys()].some((key) => rule.includes(`self.${key})`)));
  return {
    ...mapProperties(rest, (field, key) =>
      parameterFields.has(key)
        ? { description: field.description ?? '', 'x-kubernetes-preserve-unknown-fields': true }
        : allowParameters(field),
    ),
    ...(items === undefined ? {} : { items: allowParameters(items) }),
    ...(kept.length === 0 ? {} : { 'x-kubernetes-validations': kept }),
  };
}
