/**
 * Reads and writes chart archives such as `shop-0.1.0.tgz`.
 *
 * Upstream: helm.sh/helm/v4/pkg/chart/v2/util/save.go, pkg/chart/loader/archive
 */

import type { FileContent } from '../kubectl/client.ts'
import { fail } from '../lang/go-template/errors.ts'
import { textOfUtf8, utf8Bytes } from '../std/base64.ts'
import { type Budget, enforce, newBudget, spend } from '../std/budget.ts'
import { gunzip, gzip, isGzip } from '../std/gzip.ts'
import { ARCHIVE_END, binaryStringOf, bytesIn, fileMember, membersOf } from '../std/ustar.ts'
import { formatYaml } from '../std/yaml.ts'
import type { Chart, Files, Metadata } from './chart/chart.ts'
import { ARCHIVED_FILE_BYTES, BYTES_PER_ENTRY, CHART_BYTES, SUBCHART_DEPTH } from './chart/limits.ts'

/** An archive's top-level directory name and the files in it. */
export interface ChartArchive {
  readonly name: string
  readonly files: Files
}

/** `packChart` writes one character per byte; an archive that was read as UTF-8 text has escaped bytes instead. */
const archiveBytes = (text: string): readonly number[] => (text[1] === '\udc8b' ? utf8Bytes(text) : bytesIn(text))

/** `size` is shared by all the archives of a chart, and `depth` counts the archives around this one. */
export function unpackChart(
  path: string,
  content: FileContent | Uint8Array,
  size: Budget = newBudget(CHART_BYTES),
  depth = 0,
): ChartArchive {
  enforce(SUBCHART_DEPTH, depth)
  const bytes = typeof content === 'string' ? archiveBytes(content) : content
  if (!isGzip(bytes)) {
    const isYaml = /\.ya?ml$/.test(path)
    return fail(
      isYaml
        ? `file '${path}' seems to be a YAML file, but expected a gzipped archive`
        : `file '${path}' does not appear to be a gzipped archive; got 'application/octet-stream'`,
    )
  }
  const archive = gunzip(bytes, size)
  const members = archive ? membersOf(binaryStringOf(archive)).filter(({ kind }) => kind === '0' || kind === '\0') : []
  if (members.length === 0) return fail('no files in chart archive')
  const files = members.flatMap(({ name, bytes }) => {
    enforce(ARCHIVED_FILE_BYTES, bytes.length)
    spend(size, BYTES_PER_ENTRY)
    return Object.entries(chartFiles(name.slice(name.indexOf('/') + 1), bytesIn(bytes), size, depth + 1))
  })
  return { name: members[0]!.name.split('/', 1)[0]!, files: Object.fromEntries(files) }
}

const SUBCHART_ARCHIVE = /^((?:charts\/[^/]+\/)*charts\/)[^/._][^/]*\.tgz$/

/** One file of a chart as text, or the files inside it if it is a packaged subchart at any depth. */
export function chartFiles(
  path: string,
  content: FileContent,
  size: Budget = newBudget(CHART_BYTES),
  depth = 0,
): Files {
  const folder = SUBCHART_ARCHIVE.exec(path)?.[1]
  if (folder === undefined) return { [path]: typeof content === 'string' ? content : textOfUtf8(content) }
  const { name, files } = unpackChart(path, content, size, depth)
  spend(size, Object.keys(files).length * (folder.length + name.length))
  return Object.fromEntries(Object.entries(files).map(([inner, text]) => [`${folder}${name}/${inner}`, text]))
}

/** The files at the start of an archive. Templates, other files and subcharts follow. */
const LEADING_FILES = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json']

const rank = (path: string): number => {
  const at = LEADING_FILES.indexOf(path)
  if (at >= 0) return at
  return path.startsWith('templates/')
    ? LEADING_FILES.length
    : path.startsWith('charts/')
      ? LEADING_FILES.length + 2
      : LEADING_FILES.length + 1
}

/**
 * Returns the archive as one character per byte. Chart.yaml is rewritten from `metadata`, whose versions flags can
 * override.
 */
export function packChart({ raw, metadata }: Pick<Chart, 'raw' | 'metadata'>): string {
  const files = { ...raw, 'Chart.yaml': formatYaml(metadata) }
  const members = Object.entries(files)
    .toSorted(([one], [other]) => rank(one) - rank(other))
    .map(([path, text]) => fileMember(`${metadata.name}/${path}`, 0o644, text))
  return binaryStringOf(gzip(bytesIn(members.join('') + ARCHIVE_END)))
}

export const packageName = ({ name, version }: Metadata): string => `${name}-${version}.tgz`
