/** Recognises a value of a ConfigMap or a Secret that a container receives still encoded in base64. */

import { isBase64, textOfBase64 } from '../../std/base64.ts'
import { exactSettingKind } from './setting-names.ts'

const SAYS_ENCODED = /base_?64|b64|encoded/i

const TEXT_FILE =
  /\.(?:ya?ml|json|toml|ini|conf|cfg|cnf|properties|xml|hcl|env|sh|bash|py|js|rb|php|lua|sql|html?|css|pem|crt|tpl|tmpl)$|^\.docker|^tls\.key$/
const BINARY_FILE = /\.(?:jks|p12|pfx|keytab|jar|gz|tgz|zip|png|jpe?g|gif|ico|woff2?|wasm)$/

/** A script, PEM, JSON or XML. */
const FILE_START = /^(?:#!|-----BEGIN |\{\s*"|<\?xml)/

/** Control characters and invalid UTF-8 show that data is binary. */
const isText = (text: string): boolean => !/[\p{C}\ufffd]/u.test(text.replace(/[\t\r\n]/g, ''))

/** A shorter text may be valid base64 by chance. */
const MIN_FILE_LENGTH = 16
const MIN_UNPADDED_LENGTH = 8

/** Whether the name of a key, a variable or a file shows that the decoded text was meant. */
function wantsDecoded(name: string, encoded: string, decoded: string): boolean {
  if (BINARY_FILE.test(name)) return encoded.length >= MIN_FILE_LENGTH && !isText(decoded)
  if (!isText(decoded)) return false
  if (TEXT_FILE.test(name)) return encoded.length >= MIN_FILE_LENGTH && /[\s:={<]/.test(decoded)
  if (encoded.length < MIN_UNPADDED_LENGTH && !encoded.endsWith('=')) return false
  const kind = exactSettingKind(name)
  // Generated passwords and tokens are often base64 of random letters, and work as they are.
  if (kind === 'password') return /^[A-Za-z][a-z]{3}[!-~]{0,16}\n?$/.test(decoded)
  return kind === 'identifier' && /^\w[!-~]+\n?$/.test(decoded)
}

export interface ValueUse {
  /** That of the variable, or the path of the file. */
  readonly name: string
  readonly isFile: boolean
  /** What else the container receives. It may show that the container decodes the value. */
  readonly otherTexts: readonly string[]
}

export function isStillEncoded(text: string, key: string, findUses: () => readonly ValueUse[]): boolean {
  const encoded = text.replace(/\r?\n/g, '')
  if (encoded === '' || !isBase64(encoded) || SAYS_ENCODED.test(key)) return false
  const decoded = textOfBase64(encoded)
  const uses = findUses()
  const isDecodedLater = ({ name, otherTexts }: ValueUse): boolean =>
    [name, ...otherTexts].some((text) => SAYS_ENCODED.test(text))
  if (uses.some(isDecodedLater)) return false
  // Programs often take a file in a variable as base64, so only the names under which it arrives count.
  const names = uses.length > 0 ? uses.flatMap(({ name, isFile }) => (isFile ? [name, key] : [name])) : [key]
  const isEvidentFile = uses.some(({ isFile }) => isFile) && FILE_START.test(decoded) && isText(decoded)
  return isEvidentFile || names.some((name) => wantsDecoded(name, encoded, decoded))
}
