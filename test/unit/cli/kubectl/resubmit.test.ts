import { expect, test } from 'vitest';
import { labelsOfCopy, stemOf } from '#core/resources/workflow/copy-of-run.ts';

test('a resubmitted run keeps its base name, and gets a new suffix in place of the earlier one', () => {
  expect(['nightly', 'nightly-x7k2p', 'model-train', 'load-2026'].map(stemOf)).toEqual([
    'nightly',
    'nightly',
    'model-train',
    'load-2026',
  ]);
});

test('a copy keeps the labels of its team, and none by which Argo CD, Flux or Helm would delete it', () => {
  const managed = {
    'app.kubernetes.io/instance': 'shop',
    'app.kubernetes.io/managed-by': 'Helm',
    'argocd.argoproj.io/instance': 'shop',
    'kustomize.toolkit.fluxcd.io/name': 'shop',
  };
  const own = { 'arpeggio.dev/team': 'ml', 'app.kubernetes.io/name': 'nightly' };
  expect(labelsOfCopy({ ...managed, ...own })).toEqual(own);
});
