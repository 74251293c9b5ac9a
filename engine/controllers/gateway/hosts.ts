/**
 * Names of hosts in Gateway API. A star stands for any number of labels here, and not for one as in an Ingress; an empty text stands for every
 * host.
 */

/** Whether a pattern stands for a host, or for all that another pattern stands for. */
export const covers = (pattern: string, host: string): boolean =>
  pattern === '' || pattern === host || (pattern.startsWith('*.') && host.endsWith(pattern.slice(1)))

/** What both stand for; undefined when they have nothing in common. */
export function common(one: string, other: string): string | undefined {
  if (covers(one, other)) return other
  return covers(other, one) ? one : undefined
}

/** The higher, the more precisely it names a host: a whole name before any star, and then the longer one. */
export const precisionOf = (pattern: string): number => pattern.length + (/^[^*]/.test(pattern) ? 1000 : 0)
