type Entries = Readonly<Record<string, string>> | undefined;

/**
 * Returns the GitOps tool (Argo CD or Flux) that would recreate this object if it were deleted, judging by its labels
 * and annotations. Returns undefined if there is none.
 */
export function gitopsOwnerOf({
  labels,
  annotations,
}: {
  readonly labels?: Entries;
  readonly annotations?: Entries;
}): string | undefined {
  const has = (name: string): boolean => (labels?.[name] ?? annotations?.[name]) !== undefined;
  // A deleted hook does not trigger a sync, so it is recreated only by a sync that has another cause.
  if (has('argocd.argoproj.io/hook') || has('helm.sh/hook')) return undefined;
  if (has('argocd.argoproj.io/tracking-id') || has('argocd.argoproj.io/instance')) return 'Argo CD';
  return has('kustomize.toolkit.fluxcd.io/name') || has('helm.toolkit.fluxcd.io/name') ? 'Flux' : undefined;
}
