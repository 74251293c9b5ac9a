/** Asks git for the attributes that decide the bytes of a checkout, in the work tree or in the base, and converts blobs with them. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { baseName } from '../../engine/check/model/files/paths.ts'
import { type GitWithoutDrivers, gitAnswer, runGit, type ScratchCheckout } from './git.ts'
import type { Commit, Entry } from './objects.ts'

export const ATTRIBUTES_FILE = '.gitattributes'

const NAMES = ['text', 'crlf', 'eol', 'ident', 'working-tree-encoding', 'filter'] as const

/** The git attributes that are specified for one file. Besides a text, a value may be `set` or `unset`. */
type Attributes = Partial<Record<(typeof NAMES)[number], string>>

/** How git checks out files under the `.gitattributes` of one revision. */
export interface Conversion {
  readonly attributesOf: (path: string) => Attributes
  /** Applies line endings, `ident` and `working-tree-encoding`. Undefined if git fails. */
  readonly convert: (entry: Entry, blob: Uint8Array) => Uint8Array | undefined
}

function attributesByPath(
  root: string,
  paths: readonly string[],
  scratch?: ScratchCheckout,
): ReadonlyMap<string, Attributes> {
  const input = paths.map((path) => `${path}\0`).join('')
  const fields = String(runGit(root, ['check-attr', '-z', '--stdin', ...NAMES], input, scratch)).split('\0')
  const byPath = new Map<string, Attributes>()
  // Git prints three fields for each attribute of each file: the path, the name and the value.
  for (let index = 0; index + 2 < fields.length; index += 3) {
    const [path = '', name = '', value] = fields.slice(index, index + 3)
    if (value !== 'unspecified') byPath.set(path, { ...byPath.get(path), [name]: value })
  }
  return byPath
}

/** Whether git may write CRLF without any attribute: on Windows, or with `core.autocrlf=true` or `core.eol=crlf`. */
const defaultsToCrlf = (root: string): boolean =>
  process.platform === 'win32' ||
  /^core\.(autocrlf(?! (false|input)$)|eol crlf)/im.test(gitAnswer(root, ['config', '--get-regexp', '^core\\.']) ?? '')

function conversionOf(
  root: string,
  byPath: ReadonlyMap<string, Attributes>,
  checkOut: (entry: Entry) => Uint8Array | undefined,
): Conversion {
  const isCrlfDefault = defaultsToCrlf(root)
  const attributesOf = (path: string): Attributes => byPath.get(path) ?? {}
  return {
    attributesOf,
    convert(entry, blob) {
      const { eol, ident, 'working-tree-encoding': encoding } = attributesOf(entry.path)
      // Starting git for each file is slow, so most files are ruled out first.
      return isCrlfDefault || eol === 'crlf' || ident === 'set' || encoding ? checkOut(entry) : blob
    },
  }
}

export const workTreeConversion = (root: string, git: GitWithoutDrivers, paths: readonly string[]): Conversion =>
  conversionOf(root, attributesByPath(root, paths), ({ path, id }) =>
    git.run(['cat-file', '--filters', `--path=${path}`, id]),
  )

/**
 * Runs `work` with a temporary, empty work tree whose index has only `entries`. Every version of git then reads the
 * attributes from that index, whereas reading them from a commit needs git 2.40.
 */
function inScratchCheckout<Result>(
  root: string,
  entries: readonly Entry[],
  work: (scratch: ScratchCheckout) => Result,
): Result {
  const gitFolder = String(runGit(root, ['rev-parse', '--absolute-git-dir'])).trim()
  const folder = mkdtempSync(resolve(tmpdir(), 'kubefold-attributes-'))
  try {
    const scratch = { gitFolder, folder }
    const records = entries.map(({ id, path }) => `100644 ${id}\t${path}\0`).join('')
    runGit(root, ['update-index', '-z', '--index-info'], records, scratch)
    return work(scratch)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

export function baseConversion(root: string, git: GitWithoutDrivers, { entries, sizeOf }: Commit): Conversion {
  // A partial clone may lack the `.gitattributes` of folders that are not checked out. Such a blob has no size.
  const attributeFiles = entries.filter(
    (entry) => entry.type === 'file' && baseName(entry.path) === ATTRIBUTES_FILE && sizeOf(entry) !== undefined,
  )
  const paths = entries.map(({ path }) => path)
  const byPath = inScratchCheckout(root, attributeFiles, (scratch) => attributesByPath(root, paths, scratch))
  return conversionOf(root, byPath, (entry) =>
    inScratchCheckout(root, [...attributeFiles, entry], (scratch) => {
      const listing = git.run(['checkout-index', '--temp', '--', entry.path], '', scratch)
      return listing && readFileSync(join(scratch.folder, String(listing).split('\t')[0]!))
    }),
  )
}
