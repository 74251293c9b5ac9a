/**
 * The static token file. Each line is `token,user,uid,"group1,group2"`.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/authentication/token/tokenfile/tokenfile.go
 */
import type { User } from '../../engine/apiserver/request.ts'
import { UsageError } from '../arguments/command.ts'
import { readTextFile } from '../disk/text-file.ts'

/** One CSV field: a quoted one (group 1) or a plain one (group 2), and the comma or the end of the line (group 3). */
const CELL = /\s*(?:"((?:[^"]|"")*)"|([^,"]*))\s*(,|$)/gy

/** The fields of a CSV line, or undefined if a quotation mark is misplaced. */
export function cellsOf(line: string): readonly string[] | undefined {
  const cells: string[] = []
  CELL.lastIndex = 0
  for (;;) {
    const found = CELL.exec(line)
    if (!found) return undefined
    cells.push(found[1]?.replaceAll('""', '"') ?? found[2]!.trim())
    if (found[3] === '') return cells
  }
}

const MIN_CELLS = 3

function userFrom([, name = '', uid = '', groups = '']: readonly string[]): User {
  const named = groups
    .split(',')
    .map((group) => group.trim())
    .filter((group) => group !== '')
  return { name, ...(uid && { uid }), groups: [...named, 'system:authenticated'] }
}

export function readTokens(text: string, path: string): ReadonlyMap<string, User> {
  const tokens = new Map<string, User>()
  text.split(/\r?\n/).forEach((line, index) => {
    if (line.trim() === '' || line.startsWith('#')) return
    const cells = cellsOf(line)
    if (!cells) throw new UsageError(`${path}:${index + 1}: invalid CSV: misplaced quotation mark`)
    if (cells.length < MIN_CELLS || !cells[0] || !cells[1])
      throw new UsageError(`${path}:${index + 1}: expected token,user,uid or token,user,uid,"group1,group2"`)
    tokens.set(cells[0], userFrom(cells))
  })
  return tokens
}

export const readTokenFile = (path: string): ReadonlyMap<string, User> =>
  readTokens(readTextFile(path, 'the token file'), path)
