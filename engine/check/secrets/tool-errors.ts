/** Masks what parsers and build tools quote in their errors. Input that does not build has no Secret, so its values are not known. */
import type { Finding } from '../manifests/finding.ts'
import { MASK } from './credentials.ts'

const TOOL_RULE = /^(?:invalid-yaml|invalid-values|helm-render|kustomize-build)$/

/** YAML reads an unquoted password that starts with `*` as an alias. */
const QUOTED_VALUE =
  /(?<=unknown anchor ').*?(?=' referenced)|(?<=cannot decode !!\w+ `).*?(?=` as a)|(?<=invalid literal source ).*?(?=, expected)|(?<=range can't iterate over ).*/g

/** `defaults`, `podLabels`, `LOG_LEVEL`, `pg14`, `true`: the user needs these to find the mistake. */
const IDENTIFIER = /^(?:[A-Za-z_.-]*\d{0,3})$/

/** kustomize lists all literals of a generator if one of them is invalid. */
const LITERALS = /(?<=literal sources \[).*(?=\]: )/gs

/** kustomize quotes a patch that it cannot read or apply. One that has the data of a Secret is hidden. */
const PATCH = /(?<=\[patch: ").*(?="\])/gs

const SECRET_DATA = /\bstringData\b|\bSecret\b|\/data\//

const maskText = (text: string): string =>
  text
    .replace(LITERALS, MASK)
    .replace(PATCH, (patch) => (SECRET_DATA.test(patch) ? MASK : patch))
    .replace(QUOTED_VALUE, (value) => (IDENTIFIER.test(value) ? value : MASK))

export function maskToolError(finding: Finding): Finding {
  const { rule = '', message, because } = finding
  if (!TOOL_RULE.test(rule)) return finding
  return { ...finding, message: maskText(message), ...(because && { because: because.map(maskText) }) }
}
