// Writes the step that keeps a followed workload at zero replicas, if its chart cannot render that.
import { shellQuote } from '#core/reports/why/suggested-commands.ts';
import { ownerOf } from './follow-workload.ts';
import type { Step } from '../notices.ts';
import type { PoolDraft } from './pool-draft.ts';
import { titleOf, type Workload } from './workload.ts';

const zeroPatch = '- {op: add, path: /spec/replicas, value: 0}';

/**
 * The argument is a regular expression for the names. Without one, kustomize would patch every workload of the chart.
 * The rendered chart may have Secrets, so its copy is removed.
 */
const script = [
  '#!/bin/sh -e',
  'names=${1:?--post-renderer-args}',
  'folder=$(mktemp -d)',
  String.raw`trap "rm -r \"$folder\"" EXIT`,
  'cat > "$folder/all.yaml"',
  String.raw`echo "{resources: [all.yaml], patches: [{target: {kind: Deployment|StatefulSet, name: $names}, patch: \"${zeroPatch}\"}]}" > "$folder/kustomization.yaml"`,
  'kubectl kustomize "$folder"',
];

/** Helm 4 runs a post-renderer only as a plugin. */
const plugin = [
  '{apiVersion: v1, type: postrenderer/v1, name: zero-replicas, version: 1.0.0, runtime: subprocess,',
  'runtimeConfig: {platformCommand: [{command: $HELM_PLUGIN_DIR/run}]}}',
];

export function zeroReplicasSteps(drafts: readonly PoolDraft[]): readonly Step[] {
  const followed = new Set(drafts.flatMap(({ worker, overrides }) => (overrides === undefined ? [] : worker.workload)));
  return [...Map.groupBy(followed, ownerOf)].map(([owner, workloads]) => {
    const { text, commands } = owner === undefined ? inManual : stepOfOwner[owner](workloads);
    return {
      text: `If the chart cannot render 0 replicas for ${workloads.map(titleOf).join(', ')}, ${text}`,
      commands,
    };
  });
}

const inManual: Step = {
  text: "use a post-renderer or Argo CD's ignoreDifferences: docs/celery/zero-replicas.md.",
  commands: [],
};

const stepOfOwner = { Helm: helmStep, Flux: fluxStep, 'Argo CD': argoStep };

function helmStep(workloads: readonly Workload[]): Step {
  const names = shellQuote(workloads.map(({ metadata }) => metadata.name).join('|'));
  const write = (file: string, lines: readonly string[]) => [
    String.raw`printf '%s\n'`,
    ...lines.map((line) => shellQuote(line)),
    `> zero-replicas/${file}`,
  ];
  return {
    text:
      `write this post-renderer, and add "--post-renderer-args ${names}" to every helm upgrade. ` +
      'With Helm 3, also add "--post-renderer zero-replicas/run". ' +
      'With Helm 4, run "helm plugin install zero-replicas", and add "--post-renderer zero-replicas". ' +
      'For Flux and Argo CD, see docs/celery/zero-replicas.md.',
    commands: [
      ['mkdir -p zero-replicas'],
      write('run', script),
      ['chmod +x zero-replicas/run'],
      write('plugin.yaml', plugin),
    ],
  };
}

function fluxStep(workloads: readonly Workload[]): Step {
  const patches = workloads.map(
    ({ kind, metadata }) => `{target: {kind: ${kind}, name: ${metadata.name}}, patch: "${zeroPatch}"}`,
  );
  return {
    text: "add this to the spec of its HelmRelease. Flux's Kustomization takes the same patches in spec.patches.",
    commands: [[`postRenderers: [{kustomize: {patches: [${patches.join(', ')}]}}]`]],
  };
}

function argoStep(workloads: readonly Workload[]): Step {
  const ignored = workloads.map(
    ({ kind, metadata }) => `{group: apps, kind: ${kind}, name: ${metadata.name}, jsonPointers: [/spec/replicas]}`,
  );
  return {
    text: 'add this to the spec of its Argo CD Application.',
    commands: [
      [`ignoreDifferences: [${ignored.join(', ')}]`],
      ['syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}'],
    ],
  };
}
