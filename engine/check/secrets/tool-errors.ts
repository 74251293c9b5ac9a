/** Masks what parsers and build tools quote in their errors. Input that does not build has no Secret, so its values are not known. */
import type { Finding } from '../manifests/finding.ts'
import { MASK } from './credentials.ts'

const TOOL_RULE = /^(?:invalid-yaml|invalid-values|helm-render|kustomize-build)$/

/** YAML reads an unquoted password that starts with `*` as an alias. */
const QUOTED_VALUE =
  /(?<=unknown anchor ').*?(?=' referenced)|(?<=cannot decode !!\w+ `).*?(?=` as a)|(?<=invalid literal source ).*?(?=, expected)|(?<=range can't iterate over |out of bounds for value ).*/g

/** `defaults`, `podLabels`, `LOG_LEVEL`, `pg14`, `true`: the user needs these to find the mistake. */
const IDENTIFIER = /^(?:[A-Za-z_.-]*\d{0,3})$/

/** kustomize lists all literals of a generator if one of them is invalid. */
const LITERALS = /(?<=literal sources \[).*(?=\]: )/gs

/** kustomize quotes patches and whole objects. Those that may have the data of a Secret are hidden. */
const DOCUMENT =
  /(?<=\[patch: ").*(?="\])|(?<=\bdecoding ).*(?=: json: )|(?<=possible referral 0:\n|at the same time\n|nodes unequal: ).*/gs

const SECRET_DATA = /\bstringData\b|\bSecret\b|\/data\//

const maskText = (text: string): string =>
  text
    .replace(LITERALS, MASK)
    .replace(DOCUMENT, (document) => (SECRET_DATA.test(document) ? MASK : document))
    .replace(QUOTED_VALUE, (value) => (IDENTIFIER.test(value) ? value : MASK))

export function maskToolError(finding: Finding): Finding {
  const { because = [], ...rest } = finding
  if (!TOOL_RULE.test(finding.rule ?? '')) return finding
  const text = [finding.message, ...because].join('\n')
  const masked = maskText(text)
  if (masked === text) return finding
  const [message = '', ...details] = masked.split('\n')
  return { ...rest, message, ...(details.length > 0 && { because: details }) }
}
