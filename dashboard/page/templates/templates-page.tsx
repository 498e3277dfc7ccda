// The dashboard's Templates page: a searchable list of WorkflowTemplates, each with a link to the form that runs it.
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import { pageHref, type Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { readAcrossNamespaces } from '../connection/fan-out.ts';
import { useNamespaces } from '../connection/namespace.ts';
import { listPath, readPage } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { CopyCommand } from '../parts/copy-command.tsx';
import { TruncationNotice } from '../parts/truncation-notice.tsx';
import { Loading, Notice, ProblemNotice } from '../parts/notice.tsx';
import { SearchField } from '../parts/search-field.tsx';
import { validationErrorOf, parametersOf } from './template-accessors.ts';

const MAX_TEMPLATES_PER_NAMESPACE = 500;
const REFRESH_MS = 15_000;
const listCommand = 'kubectl get awft -A';

export function TemplatesPage({ route }: { readonly route: Route }) {
  const namespaces = useNamespaces();
  const { q = '' } = route.query;
  const { value, problem, reload } = useRemote(
    `templates ${namespaces.join(' ')}`,
    (signal) => readAcrossNamespaces(namespaces, (namespace) => readTemplates(namespace, signal)),
    { everyMs: REFRESH_MS },
  );
  const shown = value?.filter(({ metadata }) => metadata.name.includes(q.toLowerCase()));
  return (
    <section className="page" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Templates</h1>
        <SearchField
          label="Filter templates"
          hint="Name…"
          value={q}
          onChange={(text) => {
            replaceQuery(route, { q: text });
          }}
        />
      </header>
      {problem === undefined ? null : <ProblemNotice problem={problem} retry={reload} command={listCommand} />}
      {shown !== undefined ? (
        <Templates templates={shown} isFiltered={q !== ''} />
      ) : problem === undefined ? (
        <Loading what="templates" />
      ) : null}
      <TruncationNotice shown={value?.length ?? 0} limit={MAX_TEMPLATES_PER_NAMESPACE} command={listCommand} />
    </section>
  );
}

function Templates({
  templates,
  isFiltered,
}: {
  readonly templates: readonly WorkflowTemplate[];
  readonly isFiltered: boolean;
}) {
  if (templates.length > 0) return templates.map((each) => <TemplateCard key={each.metadata.uid} template={each} />);
  return (
    <Notice title={isFiltered ? 'No template has this name' : 'No templates yet'}>
      <p>A WorkflowTemplate is the spec of a Workflow with parameters. Each gets a form here.</p>
      <CopyCommand command="kubectl explain awft.spec.parameters" />
    </Notice>
  );
}

async function readTemplates(namespace: string, signal: AbortSignal): Promise<readonly WorkflowTemplate[]> {
  return (
    await readPage<WorkflowTemplate>(
      `${listPath('workflowtemplates', namespace)}?limit=${MAX_TEMPLATES_PER_NAMESPACE}`,
      signal,
    )
  ).items;
}

function TemplateCard({ template }: { readonly template: WorkflowTemplate }) {
  const { namespace, name } = template.metadata;
  const names = parametersOf(template).map((parameter) => parameter.name);
  const validationError = validationErrorOf(template);
  return (
    <article className="template-card">
      <h2>
        <a href={pageHref('template', { namespace, name })}>{name}</a>
      </h2>
      <p className="faint">
        {namespace} · {names.length === 0 ? 'no parameters' : names.join(', ')}
      </p>
      {validationError === undefined ? null : <p className="refused">{validationError}</p>}
    </article>
  );
}
