/** Finds the `kubefold.yaml` that applies to paths on the disk. */
import { existsSync } from 'node:fs'
import { relative, resolve } from 'node:path'
import { findConfigIn, type HostPaths } from '../../engine/check/config/find.ts'
import { UsageError } from '../arguments/command.ts'

export { CONFIG_FILES } from '../../engine/check/config/find.ts'

const DISK_PATHS: HostPaths = {
  resolve,
  relative: (path) => relative('.', path),
  exists: existsSync,
  reject(message) {
    throw new UsageError(message)
  },
}

/** The Config that applies to the checked paths, relative to the working directory. */
export const findConfig = (paths: readonly string[]): string | undefined => findConfigIn(DISK_PATHS, paths)
