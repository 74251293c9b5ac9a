/**
 * Reads the source text that a report quotes around a problem. It comes from the disk, from standard input, or from the
 * base.
 */

import { STDIN_NAME } from '../../../engine/check/load/files/discovery-context.ts'
import { decodeText } from '../../../engine/check/load/files/text.ts'
import { NO_SECRETS } from '../../../engine/check/load/secrets/secrets.ts'
import type { Base, SourceBase } from '../../../engine/check/model/base.ts'
import { type FileTree, isFile } from '../../../engine/check/model/file-tree.ts'
import type { Finding } from '../../../engine/check/model/finding.ts'
import type { Report } from '../../../engine/check/model/report.ts'
import type { Secrets } from '../../../engine/check/model/secrets.ts'
import { maskSource, type QuotableSource } from '../../../engine/check/report/mask/mask-source.ts'
import { presumesUnderstanding } from '../../../engine/check/report/mask/understood.ts'
import { allAccepted, allFindings } from '../../../engine/check/report/results/findings.ts'
import { lazy, lazyTable } from '../../../engine/std/cache.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { diskFiles } from '../../disk/files.ts'

/** The text as it is. A report quotes it only through `lineReader`. */
export type ReadSource = (file: string) => string | undefined

/** Only regular files are read: opening a named pipe a second time would block. */
function readText(files: FileTree, file: string): string | undefined {
  try {
    return isFile(files, file) ? decodeText(files.read(file)) : undefined
  } catch {
    return undefined
  }
}

export const sourceReader =
  (stdin: string | Uint8Array = '', files: FileTree = diskFiles, base?: Base): ReadSource =>
  (file) => {
    const path = base && 'files' in base ? base.pathOf(file) : undefined
    if (path !== undefined) return readText((base as SourceBase).files, path)
    if (file !== STDIN_NAME) return readText(files, file)
    return typeof stdin === 'string' ? stdin : decodeText(stdin)
  }

export type SourceLines = (file: string) => QuotableSource

/** What decides how source is quoted. */
export interface QuotedFindings {
  /** All findings, also those that are accepted or not printed. */
  readonly findings: readonly Finding[]
  readonly secrets?: Secrets | undefined
}

export const quotedFindingsOf = (report: Report): QuotedFindings => ({
  findings: [...allFindings(report), ...allAccepted(report)],
  secrets: report.secrets,
})

/** The lines of a file, without credentials, the values of Secrets, and the values of documents that were not understood. */
export function lineReader(readSource: ReadSource, { findings, secrets = NO_SECRETS }: QuotedFindings): SourceLines {
  // By file, the findings that may mean that a document was misread. It could then be a Secret, so its values are
  // masked.
  const doubts = lazy(() =>
    groupBy(
      findings.filter((finding) => !presumesUnderstanding(finding)),
      ({ place }) => place.file,
    ),
  )
  return lazyTable((file: string) => {
    const doubtedLines = (doubts().get(file) ?? []).map(({ place }) => place.line)
    return maskSource(file, readSource(file) ?? '', secrets, doubtedLines)
  })
}
