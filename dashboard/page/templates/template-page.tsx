// The dashboard page for one WorkflowTemplate. It shows the form that runs the template, or the validation error if the
// template is invalid.
import { parseJson } from '#core/base/json-text.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { arpeggioPath, request } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import { ObjectHeader } from '../parts/object-header.tsx';
import { validationErrorOf, templateStateOf } from './template-accessors.ts';
import { TemplateForm } from './template-form.tsx';

const REFRESH_MS = 5_000;

export function TemplatePage({ route }: { readonly route: RouteOf<'template'> }) {
  const { namespace, name } = route.parameters;
  const path = arpeggioPath('workflowtemplates', namespace, name);
  const { value, problem, reload } = useRemote(path, (signal) => readTemplate(path, signal), { everyMs: REFRESH_MS });
  if (value === undefined || problem?.kind === 'Missing')
    return problem === undefined ? (
      <Loading what="the template" />
    ) : (
      <ProblemNotice problem={problem} retry={reload} command={`kubectl get awft -n ${namespace}`} />
    );
  const sentence = validationErrorOf(value);
  const command = `kubectl edit awft ${name} -n ${namespace}`;
  const why = sentence === undefined ? undefined : { sentence, command };
  const head = {
    list: 'Templates',
    listHref: pageHref('templates', {}),
    namespace,
    name,
    state: templateStateOf(value),
    why,
  };
  return (
    <section className="page" aria-labelledby="title">
      <ObjectHeader {...head}>
        <a href={pageHref('compare', { namespace, kind: 'template', name })}>Compare its runs</a>
      </ObjectHeader>
      {why === undefined ? <TemplateForm key={value.metadata.uid} template={value} /> : null}
    </section>
  );
}

/** Parses the template losslessly, so that large integers in defaults and enums keep their digits. */
async function readTemplate(path: string, signal: AbortSignal): Promise<WorkflowTemplate> {
  return parseJson(await (await request(path, { signal })).text()) as WorkflowTemplate;
}
