/** The phrases by which the message of a refused Pod tells which admission plugin has refused it. Kubernetes gives this only as text. */

export const REFUSAL_PHRASES = {
  quota: { exceeded: /exceeded quota/, unspecified: /failed quota/ },
  'limit-range': {
    /** The groups are the bound and the resource. */
    bound: /(minimum|maximum) (\S+) usage per/,
    /** The group is the resource. */
    ratio: /(?<![\w./-])([\w./-]+) max limit to request ratio per/,
  },
  'pod-security': { violated: /violates PodSecurity/ },
  'service-account': { missing: /serviceaccount "[^"]*" not found/ },
} as const

/** The admission check that has refused a Pod. */
export type AdmissionCheck = keyof typeof REFUSAL_PHRASES

/** Matches any message with which that check refuses a Pod. */
export const refusalPatternOf = (check: AdmissionCheck): RegExp =>
  new RegExp(
    Object.values<RegExp>(REFUSAL_PHRASES[check])
      .map(({ source }) => source)
      .join('|'),
  )

const CHECKS = Object.keys(REFUSAL_PHRASES) as readonly AdmissionCheck[]

/** Reads the API server's error message. */
export const refusalIn = (message: string): AdmissionCheck | undefined =>
  CHECKS.find((check) => refusalPatternOf(check).test(message))
