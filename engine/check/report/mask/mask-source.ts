/** The lines of a source file that a report may quote. A document that holds a Secret is blank, and any other is masked on its own. */
import { isQuotedIn } from '../../load/secrets/replace-copies.ts'
import { holdsSecret } from '../../load/secrets/secret-data.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { replacementsIn } from './mask-document.ts'
import { type Replacement, shownColumn, shownText } from './replacements.ts'
import { maskedTrafficUrl } from './traffic-url.ts'

interface QuotedLines {
  /** Lines keep their numbers. Those of a document that holds a Secret are empty. */
  readonly lines: readonly string[]
  /** Where a column of the original line is in the masked one. Both are counted from zero. */
  readonly columnOf: (lineIndex: number, column: number) => number
}

export interface QuotableSource extends QuotedLines {
  /** The lines to quote for a masked finding. They show a withheld value on its own line if its message quotes that value anyway. */
  readonly forFinding: (finding: Pick<Finding, 'message' | 'place' | 'cause' | 'isAboutUrlPath'>) => QuotedLines
}

export const isSeparator = (line: string): boolean => /^---(\s|$)/.test(line)

/** The index of the first line of each document, which is its separator, and of the line after its last. */
function documentRanges(lines: readonly string[]): readonly (readonly [start: number, end: number])[] {
  const starts = lines.flatMap((line, index) => (index === 0 || isSeparator(line) ? [index] : []))
  return starts.map((start, index) => [start, starts[index + 1] ?? lines.length])
}

const blanked = (document: string): Replacement => [
  document,
  document.replace(/.+/g, (line) => (isSeparator(line) ? '---' : '')),
]

/** The files that configure kustomize or Helm, as opposed to manifests and values. */
const CONFIGURATION_FILE = /(?:^|[/:])(?:kustomization\.ya?ml|Kustomization|Chart\.yaml|requirements\.yaml)$/

/** Helm does not render such a document, but it may be written as a template by mistake. */
const isDefinitionInCrds = (file: string, document: string): boolean =>
  /(?:^|[/:])crds\//.test(file) && /^kind: CustomResourceDefinition$/m.test(document)

const quotableOf = (replacements: readonly Replacement[]): QuotedLines => ({
  lines: shownText(replacements).split('\n').slice(0, -1),
  columnOf: (lineIndex, column) => shownColumn(replacements, lineIndex, column),
})

/** The withheld scalars that lie within one line, by its number. */
function withheldByLine(replacements: readonly Replacement[]): ReadonlyMap<number, readonly Replacement[]> {
  const byLine = new Map<number, Replacement[]>()
  let line = 1
  for (const part of replacements) {
    const [source, , withheld] = part
    const lineBreaks = source.split('\n').length - 1
    if (withheld !== undefined && lineBreaks === 0) {
      if (!byLine.has(line)) byLine.set(line, [])
      byLine.get(line)!.push(part)
    }
    line += lineBreaks
  }
  return byLine
}

/** @param doubtedLines The lines, counted from one, of the findings that say that their document was not understood. */
export function maskSource(
  file: string,
  text: string,
  secrets: Secrets,
  doubtedLines: readonly number[] = [],
): QuotableSource {
  // Environment files hold the values of generated Secrets.
  const lines = /\.(env|properties)\b[^/]*$/.test(file) ? [] : text.split(/\r\n?|\n/)
  const isTemplate = /(?:^|[/:])templates\//.test(file)
  const isConfiguration = CONFIGURATION_FILE.test(file)
  const replacements = documentRanges(lines).flatMap(([start, end]) => {
    const document = `${lines.slice(start, end).join('\n')}\n`
    // An error at a separator may be about the document that ends there.
    const isUnderstood = !doubtedLines.some((line) => line > start && line <= end + 1)
    const context = {
      secrets,
      isTemplate: isTemplate || isDefinitionInCrds(file, document),
      isConfiguration,
      isUnderstood,
    }
    return holdsSecret(document) ? [blanked(document)] : replacementsIn(document, context)
  })
  const quotable = quotableOf(replacements)
  const withheld = withheldByLine(replacements)
  // A value on another line may equal a name in the message by chance, as the password "postgres" does that of its chart.
  const forFinding: QuotableSource['forFinding'] = ({ message, place, cause, isAboutUrlPath = false }) => {
    const fromColumn = lines[place.line - 1]?.slice(place.column - 1).replace(/^url: +/, '') ?? ''
    const revealed = (part: Replacement): Replacement => {
      const [source, , value = ''] = part
      if (isQuotedIn(message, value)) return [source, source]
      const isSubject =
        cause?.type === 'misused-traffic-field' && fromColumn.startsWith(source) && source.includes(value)
      const url = isSubject ? maskedTrafficUrl(value, isAboutUrlPath, secrets) : undefined
      return url ? [source, source.replace(value, () => url)] : part
    }
    const onLine = withheld.get(place.line) ?? []
    if (onLine.every((part) => revealed(part) === part)) return quotable
    return quotableOf(replacements.map((part) => (onLine.includes(part) ? revealed(part) : part)))
  }
  return { ...quotable, forFinding }
}
