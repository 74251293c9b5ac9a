/**
 * Masks what parsers and build tools quote in their errors. Input that does not build has no Secret, so its secrets are found in the
 * tool's input: the values that the chart would write to a Secret, and what kustomize would generate one from.
 */

import { allCharts, type Chart } from '../../../helm/chart/chart.ts'
import { getOwn } from '../../../std/own.ts'
import { type HelmFailure, helmFailureOf } from '../../findings/helm/helm-render.ts'
import { parentOf } from '../../model/files/paths.ts'
import { baselineIdOf } from '../../model/findings/baseline-id.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type HelmError, rejectsValues } from '../../model/findings/helm-error.ts'
import { type ChartInput, isShortWord, MASK } from '../../model/objects/secrets.ts'
import { destinationsOf, isInTemplates, userValuesOf } from './chart-values.ts'
import { copiesOf } from './copies.ts'
import { keysOnly } from './keys-only.ts'
import { asWord, copyReplacer } from './replace-copies.ts'
import { entryOfScalar, holdsSecret, type SecretEntry } from './secret-data.ts'
import { isBrokenAction, literalsIn } from './template-literals.ts'

/** Where the errors of parsers and validators quote text. It could not be parsed, so nothing tells whether it is secret. */
const UNPARSED_TEXT: readonly RegExp[] = [
  // YAML reads an unquoted password that starts with `*` as an alias, and one that starts with `!!` as a tag.
  /(?<=anchor ').*?(?=' (?:referenced|value contains itself))/g,
  /(?<=cannot decode !!\w+ `).*?(?=` as a)/gs,
  /(?<=document separator: ).+/g,
  // Go's template parser quotes the start of a string that is out of place.
  /(?<=unexpected "\\")(?:[^"\\]|\\.)*(?=")|(?<=malformed character constant: |bad number syntax: ).+/g,
  // `--set` reads what follows a comma in a value as the next key.
  /(?<=key (?:map )?")(?:[^"\\]|\\.)*(?=" has no value)/g,
  /(?<=end of array index: ")(?:[^"\\]|\\.)*(?=")/g,
  /(?<=strconv\.Atoi: parsing ")(?:[^"\\]|\\.)*(?=")|(?<=negative )-\d+(?= index)|(?<=index of )\d+(?= is greater)/g,
  // In a Config or a Check, a text that is out of place may be anything, such as `set: password=abc` or `values: [password=abc]`.
  /(?<=must be a (?:list|mapping)(?: or a \w{4,7})?, but is ")(?:[^"\\]|\\.)*(?=")/g,
  /(?<=set\[\d{1,9}\]: ").*(?=" assigns no value)|(?<=: "[^"=]{1,999}=).+(?=" does not exist)/gs,
  // YAML reads `{password=abc}`, `{password:abc}` and `{password abc}` as a key.
  /(?<=unknown field "[^"=: ]{1,999}[=: ])(?:[^"\\]|\\.)+(?=")/g,
  // A variable that is written as `name: PASSWORD=abc`, or whose value lacks quotes and is longer than a port.
  /(?<=env\[\d{1,9}\]\.name: Invalid value: "[^"=]{0,999}=)(?:[^"\\]|\\.)+(?=")/g,
  /(?<=env\[\d{1,9}\]\.value: Invalid value: )[\d.e+-]{6,}(?=: cannot unmarshal number)/g,
  // A list or a mapping of the wrong type.
  /(?<=Invalid value: )[[{].{0,99}(?=: cannot unmarshal (?:array|object) into)/g,
  // kustomize quotes a patch that it cannot parse or apply.
  /(?<=\[patch: ").*(?="\])/gs,
  // kustomize lists all literals of a generator if one of them is invalid.
  /(?<=literal sources \[).*(?=\]: )/gs,
  /(?<=invalid literal source ).*?(?=, expected)/gs,
]

/** A text where the API expects a list or a mapping, as in `env: [PASSWORD=abc]`. A long one is cut off with an ellipsis. */
const TEXT_FOR_COLLECTION =
  /(?<=Invalid value: ")(?:[^"\\]|\\.)+?\\?(?=(?:"|\.{3}): cannot unmarshal string into .{1,999} of type (?:\[|map\[|\w+\.))/g

/** Masks all after the first word, as in `PASSWORD=***`. A single word and a port mapping such as `8080:80` stay whole. */
function firstWordOnly(text: string): string {
  if (/^(?:[\w./-]+|[\d.]+(?::\d{1,5})+|\*)$/.test(text)) return text
  return (/^[\w./-]+[=: ](?!=|$)/.exec(text)?.[0] ?? '') + MASK
}

/** YAML reads `{{ text }}` as a mapping whose key is a mapping, and Go prints that key. The group is the text. */
const TEXT_IN_BRACES = /^map\[interface \{\}\]interface \{\}\{"([^"\\]*)":interface \{\}\(nil\)\}$/

/** An action that was not rendered is the mistake itself. Anything else may be a password in braces. */
function shownMapKey(key: string): string {
  const [, text = ''] = TEXT_IN_BRACES.exec(key) ?? []
  return isBrokenAction(text) && literalsIn(text).length === 0 ? key : MASK
}

const withoutUnparsedText = (error: string): string =>
  UNPARSED_TEXT.reduce((text, pattern) => text.replace(pattern, MASK), error)
    .replace(/(?<=invalid map key: ).+/g, shownMapKey)
    .replace(TEXT_FOR_COLLECTION, firstWordOnly)

/** kustomize quotes whole objects. Those that may have the data of a Secret or the values of a chart are hidden. */
const DOCUMENT = /(?<=\bdecoding ).*(?=: json: )|(?<=possible referral 0:\n|at the same time\n|nodes unequal: ).*/gs

const SECRET_DATA = /\bstringData\b|\bSecret\b|\/data\b|\bvalues(?:Object)?\b/

const withoutSecretDocuments = (error: string): string =>
  error.replace(DOCUMENT, (document) => (SECRET_DATA.test(document) ? MASK : document))

/** The baseline keeps the id of the original message, so that masking does not change what it accepts. */
function withMaskedText(finding: Finding, mask: (text: string) => string): Finding {
  const { because = [], ...rest } = finding
  const text = [finding.message, ...because].join('\n')
  const masked = mask(text)
  if (masked === text) return finding
  const [message = '', ...details] = masked.split('\n')
  return {
    ...rest,
    message,
    ...(details.length > 0 && { because: details }),
    ...(message !== finding.message && { baselineId: baselineIdOf(finding) }),
  }
}

/** If `tpl` fails on a secret that has `{{` in it, the rest of the error quotes parts of that secret. */
const withoutPartsOfTemplate = (error: string): string =>
  error.replace(/(?<=(?:cannot parse template|tpl function execution for) "\*\*\*").+/s, (rest) =>
    rest.replace(/"[^"\n]*"|<[^>\n]*>|'[^'\n]*'/g, (quoted) => quoted[0] + MASK + quoted.at(-1)),
  )

/** The literals on the lines of templates that the error names. The text of `fail` or `required` is written for the user, and stays. */
function literalsAtFailure(error: HelmError, chart: Chart): readonly string[] {
  if (rejectsValues(error)) return []
  const locations = [...[error.summary, ...error.details].join('\n').matchAll(/(templates\/[^\s:"]+):(\d+)/g)]
  const lines = locations.flatMap(([, name, line]) =>
    allCharts(chart).flatMap(({ templates }) => getOwn(templates, name!)?.split('\n')[Number(line) - 1] ?? []),
  )
  return lines.flatMap((line) => literalsIn(line.slice(Math.max(0, line.indexOf('{{')))))
}

/**
 * Masks Helm's error, if the finding has one. Call it where the error enters, because later stages write other findings from the
 * `summary` and `details` of its cause. The other fields of the cause are for decisions, and must not be printed.
 */
export function maskHelmError(finding: Finding, input: ChartInput): Finding {
  const failure = helmFailureOf(finding)
  if (!failure) return finding
  // With a default such as `passwordKey: password`, the chart's own "password is required" must stay readable.
  const isWordOfChart = (text: string): boolean => isShortWord(text) && isInTemplates(input.chart, text)
  const { secret, public: known } = destinationsOf(input)
  const isKnown = new Set(known)
  const unread = userValuesOf(input).filter(({ text }) => !isKnown.has(text))
  const copies = [...secret, ...unread.map(entryOfScalar)].flatMap(copiesOf)
  const literals = literalsAtFailure(failure.error, input.chart).flatMap((text) => copiesOf({ key: '', text }))
  const replaceCopies = copyReplacer([...copies.filter((text) => !isWordOfChart(text)), ...literals], asWord)
  const mask = (text: string): string => withoutPartsOfTemplate(replaceCopies(text))
  // A secret may span several lines, so they are masked together.
  const [summary = '', ...details] = mask([failure.error.summary, ...failure.error.details].join('\n')).split('\n')
  const cause: HelmFailure = { ...failure, error: { ...failure.error, summary, details }, chartInput: () => input }
  return { ...withMaskedText(finding, mask), cause }
}

/**
 * A finding's file is always shown, so a text is kept if only that file's folder would be masked. Exempting the folder before masking
 * would expose a longer secret that contains it.
 */
function maskUnlessOnlyFolder(text: string, folder: string, mask: (text: string) => string): string {
  const masked = mask(text)
  const maskedFolder = mask(folder)
  // If the whole path is a secret, the text may mean the secret.
  if (maskedFolder === MASK) return masked
  return masked.split(maskedFolder).join(folder) === text ? text : masked
}

/** Masks the error of kustomize. Call it where the error enters. */
export function maskKustomizeError(finding: Finding, secrets: readonly SecretEntry[]): Finding {
  const replaceCopies = copyReplacer(secrets.flatMap(copiesOf), asWord)
  return withMaskedText(finding, (text) =>
    maskUnlessOnlyFolder(
      withoutSecretDocuments(withoutUnparsedText(text)),
      parentOf(finding.place.file),
      replaceCopies,
    ),
  )
}

/** Masks the text that a parser quotes. Any finding may repeat a parser's error as its cause. */
export const maskParserError = (finding: Finding): Finding => withMaskedText(finding, withoutUnparsedText)

/** What a finding may quote of a packaged template: its keys and actions, or nothing if it holds a Secret. */
export function maskTemplate(template: string): string {
  const isTemplate = true
  return holdsSecret(template) ? '' : keysOnly(template.replaceAll('\r\n', '\n'), isTemplate)
}
