/** Formatting for `printf` and `echo -e`. The format is reused until all arguments are consumed. */

const ESCAPES: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  e: '\x1b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  '"': '"',
}

const decodeEscapes = (text: string): string =>
  text.replace(/\\(?:x([0-9a-fA-F]{1,2})|0?([0-7]{1,3})|(.))/g, (whole, hexadecimal, octal, char) => {
    if (hexadecimal) return String.fromCharCode(Number.parseInt(hexadecimal, 16))
    if (octal) return String.fromCharCode(Number.parseInt(octal, 8))
    return ESCAPES[char] ?? whole
  })

const SPECIFIER = /%(%|([-+ 0#]*)(\d*)(?:\.(\d+))?([diouxXcsbqeEfgG]))/g

function pad(text: string, flags: string, width: string): string {
  const size = Number(width)
  if (flags.includes('-')) return text.padEnd(size)
  return flags.includes('0') ? text.padStart(size, '0') : text.padStart(size)
}

function formatNumber(argument: string, kind: string, precision: string | undefined): string {
  const value = argument.startsWith("'") ? argument.charCodeAt(1) : Number(argument || 0)
  if (kind === 'x') return Math.trunc(value).toString(16)
  if (kind === 'X') return Math.trunc(value).toString(16).toUpperCase()
  if (kind === 'o') return Math.trunc(value).toString(8)
  if (kind === 'f') return value.toFixed(precision === undefined ? 6 : Number(precision))
  if (kind === 'e' || kind === 'E' || kind === 'g' || kind === 'G') return String(value)
  return String(Math.trunc(value))
}

function formatArgument(kind: string, argument: string, precision: string | undefined): string {
  if (kind === 's') return precision === undefined ? argument : argument.slice(0, Number(precision))
  if (kind === 'b') return decodeEscapes(argument)
  if (kind === 'c') return argument.charAt(0)
  if (kind === 'q') return /^[\w./:-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", "'\\''")}'`
  return formatNumber(argument, kind, precision)
}

export interface PrintfResult {
  readonly text: string
  readonly problem?: string
}

export function sprintf(format: string, args: readonly string[]): PrintfResult {
  const remaining = [...args]
  let text = ''
  let problem: string | undefined
  const plain = decodeEscapes(format)
  do {
    const before = remaining.length
    text += plain.replace(SPECIFIER, (_whole, percent, flags, width, precision, kind) => {
      if (percent === '%') return '%'
      const argument = remaining.shift() ?? ''
      if ('diouxX'.includes(kind) && argument !== '' && Number.isNaN(Number(argument)) && !argument.startsWith("'"))
        problem = `${argument}: invalid number`
      const value = problem === undefined ? formatArgument(kind, argument, precision) : '0'
      return pad(value, flags, width)
    })
    if (remaining.length === before) break
  } while (remaining.length > 0)
  return problem === undefined ? { text } : { text, problem }
}
