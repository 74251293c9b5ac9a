/** Finds and formats the offenders in Pod Security violations: `containers "a", "b"`, `pod and container "c"`. */
import type { Container, Pod } from '../../../api/types.generated.ts'

export type PodLike = Pick<Pod, 'metadata' | 'spec'>
type SecurityContext = NonNullable<Container['securityContext']>

export interface Violation {
  readonly reason: string
  readonly detail: string
}

/** All of a Pod's containers, in reporting order. */
export const containersOf = ({ spec }: PodLike): readonly Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
  ...((spec?.ephemeralContainers ?? []) as readonly Container[]),
]

export const quoted = (texts: readonly string[]): string => texts.map((text) => `"${text}"`).join(', ')

export const sorted = (texts: readonly string[]): readonly string[] => [...new Set(texts)].sort()

export const plural = (word: string, list: readonly unknown[]): string => (list.length === 1 ? word : `${word}s`)

/** `containers "a", "b"`. */
export const named = (word: string, names: readonly string[]): string => `${plural(word, names)} ${quoted(names)}`

/** Whether the Pod's security context matches, and the containers whose context does. */
export interface Offenders {
  readonly pod: boolean
  readonly containers: readonly string[]
}

export const containersWhere = (pod: PodLike, predicate: (context: SecurityContext) => boolean): readonly string[] =>
  containersOf(pod)
    .filter(({ securityContext = {} }) => predicate(securityContext))
    .map(({ name }) => name)

export const findOffenders = (pod: PodLike, predicate: (context: SecurityContext) => boolean): Offenders => ({
  pod: predicate((pod.spec?.securityContext ?? {}) as SecurityContext),
  containers: containersWhere(pod, predicate),
})

/** `pod and container "c"`, or an empty string if there are no offenders. */
export const formatOffenders = ({ pod, containers }: Offenders): string =>
  [...(pod ? ['pod'] : []), ...(containers.length > 0 ? [named('container', containers)] : [])].join(' and ')
