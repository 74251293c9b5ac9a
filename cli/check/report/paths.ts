/**
 * Converts the paths and places (file, line and column) of reported problems to those that a code host such as GitHub
 * can show.
 */
import { existsSync, realpathSync } from 'node:fs'
import { isAbsolute, relative, resolve, sep } from 'node:path'
import { startOf } from '../../../engine/check/load/files/positions.ts'
import { type Finding, type Place, placeText } from '../../../engine/check/model/findings/finding.ts'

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

/** A code host shows only the new revision, where the lines of the base mean nothing. */
export const hostedPlace = (place: Place): Place =>
  place.pathInChange === undefined ? place : startOf(place.pathInChange)

/** The finding at a place that a code host can show. */
export function hosted<One extends Finding>(finding: One): One {
  const { place, because = [] } = finding
  if (place.pathInChange === undefined) return finding
  return { ...finding, place: hostedPlace(place), because: [...because, `In the base: ${placeText(place)}`] }
}
