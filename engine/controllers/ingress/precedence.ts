/** What Ingresses and routes of Gateway API have in common: how paths are compared, and who wins between equals. */
import type { KubeObject } from '../../api/object.ts'

const textOf = ({ metadata }: KubeObject): string =>
  `${metadata.creationTimestamp} ${metadata.namespace}/${metadata.name}`

/** The oldest first, and then by name. */
export function byAge(one: KubeObject, other: KubeObject): number {
  const [a, b] = [textOf(one), textOf(other)]
  return a < b ? -1 : a > b ? 1 : 0
}

/** Elements between slashes; a slash at the end says nothing. */
const elementsOf = (path: string): readonly string[] => path.replace(/\/$/, '').split('/')

/** Whether a path is the other or lies below it, element by element. */
export function isBelow(path: string, prefix: string): boolean {
  const found = elementsOf(path)
  return elementsOf(prefix).every((element, at) => element === found[at])
}
