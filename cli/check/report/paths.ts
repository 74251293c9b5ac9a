/** File paths as code hosts expect them. */
import { existsSync, realpathSync } from 'node:fs'
import { isAbsolute, relative, resolve, sep } from 'node:path'

const leavesFolder = (relativePath: string): boolean => relativePath.split(sep)[0] === '..' || isAbsolute(relativePath)

/** GitHub resolves annotations and SARIF locations from the root of the workspace, whatever the working directory of the step is. */
function baseFolder(): string {
  const workspace = process.env.GITHUB_WORKSPACE
  if (!workspace || !existsSync(workspace)) return '.'
  const root = realpathSync(workspace)
  return leavesFolder(relative(root, '.')) ? '.' : root
}

/** Relative to the GitHub workspace or else the working directory, with forward slashes. An absolute path outside it stays absolute. */
export function portablePath(file: string): string {
  const fromBase = relative(baseFolder(), resolve(file))
  return (leavesFolder(fromBase) && isAbsolute(file) ? file : fromBase || '.').split(sep).join('/')
}
