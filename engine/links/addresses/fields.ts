/**
 * Splits a value, a script or a configuration file into keys and values, without knowing its format, so that network addresses can be
 * found among them.
 */
import { PROFILES } from '../../images/products/profiles.ts'
import { withoutRecordedHosts } from './recorded-hosts.ts'

export interface KeyValuePair {
  /** The variable, flag or key that the value follows. */
  readonly key: string
  readonly value: string
  /** The value is all that is assigned to the key, so a single word may be a host. */
  readonly isAssigned: boolean
  /** 1-based. */
  readonly line: number
}

/** Longer lines are data, such as minified code. */
const MAX_SCANNED_LINE_LENGTH = 4000
const MAX_SCANNED_LINES = 5000
const MAX_SCANNED_PAIRS = 5000

/** Comments of shell, YAML, INI, SQL, XML and C-like languages. */
const COMMENT = /(?:^|\s)(?:#|\/\/\s).*|^\s*(?:;|\/\/|--\s|<!--|\/?\*\s).*/

/** An address in such a text is not called: `echo waiting for db:5432`, `grep db:5432`. A lone number may be the port of `nc echo 80`. */
const UNCALLED_TEXT =
  /(?<=^|[\s;&|("'])(?:echo|printf|(?:description|summary|message)"?:)\s(?!\d+\s*(?:[;&|]|$))[^;&|]*|(?<![\w-])grep\s(?:(?![<$]\()[^;&|`])*/g

/** A part that is filled in later, such as `{{ host }}`, `$(HOST)` or `<your host>`. It becomes `$`, which no host name has. */
const TEMPLATE_EXPRESSION = /\$\{[^{}]*\}|\{\{[^{}]*\}\}|\$\([\w.-]*\)|%\(\w*\)s|<[\w -]*>|\{\w*\}/g

/** Commands that take a host and a port as separate words. */
const NETCAT = /\b(?:nc|ncat|netcat|telnet)(?: +-[a-zA-Z0-9]+(?: +\d+)?){0,6} +([a-z][\w.-]*) +(\d+)\b/g
const DATABASE_CLIENT = new RegExp(`\\b(?:${PROFILES.flatMap(({ clients }) => clients?.commands ?? []).join('|')})\\b`)

/** Gives keys to positional hosts and short flags: `nc -z db 5432` becomes `address=db:5432`, and `psql -h db` becomes `psql --db-host=db`. */
function withNamedOptions(line: string): string {
  const named = line.replace(NETCAT, 'address=$1:$2').replace(/\b(?:nslookup|getent hosts) +(?=[a-z])/g, 'lookup-host=')
  return DATABASE_CLIENT.test(named)
    ? named.replace(/ -h +/g, ' --db-host=').replace(/ -[pP] +(?=\d)/g, ' --db-port=')
    : named
}

const significantWords = (line: string): readonly string[] =>
  withNamedOptions(line.replace(COMMENT, '').replace(UNCALLED_TEXT, '').replace(TEMPLATE_EXPRESSION, '$'))
    .replace(/["']:/g, ': ')
    .replace(/ =>? /g, '=')
    .split(/[\s"'`;[\]{}|\\]+/)
    .filter((word) => word !== '' && word !== '-' && word !== ',')

/** `key=value` or `--flag=value` */
const KEY_AND_VALUE = /^-{0,2}([A-Za-z_][\w.-]*)=(.*)$/

/** `--flag` or `key:` */
const KEY_ALONE = /^(?:-{1,2}([A-Za-z][\w.-]*)|([A-Za-z_][\w.-]*):)$/

/** The first word of a line such as nginx's `proxy_pass http://web`. */
const DIRECTIVE = /^[A-Za-z_][\w-]*$/

/**
 * Adds the pairs of one line, and returns the key that applies at its end.
 * @param isWholeText The line is all of the text, so a single word is the value of `startKey`.
 */
function addPairsOfLine(
  pairs: KeyValuePair[],
  words: readonly string[],
  line: number,
  startKey: string,
  isWholeText: boolean,
): string {
  let key = startKey
  let isAssigned = isWholeText && words.length === 1
  for (const [position, word] of words.entries()) {
    const assignment = KEY_AND_VALUE.exec(word)
    const keyAlone = KEY_ALONE.exec(word)
    if (assignment) {
      key = assignment[1]!
      const value = assignment[2]!
      if (value) pairs.push({ key, value, isAssigned: true, line })
      isAssigned = !value
    } else if (keyAlone) {
      key = keyAlone[1] ?? keyAlone[2]!
      isAssigned = true
    } else if (position === 0 && words.length > 1 && DIRECTIVE.test(word)) {
      key = word
      isAssigned = words.length === 2
    } else {
      pairs.push({ key, value: word, isAssigned, line })
      isAssigned = false
    }
  }
  return key
}

/** A key applies until the next one, so that it covers the items of a list. */
export function keyValuePairsIn(text: string, outerKey: string): readonly KeyValuePair[] {
  const pairs: KeyValuePair[] = []
  const isOneLine = !text.trim().includes('\n')
  let key = outerKey
  for (const [index, line] of withoutRecordedHosts(text).split('\n', MAX_SCANNED_LINES).entries()) {
    if (pairs.length >= MAX_SCANNED_PAIRS) break
    const words = line.length > MAX_SCANNED_LINE_LENGTH ? [] : significantWords(line)
    key = addPairsOfLine(pairs, words, index + 1, key, isOneLine)
  }
  return pairs
}
