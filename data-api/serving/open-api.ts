// The OpenAPI documents of the data API, built from the schemas of its resources. The Kubernetes API server merges them
// with its own, and `kubectl explain` reads them.
import type { OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroup, dataApiGroupVersion, dataApiVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { ServedResource } from '../contents/served-resource.ts';
import type { Verb } from './api-path.ts';

/** The path of the document for our API group. */
export const openApiPath = `/openapi/v3/apis/${dataApiGroupVersion}`;

export function openApiIndex(): object {
  return { paths: { [`apis/${dataApiGroupVersion}`]: { serverRelativeURL: openApiPath } } };
}

/** An empty OpenAPI v2 document. Without one, the API server logs an error again and again. */
export const openApiV2 = { swagger: '2.0', info: { title: 'Arpeggio', version: dataApiVersion }, paths: {} };

/** Builds the OpenAPI v3 document of our API group. */
export function openApiDocument(served: readonly ServedResource[]): object {
  return {
    openapi: '3.0.0',
    info: { title: 'Arpeggio', version: dataApiVersion },
    paths: Object.fromEntries(served.flatMap(pathsOf)),
    components: { schemas: Object.fromEntries(served.map((each) => [schemaName(each), schemaOf(each)])) },
  };
}

function schemaName({ kind }: ServedResource): string {
  return `dev.arpeggio.data.${dataApiVersion}.${kind}`;
}

function gvkOf({ kind }: ServedResource): object {
  return { group: dataApiGroup, version: dataApiVersion, kind };
}

const methods: readonly (readonly [method: string, ofAll: Verb, ofOne: Verb])[] = [
  ['get', 'list', 'get'],
  ['post', 'create', 'create'],
  ['patch', 'patch', 'patch'],
  ['delete', 'deletecollection', 'delete'],
];

function pathsOf(served: ServedResource): readonly (readonly [string, object])[] {
  const collection = `/apis/${dataApiGroupVersion}/namespaces/{namespace}/${served.plural}`;
  const operation = (verb: Verb): object => ({
    'x-kubernetes-action': verb,
    'x-kubernetes-group-version-kind': gvkOf(served),
    responses: {
      200: {
        description: 'OK',
        content: { 'application/json': { schema: { $ref: `#/components/schemas/${schemaName(served)}` } } },
      },
    },
  });
  const operationsFor = (verbs: readonly (readonly [string, Verb])[]): object =>
    Object.fromEntries(
      verbs.filter(([, verb]) => served.verbs.includes(verb)).map(([method, verb]) => [method, operation(verb)]),
    );
  const ofAll = methods.filter(([method]) => method !== 'patch').map(([method, verb]) => [method, verb] as const);
  const ofOne = methods.filter(([method]) => method !== 'post').map(([method, , verb]) => [method, verb] as const);
  return [
    [collection, operationsFor(ofAll)],
    [`${collection}/{name}`, operationsFor(ofOne)],
  ];
}

const text = (description: string): OpenApiSchema => ({ type: 'string', description });

function schemaOf(served: ServedResource): OpenApiSchema {
  const { properties, required = [], ...rest } = served.schema;
  return {
    ...rest,
    type: 'object',
    properties: {
      apiVersion: text(`${dataApiGroupVersion}.`),
      kind: text(`${served.kind}.`),
      metadata: { type: 'object', description: 'Standard object metadata: name, namespace and labels.' },
      ...properties,
    },
    required,
    'x-kubernetes-group-version-kind': [gvkOf(served)],
  };
}
