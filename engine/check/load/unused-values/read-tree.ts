/**
 * Stores the paths of the values that a Helm chart reads as a tree, in which `kubefold check` looks up the user's keys to find unused ones.
 * The key `ANY_KEY` matches every key or index.
 */
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { ANY_KEY, type ValueUse } from '../template-analysis/use.ts'

export interface ReadNode {
  readonly children: Map<string, ReadNode>
  /** Everything below it is read. */
  isFullyRead: boolean
}

const newNode = (): ReadNode => ({ children: new Map(), isFullyRead: false })

function nodeAt(root: ReadNode, path: ValuePath): ReadNode {
  return path.reduce((node, key) => {
    if (!node.children.has(key)) node.children.set(key, newNode())
    return node.children.get(key)!
  }, root)
}

const pathKey = (path: readonly unknown[]): string => path.join('\n')

/** The keys under which subcharts have their values, and the empty path of the chart itself. */
export interface TopLevelKeys {
  readonly has: (path: readonly unknown[]) => boolean
}

export function topLevelKeysOf(prefixes: readonly ValuePath[]): TopLevelKeys {
  const ids = new Set(prefixes.map(pathKey))
  return { has: (path) => ids.has(pathKey(path)) }
}

/** Helm copies `global` into the values of every subchart. */
function withSharedGlobal(path: ValuePath, topLevelKeys: TopLevelKeys): ValuePath {
  const index = path.indexOf('global')
  return index > 0 && topLevelKeys.has(path.slice(0, index)) ? path.slice(index) : path
}

/** @param unknown Paths below which anything may be read. */
export function readTreeOf(
  uses: readonly ValueUse[],
  unknown: readonly ValuePath[],
  topLevelKeys: TopLevelKeys,
): ReadNode {
  const root = newNode()
  const markFullyRead = (path: ValuePath): void => {
    nodeAt(root, withSharedGlobal(path, topLevelKeys)).isFullyRead = true
    // All the values of a chart or subchart include its copy of `global`.
    if (topLevelKeys.has(path)) nodeAt(root, ['global']).isFullyRead = true
  }
  for (const { path, usage, functions } of uses) {
    // `whole` and `printed` read everything below the path. A loop or `len` reads each key, and any other use only the value itself.
    const seesEachKey = usage.type === 'ranged' || functions.at(-1) === 'len'
    if (usage.type === 'whole' || usage.type === 'printed') markFullyRead(path)
    else nodeAt(root, withSharedGlobal(seesEachKey ? [...path, ANY_KEY] : path, topLevelKeys))
  }
  for (const path of unknown) markFullyRead(path)
  return root
}

/** The nodes that a key leads to. A number is the index of a list item. */
export const childNodes = (nodes: readonly ReadNode[], key: string | number): readonly ReadNode[] =>
  nodes.flatMap(({ children }) => [...new Set([String(key), ANY_KEY])].flatMap((name) => children.get(name) ?? []))

/**
 * Whether every key below these nodes counts as read. That includes a map that is only tested, because any key makes it
 * non-empty.
 */
export const readsAllBelow = (nodes: readonly ReadNode[]): boolean =>
  nodes.some(({ isFullyRead }) => isFullyRead) || nodes.every(({ children }) => children.size === 0)

/** Whether the value at a path may be read. Helm copies `global` between charts, so it always may. */
export function mayRead(root: ReadNode, path: readonly string[]): boolean {
  let nodes: readonly ReadNode[] = [root]
  for (const key of path) {
    if (key === 'global' || readsAllBelow(nodes)) return true
    nodes = childNodes(nodes, key)
    if (nodes.length === 0) return false
  }
  return true
}

/** Every path in the tree, shortest first. */
export function pathsOf(root: ReadNode): readonly ValuePath[] {
  const queue: (readonly [ValuePath, ReadNode])[] = [[[], root]]
  for (const [path, { children }] of queue) for (const [key, child] of children) queue.push([[...path, key], child])
  return queue.map(([path]) => path)
}
