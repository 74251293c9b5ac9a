/** `node tests/replay/pack.ts pack|unpack DIR`: converts between a folder of recordings and the archives in `recordings/`. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { archiveNames, archivePath, extractArchives, type Files, packFiles } from './archive.ts'
import { withoutHelpProse } from './kubectl/help.ts'

const USAGE = `Usage: node tests/replay/pack.ts unpack DIR   write the recordings of the repository to DIR
       node tests/replay/pack.ts pack DIR     replace the archive of each folder in DIR

Packing leaves out corpora/, Markdown files, the descriptions in OpenAPI documents, and the prose of kubectl --help.
It needs the xz command if DIR contains .xz files.`

/** Recordings whose inputs are other people's work. */
const THIRD_PARTY = 'corpora'

/** A schema property that is itself named `description` has an object as its value, and stays. */
const withoutDescriptions = (json: string): string =>
  JSON.stringify(JSON.parse(json), (key, value) =>
    key === 'description' && typeof value === 'string' ? undefined : value,
  )

function withoutProse(line: string): string {
  const item = line === '' ? undefined : (JSON.parse(line) as { group: string; stdout: string })
  return item?.group === 'help' ? JSON.stringify({ ...item, stdout: withoutHelpProse(item.stdout) }) : line
}

function contentOf(directory: string, path: string): Buffer {
  const file = join(directory, path)
  const bytes = path.endsWith('.xz') ? execFileSync('xz', ['-dc', file], { maxBuffer: 2 ** 28 }) : readFileSync(file)
  if (path.startsWith('api/openapi/')) return Buffer.from(withoutDescriptions(bytes.toString()))
  if (path === 'kubectl/offline.jsonl') return Buffer.from(bytes.toString().split('\n').map(withoutProse).join('\n'))
  return bytes
}

/** Markdown files are notes about the recordings, except among the input files of kubectl. */
const isNote = (path: string): boolean => path.endsWith('.md') && !path.startsWith('inputs/')

const filesOf = (directory: string, name: string): Files =>
  Object.fromEntries(
    readdirSync(join(directory, name), { recursive: true, encoding: 'utf8' })
      .map((path) => path.split(sep).join('/'))
      .filter((path) => !isNote(path) && statSync(join(directory, name, path)).isFile())
      .map((path) => [path.replace(/\.xz$/, ''), contentOf(directory, `${name}/${path}`)]),
  )

function pack(directory: string): void {
  for (const entry of readdirSync(directory, { withFileTypes: true })) {
    if (!entry.isDirectory() || entry.name === THIRD_PARTY || entry.name.startsWith('.')) continue
    const files = filesOf(directory, entry.name)
    const packed = packFiles(files)
    writeFileSync(archivePath(entry.name), packed)
    console.log(`${entry.name}: ${Object.keys(files).length} files, ${Math.round(packed.length / 1000)} kB`)
  }
}

const [command, directory, ...rest] = process.argv.slice(2)
if (directory === undefined || rest.length > 0 || (command !== 'pack' && command !== 'unpack')) {
  console.error(USAGE)
  process.exit(2)
}
if (command === 'pack') pack(directory)
else extractArchives(archiveNames(), directory)
