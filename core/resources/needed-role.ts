// Adds a hint to an RBAC "forbidden" error: which of the roles view, edit and admin grants the missing permission. The
// kubectl plugin and the dashboard show it to users.
import { userRoles } from './user-roles.ts';

/** The permissions of Kubernetes' built-in roles that the plugin and the dashboard use. */
const builtInRoles: typeof userRoles = [
  ...['pods', 'pods/log', 'events', 'services'].map((resource) => ['view', resource, 'get list watch'] as const),
  ['edit', 'pods', 'create delete'],
  ['edit', 'pods/portforward', 'create get'],
  ['edit', 'secrets', 'get list'],
];

/** The formats of a "forbidden" message. The first is the API server's; the data API puts the verb last. */
const forbiddenPatterns = [
  /cannot (?<verb>\w+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]+)")?/,
  /^resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]+)")?.* cannot (?<verb>\w+) it$/,
];

/**
 * Returns the least privileged of view, edit and admin that has a permission in a namespace, or undefined if none is
 * known to have it.
 */
export function roleFor(verb: string, resource: string, group = 'arpeggio.dev'): string | undefined {
  const roles = group.endsWith('arpeggio.dev') ? userRoles : builtInRoles;
  const role = roles.find(([, each, verbs]) => each === resource && verbs.split(' ').includes(verb))?.[0];
  // Kubernetes has no role for signals, so users are bound to the chart's own.
  return role === 'signal' ? 'arpeggio-signal' : role;
}

/**
 * Appends the role that has the missing permission to an error message. Other rejections, such as those of a quota or
 * an admission policy, are returned unchanged, because no role helps against them. `isBrief` replaces the wording of RBAC.
 */
export function withNeededRole(refusal: string, isBrief = false): string {
  const {
    verb = '',
    resource = '',
    group = '',
    namespace,
  } = forbiddenPatterns.map((each) => each.exec(refusal)).find(Boolean)?.groups ?? {};
  const role = roleFor(verb, resource, group);
  if (role === undefined) return refusal;
  const where =
    namespace === undefined ? 'in the whole cluster, or specify a single namespace' : `in the namespace ${namespace}`;
  return `${isBrief ? `Your account may not ${verb} ${resource}` : refusal}; ask an administrator for the role ${role} ${where}`;
}
