/** The entries of a commit, and their contents. Blobs are read in batches, because starting git costs more than reading one. */
import { parentOf } from '../../engine/check/model/files/paths.ts'
import { lazy } from '../../engine/std/cache.ts'
import { UsageError } from '../arguments/command.ts'
import { commandLine, recordsOf, runGit, tryGit } from './git.ts'
import type { WorkTree } from './merge-base.ts'

export interface Entry {
  readonly type: 'file' | 'link' | 'submodule'
  /** Relative to the work tree. */
  readonly path: string
  readonly id: string
}

export interface Commit {
  readonly entries: readonly Entry[]
  /** Undefined for a blob that a partial clone lacks. */
  readonly sizeOf: (entry: Entry) => number | undefined
  readonly read: (entry: Entry) => Uint8Array
}

const TYPES: ReadonlyMap<string, Entry['type']> = new Map([
  ['120000', 'link'],
  ['160000', 'submodule'],
])

/** Unchanged files come from the work tree, so most runs need only a few blobs. */
const READS_BEFORE_BATCHES = 8

const BATCH_BYTES = 32 * 1024 * 1024

/** Files that sources are likely to read. Others are read ahead only if they are beside a file that was asked for. */
const LIKELY =
  /(\.(ya?ml|json|tpl|txt|lock|tgz|env|gitignore|helmignore|sourceignore)|Kustomization)$|(^|\/)(files|templates)\//

/** Comparing makes git download exactly the objects in which the commit differs from the work tree. */
const notDownloaded = ({ root, isHere }: WorkTree, commit: string, what: string): UsageError =>
  new UsageError(
    `--base: this partial clone lacks ${what} of commit ${commit.slice(0, 12)}. Download it with:${commandLine(root, isHere, ['diff', '--shortstat', commit])}`,
  )

const entriesIn = (listing: Buffer): readonly Entry[] =>
  recordsOf(listing).map((record) => {
    const tab = record.indexOf('\t')
    const type = TYPES.get(record.slice(0, record.indexOf(' '))) ?? 'file'
    return { type, id: record.slice(record.lastIndexOf(' ', tab) + 1, tab), path: record.slice(tab + 1) }
  })

const idLines = (entries: readonly Entry[]): string => entries.map(({ id }) => `${id}\n`).join('')

/** By id. */
type Sizes = ReadonlyMap<string, number>

function sizesIn(output: Buffer): Sizes {
  const sizes = new Map<string, number>()
  for (const line of recordsOf(output, '\n')) {
    const [id = '', size] = line.split(' ')
    if (size !== 'missing') sizes.set(id, Number(size))
  }
  return sizes
}

function readSizes(root: string, commit: string, entries: readonly Entry[]): Sizes {
  const command = ['cat-file', '--buffer', '--batch-check=%(objectname) %(objectsize)']
  const blobs = entries.filter(({ type }) => type !== 'submodule')
  const result = tryGit(root, command, idLines(blobs))
  if ('output' in result) return sizesIn(result.output)
  // In a partial clone, git fails if it is asked for the size of a blob that it lacks.
  const objects = recordsOf(runGit(root, ['rev-list', '--objects', '--no-walk', '--missing=print', commit]), '\n')
  const missing = new Set(objects.filter((line) => line.startsWith('?')).map((line) => line.slice(1)))
  return sizesIn(runGit(root, command, idLines(blobs.filter(({ id }) => !missing.has(id)))))
}

function readBlobs(root: string, entries: readonly Entry[], sizes: Sizes, blobs: Map<string, Uint8Array>): void {
  const output = runGit(root, ['cat-file', '--batch'], idLines(entries))
  let end = -1
  for (const { id } of entries) {
    const size = sizes.get(id) ?? 0
    const start = output.indexOf('\n', end + 1) + 1
    if (output.toString('latin1', end + 1, start) !== `${id} blob ${size}\n`)
      throw new UsageError(`--base: git cannot read the object ${id}. Check the repository with \`git fsck\``)
    end = start + size
    blobs.set(id, output.subarray(start, end))
  }
}

/** The wanted entry, and those around it that fit in a batch. */
function batchFor(
  entries: readonly Entry[],
  wanted: Entry,
  sizes: Sizes,
  blobs: ReadonlyMap<string, Uint8Array>,
): readonly Entry[] {
  const at = entries.indexOf(wanted)
  const folder = parentOf(wanted.path)
  const batch = [wanted]
  let room = BATCH_BYTES
  for (const entry of [...entries.slice(at + 1), ...entries.slice(0, at).reverse()]) {
    const { type, path, id } = entry
    const size = sizes.get(id) ?? Number.POSITIVE_INFINITY
    if (size > room || blobs.has(id) || !(type === 'link' || LIKELY.test(path) || parentOf(path) === folder)) continue
    batch.push(entry)
    room -= size
  }
  return batch
}

export function readCommit(tree: WorkTree, commit: string): Commit {
  const listing = tryGit(tree.root, ['ls-tree', '-r', '-z', commit])
  if ('failure' in listing) throw notDownloaded(tree, commit, 'the folders')
  const entries = entriesIn(listing.output)
  const sizes = lazy(() => readSizes(tree.root, commit, entries))
  const blobs = new Map<string, Uint8Array>()
  const read = (entry: Entry): Uint8Array => {
    if (!sizes().has(entry.id)) throw notDownloaded(tree, commit, `the file ${entry.path}`)
    if (!blobs.has(entry.id)) {
      const batch = blobs.size < READS_BEFORE_BATCHES ? [entry] : batchFor(entries, entry, sizes(), blobs)
      readBlobs(tree.root, batch, sizes(), blobs)
    }
    return blobs.get(entry.id)!
  }
  return { entries, read, sizeOf: ({ id }) => sizes().get(id) }
}
