/**
 * Gateway API hostname matching. A wildcard matches one or more labels, unlike in an Ingress. An empty hostname matches
 * every host.
 */

/** Whether the pattern matches a host, or everything that another pattern matches. */
export const matchesHostname = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))

/** The intersection of two hostnames, or undefined if they are disjoint. */
export function intersectHostnames(one: string, other: string): string | undefined {
  if (matchesHostname(one, other)) return other
  return matchesHostname(other, one) ? one : undefined
}

/** Exact hostnames rank above wildcards, and longer above shorter. */
export const hostnameSpecificity = (pattern: string): number => pattern.length + (/^[^*]/.test(pattern) ? 1000 : 0)
