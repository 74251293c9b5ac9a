/**
 * Reconstructs token data that a recording cannot supply: base64-encoded expirations and namespaces, which were not
 * normalized, and JWS signatures, which were redacted.
 */

import { signDetached } from '../../../engine/kinds/core/secret/bootstrap-token.ts'
import { CERTIFICATE } from '../../../engine/kinds/core/serviceaccount/certificate.ts'
import { base64OfText, textOfBase64 } from '../../../engine/std/base64.ts'
import { EPOCH, type Millis, unixTimestamp } from '../../../engine/std/time.ts'
import type { RawLine } from './recording.ts'

type Data = Readonly<Record<string, string | null>>

const dataOf = ({ diff }: RawLine): Data => (diff?.data ?? {}) as Data

const withData = (line: RawLine, data: Data): RawLine => ({
  ...line,
  diff: { ...line.diff, data: { ...dataOf(line), ...data } },
})

/** Computes the expiration of a bootstrap token from the script step that created it. */
function withExpiration(line: RawLine, lines: readonly RawLine[], start: Millis): RawLine {
  const id = textOfBase64(dataOf(line)['token-id'] ?? '')
  const creation = lines.find(({ do: step }) => step?.bootstrap === id)
  if (!creation) return line
  const end = EPOCH + start + Math.round(creation.t * 1000) + Number(creation.do!.seconds) * 1000
  return withData(line, { expiration: base64OfText(unixTimestamp(end)) })
}

const SIGNATURE = 'jws-kubeconfig-'

function withSignatures(line: RawLine, lines: readonly RawLine[]): RawLine {
  const info = lines.find((candidate) => candidate.name === line.name && dataOf(candidate).kubeconfig)
  const redacted = Object.entries(dataOf(line)).filter(([name, text]) => name.startsWith(SIGNATURE) && text === '<jwt>')
  const found = redacted.map(([name]) => {
    const id = name.slice(SIGNATURE.length)
    const token = lines.find(
      (candidate) => candidate.name === `bootstrap-token-${id}` && dataOf(candidate)['token-secret'],
    )
    const key = textOfBase64((token && dataOf(token)['token-secret']) ?? '')
    return [name, signDetached((info && dataOf(info).kubeconfig) ?? '', { id, secret: key })]
  })
  return found.length > 0 ? withData(line, Object.fromEntries(found)) : line
}

/** A ServiceAccount token Secret contains its namespace, which had a different name when it was recorded. */
const withNamespace = (line: RawLine): RawLine =>
  withData(line, { namespace: base64OfText(line.ns ?? 'demo'), 'ca.crt': base64OfText(CERTIFICATE) })

export const withTokens = (lines: readonly RawLine[], start: Millis): readonly RawLine[] =>
  lines.map((line) => {
    if (line.kind === 'Secret' && line.ev === 'ADDED') return withExpiration(line, lines, start)
    if (line.kind === 'Secret' && dataOf(line)['ca.crt']) return withNamespace(line)
    return line.kind === 'ConfigMap' && line.ev ? withSignatures(line, lines) : line
  })
