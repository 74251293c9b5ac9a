/** The English plural of a kind, for text that people read. */

/** `Ingress` becomes `Ingresses`, and `NetworkPolicy` becomes `NetworkPolicies`. */
export const pluralOfKind = (kind: string): string =>
  `${kind
    .replace(/ss$/, 'sse')
    .replace(/(?<=[^aeiou])y$/, 'ie')
    .replace(/s$/, '')}s`
