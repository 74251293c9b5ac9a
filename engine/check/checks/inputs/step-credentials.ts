/** Finds the credentials that the commands of a Check's steps spell out, and hides them there, however short they are. */
import { unique } from '../../../std/lists.ts'
import { isCredentialFlag, isCredentialKey } from '../../load/secrets/credentials.ts'
import { CREATES_SECRET, type SecretEntry } from '../../load/secrets/secret-data.ts'
import { MASK } from '../../model/objects/secrets.ts'

export interface StepCredential extends SecretEntry {
  /** What the command has before the value, such as `DB_PASSWORD=` or `--token `. */
  readonly prefix: string
  /** The value with its quotes. */
  readonly written: string
}

/** `KEY=` or `--flag `, with the quote that opens its word, if any. */
const KEY_BEFORE_VALUE = /(["']?)(?<![\w.-])(?:([\w.-]+)=|(--[\w.-]+)[ \t]+(?!-))/g

/** The rest of a shell word. A comma before another key ends it, as in `--set a=1,b=2`. */
const VALUE = /^(?:"[^"]*"|'[^']*'|(?!,[\w.[\]-]+=)[^\s"';&|])+/

/** A switch, or a reference to a variable. */
const NO_LITERAL_VALUE = /^(?:true|false|null|\$\w+|\$[({].*)?$/

function valueAt(rest: string, openingQuote: string): string {
  if (openingQuote === '') return VALUE.exec(rest)?.[0] ?? ''
  return rest.split(openingQuote, 1)[0]!
}

export function credentialsOfCommand(command: string): readonly StepCredential[] {
  const createsSecret = CREATES_SECRET.test(command)
  return [...command.matchAll(KEY_BEFORE_VALUE)].flatMap(({ 0: whole, 1: quote = '', 2: name, 3: flag, index }) => {
    // In `kubectl create secret … --from-literal=KEY=value`, the value is secret whatever its key is.
    const isSecretData = createsSecret && /--from-literal[= ]$/.test(command.slice(0, index))
    const isCredential = name === undefined ? isCredentialFlag(flag!) : isSecretData || isCredentialKey(name)
    if (!isCredential) return []
    const written = valueAt(command.slice(index + whole.length), quote)
    const text = written.replace(/"([^"]*)"|'([^']*)'/g, '$1$2')
    return NO_LITERAL_VALUE.test(text) ? [] : { key: name ?? flag!, text, prefix: whole.slice(quote.length), written }
  })
}

/** What introduces a value on its line: a key with its separator and quotes, or a command that prints. */
const BEFORE_VALUE = /(?:[\w.-]+\\?["']?[:=][ \t]*|(?:\becho(?: -\w+)?|\bprintf(?: \S+)?|<<<) *)\\?["']?$/

/** How many characters before a value are searched for `BEFORE_VALUE`. */
const MAX_PREFIX_LENGTH = 80

/** The places at which a command spells out one of the secrets. */
export const originsInCommand = (command: string, secrets: readonly SecretEntry[]): readonly StepCredential[] =>
  secrets.flatMap(({ key, text }) => {
    const textsBefore = command.split(text).slice(0, -1)
    const prefixes = textsBefore.flatMap((before) => BEFORE_VALUE.exec(before.slice(-MAX_PREFIX_LENGTH)) ?? [])
    return prefixes.filter((prefix) => prefix.includes(key)).map((prefix) => ({ key, text, prefix, written: text }))
  })

/** A value as a report may show it: escaped for double quotes, escaped for single quotes, or unchanged. */
const spellingsOf = (written: string): readonly string[] =>
  unique([JSON.stringify(written).slice(1, -1), written.replaceAll("'", "''"), written])

/** The length of the value at the start of `text`, or of its part before an ellipsis. It is 0 for another value. */
function lengthOfValue(text: string, value: string): number {
  if (text.startsWith(value)) return /^\w/.test(text.slice(value.length)) ? 0 : value.length
  const cut = text.search(/…|\.\.\./)
  return cut > 0 && value.startsWith(text.slice(0, cut)) ? cut : 0
}

export function maskStepCredentials(text: string, credentials: readonly StepCredential[]): string {
  let masked = text
  for (const prefix of unique(credentials.flatMap((credential) => spellingsOf(credential.prefix)))) {
    const values = credentials
      .filter((one) => spellingsOf(one.prefix).includes(prefix))
      .flatMap(({ written }) => spellingsOf(written))
    const maskStart = (rest: string): string => {
      const length = Math.max(...values.map((value) => lengthOfValue(rest, value)))
      return length > 0 ? MASK + rest.slice(length) : rest
    }
    const [before, ...rests] = masked.split(prefix)
    masked = [before, ...rests.map(maskStart)].join(prefix)
  }
  return masked
}
