/**
 * Reads the source text that a report quotes around a problem. It comes from the disk, from standard input, or from the earlier revision
 * that `--base` names.
 */

import { lazy, lazyTable } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { STDIN_NAME } from '../../load/files/discovery-context.ts'
import { decodeText } from '../../load/files/text.ts'
import { NO_SECRETS } from '../../load/secrets/secrets.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { Base, SourceBase } from '../../model/results/base.ts'
import type { Report } from '../../model/results/report.ts'
import { maskSource, type QuotableSource } from '../mask/mask-source.ts'
import { presumesUnderstanding } from '../mask/understood.ts'
import { allAccepted, allFindings } from '../results/findings.ts'

/** Returns the text of a file, with its secrets. A report may quote it only through `lineReader`, which masks them. */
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
  (stdin: string | Uint8Array | undefined, files: FileTree, base?: Base): ReadSource =>
  (file) => {
    const path = base && 'files' in base ? base.pathOf(file) : undefined
    if (path !== undefined) return readText((base as SourceBase).files, path)
    if (file !== STDIN_NAME) return readText(files, file)
    return typeof stdin === 'object' ? decodeText(stdin) : (stdin ?? '')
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
