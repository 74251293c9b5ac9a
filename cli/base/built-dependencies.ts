/**
 * Adds the subcharts that `helm dependency build` put in the work tree to the files of the base, if their versions
 * satisfy the base's Chart.yaml.
 *
 * If the base needs another version, `--fetch` downloads it.
 */

import {
  chartField,
  declaredDependencies,
  dependencySources,
} from '../../engine/check/load/charts/chart-dependencies.ts'
import { toPlatformPath } from '../../engine/check/load/files/read-gate.ts'
import { isChart } from '../../engine/check/load/files/source-folders.ts'
import { fileText } from '../../engine/check/load/files/text.ts'
import { type FileTree, isFolder } from '../../engine/check/model/files/file-tree.ts'
import { baseName, join, parentOf } from '../../engine/check/model/files/paths.ts'
import { parseConstraint, parseSemver, satisfies } from '../../engine/helm/chart/semver.ts'
import { isWithin } from '../../engine/std/paths.ts'
import type { CommitTree } from './commit-tree.ts'

/** `NAME-VERSION` of an archive or an unpacked chart. */
function releaseOf(files: FileTree, path: string): string {
  if (!isFolder(files, path)) return baseName(path).replace(/\.tgz$/, '')
  const text = fileText(files, join(path, 'Chart.yaml'))
  return `${chartField(text, 'name')}-${chartField(text, 'version')}`
}

const versionIn = (release: string, name: string): ReturnType<typeof parseSemver> =>
  release.startsWith(`${name}-`) ? parseSemver(release.slice(name.length + 1)) : undefined

/** The names in the `charts` folder of a chart of the base. */
function subchartNames(base: CommitTree, disk: FileTree, folder: string): readonly string[] {
  const namesIn = (files: FileTree): readonly string[] => (isFolder(files, folder) ? files.list(folder) : [])
  const committed = namesIn(base).filter((name) => !base.isIgnored(join(folder, name)))
  const textIn = (name: string): string => fileText(base, join(parentOf(folder), name))
  const sources = dependencySources(textIn)
  const built = declaredDependencies(textIn).flatMap(({ name, version, repository }, index) => {
    const isVendored = committed.some((one) => versionIn(releaseOf(base, join(folder, one)), name))
    const range = parseConstraint(String(sources[index]?.version ?? version ?? '*'))
    // The archive of a `file://` dependency was made from the work tree.
    if (isVendored || !range || String(repository).startsWith('file://')) return []
    return namesIn(disk).filter((one) => {
      const path = join(folder, one)
      const found = disk.realPath(path) === base.realPath(path) ? versionIn(releaseOf(disk, path), name) : undefined
      return found !== undefined && satisfies(range, found) && (one.endsWith('.tgz') || base.isIgnored(path))
    })
  })
  return [...new Set([...committed, ...built])]
}

export function withBuiltDependencies(base: CommitTree, disk: FileTree, root: string): FileTree {
  const cache = new Map<string, readonly string[] | undefined>()
  /** Undefined unless the path is the `charts` folder of a chart. */
  const namesAt = (path: string): readonly string[] | undefined => {
    if (baseName(path) !== 'charts' || !isWithin(base.realPath(path), root)) return undefined
    const folder = toPlatformPath(base.realPath(path))
    const isOfChart = (): boolean => isChart(base, parentOf(folder)) && !base.isIgnored(parentOf(folder))
    if (!cache.has(folder)) cache.set(folder, isOfChart() ? subchartNames(base, disk, folder) : undefined)
    return cache.get(folder)
  }
  const isBuilt = (path: string): boolean =>
    path.endsWith('.tgz') && !base.stat(path) && namesAt(parentOf(path))?.includes(baseName(path)) === true
  const onDisk = (path: string): string => toPlatformPath(base.realPath(path))
  return {
    ...base,
    stat: (path) =>
      namesAt(path)?.length ? { isFolder: true, size: 0 } : isBuilt(path) ? disk.stat(onDisk(path)) : base.stat(path),
    list: (path) => {
      const names = namesAt(path) ?? base.list(path)
      return !names.includes('charts') && namesAt(join(path, 'charts'))?.length ? [...names, 'charts'] : names
    },
    read: (path) => (isBuilt(path) ? disk.read(onDisk(path)) : base.read(path)),
  }
}
