/** Finds the `kubefold.yaml` that applies to the checked paths. */

export const CONFIG_FILES = ['kubefold.yaml', 'kubefold.yml'] as const

/** The paths of a host, in its own notation. */
export interface HostPaths {
  /** Joins the parts, and makes the result absolute. */
  readonly resolve: (...parts: string[]) => string
  /** Makes an absolute path relative to the working directory. */
  readonly relative: (path: string) => string
  readonly exists: (path: string) => boolean
  readonly reject: (message: string) => never
}

/** The Config in `path` or in the nearest folder above it. `path` is absolute, and may be a file. */
function nearestConfig(host: HostPaths, path: string): string | undefined {
  const found = CONFIG_FILES.map((name) => host.resolve(path, name)).find((file) => host.exists(file))
  const parent = host.resolve(path, '..')
  return found ?? (parent === path ? undefined : nearestConfig(host, parent))
}

/** The result is relative to the working directory. */
export function findConfigIn(host: HostPaths, paths: readonly string[]): string | undefined {
  const found = (paths.length > 0 ? paths : ['.']).flatMap((path) => nearestConfig(host, host.resolve(path)) ?? [])
  const files = [...new Set(found)].map((file) => host.relative(file))
  if (files.length <= 1) return files[0]
  return host.reject(
    `the paths have different Configs (${files.join(', ')}). Check them separately, or choose one with --config.`,
  )
}
