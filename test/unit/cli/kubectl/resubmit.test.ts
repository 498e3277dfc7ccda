import { expect, test } from 'vitest';
import { copyOfRun, labelsOfCopy, stemOf } from '#core/resources/workflow/copy-of-run.ts';

test("`kubectl arpeggio resubmit` bases the new run's name on the old name without its generated suffix", () => {
  expect(['nightly', 'nightly-x7k2p', 'model-train', 'load-2026'].map(stemOf)).toEqual([
    'nightly',
    'nightly',
    'model-train',
    'load-2026',
  ]);
});

test("`kubectl arpeggio resubmit` copies a Workflow's own labels, but not labels that would make Argo CD, Flux or Helm delete the copy", () => {
  const managed = {
    'app.kubernetes.io/instance': 'shop',
    'app.kubernetes.io/managed-by': 'Helm',
    'argocd.argoproj.io/instance': 'shop',
    'kustomize.toolkit.fluxcd.io/name': 'shop',
  };
  const own = { 'arpeggio.dev/team': 'ml', 'app.kubernetes.io/name': 'nightly' };
  expect(labelsOfCopy({ ...managed, ...own })).toEqual(own);
});

test('a resubmitted run keeps `noCache`, but not the fields that stopped or retried the old run', () => {
  const spec = { task: 'train', noCache: true, cancel: true, retryFailed: 2 };
  const metadata = { name: 'nightly', namespace: 'ml' };
  const copy = copyOfRun({ metadata, spec } as Parameters<typeof copyOfRun>[0]);
  expect(copy.spec).toEqual({ task: 'train', noCache: true });
});
