/**
 * The rules for importing a user's files into the workstation, which the page, `kubefold shell --files` and the library
 * share. limits.ts has the sizes and the names that are left out. A symbolic link to a file outside the folder is left
 * out too, and its target is not read. A zip archive becomes a folder in the home directory.
 * An import is one fact, `files/imported`.
 */
import { decodeText } from '#engine/check/load/files/text.ts'
import { type ImportedFile, MAX_PATH_LENGTH } from '#engine/cluster/terminal/imported-file-type.ts'
import { textOfUtf8 } from '#engine/std/base64.ts'
import { IMPORT_LIMITS, ignoredPartOf } from './limits.ts'

/** A file on a disk, in a zip archive or in a drop. */
export interface SourceFile {
  /** With forward slashes. It may be unsafe. */
  readonly path: string
  /** The path is a substitute for one that could not be decoded. */
  readonly isRenamed?: boolean
  readonly size: number
  readonly isExecutable?: boolean
  /** For a symbolic link, `read` gives the target. */
  readonly isLink?: boolean
  /** Throws if the file cannot be read. It is called only within the limits. */
  readonly read: () => Uint8Array
}

/** Why a file did not arrive as it was. `binary` and `large` files keep their name and size. */
export type Remark = 'ignored' | 'outside' | 'unreadable' | 'binary' | 'large' | 'converted' | 'renamed'

export interface FileImport {
  readonly files: readonly ImportedFile[]
  readonly remarks: ReadonlyMap<Remark, ReadonlySet<string>>
}

/** Why nothing is imported. */
export type Refusal = 'too-many' | 'large-zip' | 'damaged-zip'

/** The bytes of these are never text, so a large one need not be read. */
const BINARY_NAME = /\.(png|jpe?g|gif|webp|ico|pdf|mp[34]|mov|woff2?|[ot]tf|eot|[jw]ar|class|zip|gz|exe|dll|so)$/i

/** Helm reads the archives of a chart's dependencies. */
const CHART_ARCHIVE = /\.tgz$/

/** What kubectl, Helm, Docker and the shell read. These get their share of the limit first. */
const DEPLOYMENT_NAME = /\.(ya?ml|tpl|sh|env|conf|properties|tgz)$|(^|\/)(\.[^/]*|[^/]*(docker|container)file[^/]*)$/i

/**
 * The order in which files get their share of the size limit: links and the files of a deployment, then other files, and then binary ones.
 */
const rankOf = ({ path, isLink }: SourceFile): number =>
  isLink || DEPLOYMENT_NAME.test(path) ? 0 : BINARY_NAME.test(path) ? 2 : 1

/** Undefined if the path could leave the folder. */
function segmentsOf(path: string): readonly string[] | undefined {
  const segments = path.split('/').filter((segment) => segment !== '' && segment !== '.')
  return /^(\/|[a-z]:\/)/i.test(path) || segments.includes('..') ? undefined : segments
}

/**
 * Whether the target of a symbolic link lies inside the imported folder. It may begin with as many `..` as the link has folders above it. A
 * `..` after a name is refused, because that name may itself be a link.
 */
function staysInside(linkPath: string, target: string): boolean {
  const [, parents = '', rest = ''] = /^((?:\.\.?(?:\/+|$))*)(.*)$/s.exec(target)!
  const levelsUp = parents.split('/').filter((segment) => segment === '..').length
  return target !== '' && segmentsOf(rest) !== undefined && levelsUp < linkPath.split('/').length
}

interface Contents {
  readonly text: string
  readonly isBinary: boolean
  readonly isConverted: boolean
}

/** The workstation runs Linux, so text becomes UTF-8 with line feeds. Other bytes stay as they are. */
function contentsOf(path: string, bytes: Uint8Array): Contents {
  const exact = textOfUtf8(bytes)
  const decoded = BINARY_NAME.test(path) ? undefined : decodeText(bytes)
  // `textOfUtf8` keeps an invalid byte as a character from U+DC80 on, so these are the byte order marks FF FE and FE FF.
  const isUtf16 = exact.includes('\0') || /^(\udcff\udcfe|\udcfe\udcff)/.test(exact)
  // Some binary formats begin like UTF-16, but text has no other control characters than white space.
  if (decoded === undefined || (isUtf16 && /[^\P{Cc}\t\n\r]/u.test(decoded)))
    return { text: exact, isBinary: true, isConverted: false }
  const unmarked = isUtf16 ? decoded : exact.replace(/^\uFEFF/, '')
  // A lone carriage return ends a line only in a file without line feeds.
  const text = unmarked.replaceAll(unmarked.includes('\n') ? '\r\n' : '\r', '\n')
  return { text, isBinary: false, isConverted: text !== exact }
}

/** A browser does not tell a file's mode, and Windows has none. */
const isScript = (path: string, text: string): boolean => text.startsWith('#!') || path.endsWith('.sh')

/** The remaining bytes to read, and the remaining characters of the session's JSON, in which a raw byte takes six. */
interface Budget {
  bytes: number
  characters: number
}

/** Subtracts the text's length in JSON from the budget. Returns false, and subtracts nothing, if it does not fit. */
function spendOn(text: string, budget: Budget): boolean {
  const { length } = JSON.stringify(text)
  if (length > budget.characters) return false
  budget.characters -= length
  return true
}

type Outcome = readonly [file: ImportedFile | undefined, remark?: Remark | undefined]

function importFile(source: SourceFile, budget: Budget): Outcome {
  const { path, size } = source
  const nameOnly = { path, size, ...(source.isExecutable && { isExecutable: true as const }) }
  const isLargeIfBinary = size > IMPORT_LIMITS.binaryBytes && !CHART_ARCHIVE.test(path)
  if (isLargeIfBinary && BINARY_NAME.test(path)) return [nameOnly, 'binary']
  if (size > Math.min(IMPORT_LIMITS.fileBytes, budget.bytes)) return [nameOnly, 'large']
  budget.bytes -= size
  let bytes: Uint8Array
  try {
    bytes = source.read()
  } catch {
    return [undefined, 'unreadable']
  }
  if (source.isLink) {
    const link = textOfUtf8(bytes).normalize()
    if (!staysInside(path, link)) return [undefined, 'outside']
    return link.length <= MAX_PATH_LENGTH && spendOn(link, budget) ? [{ path, link }] : [undefined, 'unreadable']
  }
  const { text, isBinary, isConverted } = contentsOf(path, bytes)
  if (isBinary && isLargeIfBinary) return [nameOnly, 'binary']
  if (!spendOn(text, budget)) return [nameOnly, 'large']
  const isExecutable = source.isExecutable || isScript(path, text)
  return [{ path, text, ...(isExecutable && { isExecutable: true }) }, isConverted ? 'converted' : undefined]
}

/** How much longer a text is expected to be in JSON, where line breaks and quotes take two characters. */
const JSON_GROWTH = 1.25

/** The folder that holds all the paths, if there is one. */
export function commonFolder(paths: readonly string[]): string | undefined {
  const folder = paths[0]?.split('/')[0]
  return paths.every((path) => path.startsWith(`${folder}/`)) ? folder : undefined
}

const MAX_SUFFIX_LENGTH = `-${IMPORT_LIMITS.count}`.length

/**
 * Gives each file a path of its own. One whose path is taken, by another file or by a folder, gets a number, as in `web-2.yaml`. Paths are
 * first normalized to NFC, because macOS writes `é` as a letter and an accent, while a keyboard and a kustomization have one character.
 */
function withDistinctPaths(sources: readonly SourceFile[]): readonly SourceFile[] {
  const paths = sources.map(({ path }) => path.normalize())
  const folders = new Set(paths.flatMap((path) => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index))))
  // The last entry of an archive is the latest version, so it keeps the name.
  const owners = new Map(paths.map((path, index) => [path, index]))
  const lastNumbers = new Map<string, number>()
  return sources.map((source, index) => {
    const wanted = paths[index]!
    let path = wanted
    while (folders.has(path) || (owners.get(path) ?? index) !== index) {
      const number = (lastNumbers.get(wanted) ?? 1) + 1
      lastNumbers.set(wanted, number)
      path = wanted.replace(/(?<=[^/])(\.[^./]+)?$/, `-${number}$1`)
    }
    return { ...source, path, ...(path !== wanted && { isRenamed: true }) }
  })
}

/**
 * Returns the files to import, with remarks on those that were changed or left out, or else the reason why nothing is imported. It stops
 * listing at the limit of the count, and reads only the files that fit the limits of size.
 */
export function importFiles(sources: Iterable<SourceFile>): FileImport | Refusal {
  const remarks = new Map<Remark, Set<string>>()
  const remark = (kind: Remark, path: string): void =>
    void remarks.set(kind, (remarks.get(kind) ?? new Set()).add(path))
  const listed: SourceFile[] = []
  for (const source of sources) {
    const segments = segmentsOf(source.path)
    const ignored = segments && ignoredPartOf(segments)
    if (!segments) remark('outside', source.path)
    else if (ignored) remark('ignored', ignored)
    else if (segments.length === 0 || source.path.normalize().length > MAX_PATH_LENGTH - MAX_SUFFIX_LENGTH)
      remark('unreadable', source.path)
    else listed.push({ ...source, path: segments.join('/') })
    if (listed.length > IMPORT_LIMITS.count) return 'too-many'
  }
  const wanted = withDistinctPaths(listed)
  for (const { path, isRenamed } of wanted) if (isRenamed) remark('renamed', path)
  const budget = { bytes: IMPORT_LIMITS.totalBytes, characters: IMPORT_LIMITS.totalBytes * JSON_GROWTH }
  if (!wanted.every(({ path }) => spendOn(path, budget))) return 'too-many'
  const byPath = (a: { readonly path: string }, b: { readonly path: string }): number => (a.path < b.path ? -1 : 1)
  const byNeed = wanted.toSorted((a, b) => rankOf(a) - rankOf(b) || a.size - b.size || byPath(a, b))
  const files = byNeed.flatMap((source) => {
    const [file, kind] = importFile(source, budget)
    if (kind) remark(kind, source.path)
    return file ?? []
  })
  return { files: files.sort(byPath), remarks }
}
