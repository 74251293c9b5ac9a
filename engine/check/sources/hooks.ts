/** Helm and Argo CD hooks. The checker simulates a first installation, so it applies only the hooks that run then. */
import { type TreeMap, treeAt, withTreeAt } from '../../std/tree.ts'

const INSTALL_EVENT = /^(pre-install|post-install|crd-install|presync|sync|postsync)$/

export function hookEvents(object: TreeMap): readonly string[] {
  const annotations = treeAt(object, 'metadata', 'annotations')
  const events = treeAt(annotations, 'argocd.argoproj.io/hook') ?? treeAt(annotations, 'helm.sh/hook')
  return typeof events === 'string' ? events.split(',').map((event) => event.trim().toLowerCase()) : []
}

export const runsOnInstall = (events: readonly string[]): boolean => events.some((event) => INSTALL_EVENT.test(event))

/** Hooks are created, not applied, so they may use `generateName`. The index keeps the names apart. */
export function withHookName(object: TreeMap, index: number): TreeMap {
  const prefix = treeAt(object, 'metadata', 'generateName')
  if (typeof prefix !== 'string' || treeAt(object, 'metadata', 'name')) return object
  return withTreeAt(object, ['metadata', 'name'], `${prefix.slice(0, 54)}hook${index}`) as TreeMap
}
