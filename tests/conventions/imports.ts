/** What the tests of layers share. */
import { relative, sep } from 'node:path'
import { importedPath } from '../../scripts/build/imported-path.js'
import { fromRoot } from '../../scripts/build/targets.js'

/** Both paths begin at the project's root. */
export const pathOfImport = (specifier: string, importer: string): string =>
  relative(fromRoot(), importedPath(specifier, fromRoot(importer)))
    .split(sep)
    .join('/')

/** The cycles that consist of these nodes only. */
export function cyclesOf(nodes: readonly string[], targetsOf: (node: string) => Iterable<string>): readonly string[] {
  const unvisited = new Set(nodes)
  const cycles: string[] = []
  const visit = (path: string, stack: readonly string[]): void => {
    if (stack.includes(path)) cycles.push([...stack.slice(stack.indexOf(path)), path].join(' → '))
    if (!unvisited.delete(path)) return
    for (const target of targetsOf(path)) visit(target, [...stack, path])
  }
  for (const node of nodes) visit(node, [])
  return cycles
}
