// Reads the error with which the API server refuses a pod because of a ResourceQuota.
import { parseQuantity } from '#core/base/quantity.ts';
import type { CauseReport } from '#core/reports/why/why.ts';

export function isQuotaFull(refusal: string | undefined): boolean {
  return refusal?.includes('exceeded quota') === true;
}

/** Whether the pod would not fit even if no other pod used the quota. */
export function exceedsWholeQuota(refusal: string): boolean {
  const limits = amountsAfter('limited', refusal);
  return [...amountsAfter('requested', refusal)].some(([name, amount]) => amount > (limits.get(name) ?? Infinity));
}

/** Parses a list such as `requested: requests.cpu=100m,requests.memory=1Gi`. */
function amountsAfter(word: string, refusal: string): ReadonlyMap<string, number> {
  const list = new RegExp(`${word}: (\\S+)`).exec(refusal)?.[1] ?? '';
  const amounts = [...list.matchAll(/([^,=]+)=([\d.]+\w*)/g)];
  return new Map(amounts.map(([, name = '', amount = '']) => [name, parseQuantity(amount)]));
}

/** Advice for a quota that requires requests or limits. Its error names the containers that lack them. */
export function adviceForMissingResources(refusal: string, isFollowing = false): string {
  if (isFollowing) return 'Set the requests and limits that the quota requires in the pod that the pool follows';
  const names = [...refusal.matchAll(/ for: ([-a-z0-9,]+)/g)].flatMap(([, list = '']) => list.split(','));
  const others = [...new Set(names)].filter((name) => name !== 'worker' && name !== 'beat');
  const fields = [
    ...(names.includes('beat') ? ['spec.celery.beat.resources'] : []),
    ...(names.includes('worker') || names.length === 0 ? ['spec.resources'] : []),
    ...(others.length > 0 ? [`the resources of ${others.join(', ')} in spec.initContainers or spec.sidecars`] : []),
  ];
  return `Set the requests and limits that the quota requires in ${fields.join(', and in ')}`;
}

/** Returns the field `causes` for a text that quotes an error of the API server, if that names a ResourceQuota. */
export function quotaCauseIn(refusal: string): Pick<CauseReport, 'causes'> {
  const name = /(?:exceeded|failed) quota: ([-a-z0-9.]+)/.exec(refusal)?.[1];
  return name === undefined ? {} : { causes: [{ reason: 'QuotaRefusesPods', name }] };
}
