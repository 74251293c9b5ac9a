/**
 * What a recording holds of tokens only in hidden form: when they end and where they count, which is written in letters that no symbol was
 * found in, and what was signed with them, which the recorder kept to itself.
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

/** A token ends so long after the step of the script that made it. */
function withEnd(line: RawLine, lines: readonly RawLine[], start: Millis): RawLine {
  const id = textOfBase64(dataOf(line)['token-id'] ?? '')
  const made = lines.find(({ do: step }) => step?.bootstrap === id)
  if (!made) return line
  const end = EPOCH + start + Math.round(made.t * 1000) + Number(made.do!.seconds) * 1000
  return withData(line, { expiration: base64OfText(unixTimestamp(end)) })
}

const SIGNATURE = 'jws-kubeconfig-'

function withSignatures(line: RawLine, lines: readonly RawLine[]): RawLine {
  const info = lines.find((one) => one.name === line.name && dataOf(one).kubeconfig)
  const hidden = Object.entries(dataOf(line)).filter(([name, text]) => name.startsWith(SIGNATURE) && text === '<jwt>')
  const found = hidden.map(([name]) => {
    const id = name.slice(SIGNATURE.length)
    const token = lines.find((one) => one.name === `bootstrap-token-${id}` && dataOf(one)['token-secret'])
    const key = textOfBase64((token && dataOf(token)['token-secret']) ?? '')
    return [name, signDetached((info && dataOf(info).kubeconfig) ?? '', { id, secret: key })]
  })
  return found.length > 0 ? withData(line, Object.fromEntries(found)) : line
}

/** The token of an account names its namespace, which had another name then. */
const withPlace = (line: RawLine): RawLine =>
  withData(line, { namespace: base64OfText(line.ns ?? 'demo'), 'ca.crt': base64OfText(CERTIFICATE) })

export const withTokens = (lines: readonly RawLine[], start: Millis): readonly RawLine[] =>
  lines.map((line) => {
    if (line.kind === 'Secret' && line.ev === 'ADDED') return withEnd(line, lines, start)
    if (line.kind === 'Secret' && dataOf(line)['ca.crt']) return withPlace(line)
    return line.kind === 'ConfigMap' && line.ev ? withSignatures(line, lines) : line
  })
