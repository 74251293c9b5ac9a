/**
 * Infers the namespace that an application is installed into from its objects.
 *
 * Self-contained files need not define that Namespace, or the one that `--namespace`, a deploy command or a Helm
 * release names. Any other undefined Namespace is an error, and so is a destination that Argo CD does not create.
 */

import { groupBy } from '../../../std/group-by.ts'
import { kindInTitle, namespaceInTitle } from '../../model/objects/identity.ts'

/**
 * The namespace of more than half of the objects, apart from those in kube-system unless all are. An application that defines a
 * Namespace has none, because it is expected to define every namespace that it uses.
 */
export function mainNamespaceOf(titles: readonly string[]): string | undefined {
  if (titles.some((title) => kindInTitle(title) === 'Namespace')) return undefined
  const all = titles.flatMap((title) => namespaceInTitle(title) ?? [])
  const names = all.filter((name) => name !== 'kube-system')
  if (names.length === 0) return all[0]
  return [...groupBy(names, (name) => name)].find(([, same]) => same.length > names.length / 2)?.[0]
}
