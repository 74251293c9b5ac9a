/** Finds the `kubefold.yaml` that applies to paths on the disk. */
import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { UsageError } from '../command.ts'

export const CONFIG_FILES = ['kubefold.yaml', 'kubefold.yml'] as const

/** The Config in `path` or in the nearest folder above it. `path` is absolute, and may be a file. */
function nearestConfig(path: string): string | undefined {
  const found = CONFIG_FILES.map((name) => join(path, name)).find((file) => existsSync(file))
  return found ?? (dirname(path) === path ? undefined : nearestConfig(dirname(path)))
}

/** The Config that applies to the checked paths, relative to the working directory. */
export function findConfig(paths: readonly string[]): string | undefined {
  const found = (paths.length > 0 ? paths : ['.']).flatMap((path) => nearestConfig(resolve(path)) ?? [])
  const files = [...new Set(found)].map((file) => relative('.', file))
  if (files.length <= 1) return files[0]
  throw new UsageError(
    `the paths have different Configs (${files.join(', ')}). Check them separately, or choose one with --config.`,
  )
}
