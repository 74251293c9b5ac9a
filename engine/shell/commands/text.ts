/**
 * Text filters: cat, head, tail, wc, sort, uniq, cut, tr, rev, tac, nl, paste, column.
 *
 * Upstream: GNU coreutils 9
 * Left out: locale-aware sorting; forms of `head -c` and `tail -c` other than a plain count.
 */
import { byteLength } from '../../std/byte-length.ts'
import { copySuffix } from '../../std/copy-suffix.ts'
import { absolutePath, type Command, type CommandHost, type CommandResult, isFileFailure } from '../command.ts'
import { joinLines, linesOf, type NamedText, type OptionSpec, parseArguments } from './arguments.ts'
import { type Filter, filter } from './filter.ts'
import { streaming } from './streaming.ts'

const EACH_LINE = { isLineByLine: () => true }

const allText = (texts: readonly NamedText[]): string => texts.map(({ text }) => text).join('')

const allLines = (texts: readonly NamedText[]): string[] => texts.flatMap(({ text }) => linesOf(text))

/** Prints a heading for each file if there are several. */
const perFile = (texts: readonly NamedText[], quiet: boolean, show: (text: string) => string): string =>
  texts
    .map(({ name, text }, index) =>
      texts.length > 1 && !quiet ? `${index > 0 ? '\n' : ''}==> ${name} <==\n${show(text)}` : show(text),
    )
    .join('')

/** `head -5` is `head -n 5`, `tail +5` is `tail -n +5`. */
const normalizeCount = (argv: readonly string[]): string[] =>
  argv.flatMap((arg, index) => {
    if (index === 0 || /^-[nc]$/.test(argv[index - 1]!)) return [arg]
    if (/^-\d+$/.test(arg)) return ['-n', arg.slice(1)]
    return argv[0] === 'tail' && /^\+\d+$/.test(arg) ? ['-n', arg] : [arg]
  })

/** Splits into lines and keeps the newlines. */
const wholeLines = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? []

const withCountShorthand = (command: Command): Command => ({
  ...command,
  run: (state, input, host) => command.run(state, input, { ...host, argv: normalizeCount(host.argv) }),
})

const HEAD: OptionSpec = { flags: 'qv', values: 'nc', long: { lines: 'n', bytes: 'c', quiet: 'q' } }

const firstLines = filter({
  description: 'Print the first 10 lines of each FILE; -n sets the count.',
  grammar: HEAD,
  run: (texts, { values, flags }) => ({
    out: perFile(texts, flags.has('q'), (text) =>
      values.c === undefined
        ? wholeLines(text)
            .slice(0, Number(values.n ?? 10))
            .join('')
        : text.slice(0, Number(values.c)),
    ),
  }),
})

/** Whether `head` has enough input. A negative count needs all of it. */
const headHasEnough = ({ argv }: CommandHost, text: string): boolean => {
  const args = parseArguments(argv, HEAD)
  if (typeof args === 'string') return true
  const { n = '10', c } = args.values
  if ((c ?? n).startsWith('-')) return false
  return c === undefined ? text.split('\n').length > Number(n) : text.length >= Number(c)
}

export const head = withCountShorthand(streaming(firstLines, { hasEnough: headHasEnough }))

const lastLines = (text: string, count: string): string =>
  wholeLines(text)
    .slice(count.startsWith('+') ? Number(count) - 1 : -Math.abs(Number(count)) || Number.POSITIVE_INFINITY)
    .join('')

const TAIL: Filter = {
  description: 'Print the last 10 lines of each FILE; -n sets the count, -n +N starts at line N, -f follows.',
  grammar: { flags: 'qvfF', values: 'nc', long: { lines: 'n', bytes: 'c', quiet: 'q', follow: 'f' } },
  run: (texts, { values, flags }) => ({
    out: perFile(texts, flags.has('q'), (text) =>
      values.c === undefined ? lastLines(text, values.n ?? '10') : text.slice(-Number(values.c)),
    ),
  }),
}

const tailOnce = filter(TAIL)

const POLL_INTERVAL = 1000
const NEVER = 1e12
/** /dev/null never grows, so the common `tail -f /dev/null` is not polled. */
const DEV_NULL = '/dev/null'

/** Reads what was appended to each file. `lengths` holds the offsets already printed. */
function readAppended(
  host: CommandHost,
  lengths: readonly number[],
  names: readonly string[],
): readonly [number[], string] {
  let out = ''
  const now = names.map((name, at) => {
    const text = host.files.read(absolutePath(host.directory, name))
    if (isFileFailure(text)) return 0
    out += copySuffix(text, text.length < lengths[at]! ? 0 : (lengths[at] ?? 0))
    return text.length
  })
  return [now, out]
}

/** With -f, tail keeps running and prints appended data. */
const tailFollow: Command = {
  ...tailOnce,
  run: (state, input, host) => {
    const args = parseArguments(host.argv, TAIL.grammar)
    const follows = typeof args !== 'string' && (args.flags.has('f') || args.flags.has('F')) && args.operands.length > 0
    if (!follows || input.type === 'signal') return tailOnce.run(state, input, host)
    const wakeAt = host.now() + (args.operands.every((name) => name === DEV_NULL) ? NEVER : POLL_INTERVAL)
    if (input.type !== 'woke') {
      const [, { stdout, stderr }] = tailOnce.run(undefined, input, host)
      const [lengths] = readAppended(host, [], args.operands)
      return [lengths, { ...(stdout && { stdout }), ...(stderr && { stderr }), wakeAt }]
    }
    const [lengths, stdout] = readAppended(host, state as readonly number[], args.operands)
    return [lengths, { stdout, wakeAt }]
  },
}

export const tail = withCountShorthand(tailFollow)

/** `less` does not page, because the terminal has its own scrollback. */
export const less = filter({
  description: 'Show a file; the terminal itself scrolls.',
  grammar: { flags: 'RSNFXeiMr' },
  run: (texts) => ({ out: allText(texts) }),
})

export const tac = filter({
  description: 'Print lines in reverse order.',
  grammar: {},
  run: (texts) => ({ out: joinLines(allLines(texts).reverse()) }),
})

export const rev = streaming(
  filter({
    description: 'Reverse each line.',
    grammar: {},
    run: (texts) => ({ out: joinLines(allLines(texts).map((line) => [...line].reverse().join(''))) }),
  }),
  EACH_LINE,
)

export const nl = filter({
  description: 'Number lines that are not empty; -b a numbers all.',
  grammar: { values: 'b' },
  run: (texts, { values }) => {
    let number = 0
    const numbered = (line: string) =>
      line === '' && values.b !== 'a' ? '       ' : `${String(++number).padStart(6)}\t${line}`
    return { out: joinLines(allLines(texts).map(numbered)) }
  },
})

const COUNTS = {
  l: (text: string) => text.split('\n').length - 1,
  w: (text: string) => text.split(/\s+/).filter(Boolean).length,
  m: (text: string) => [...text].length,
  c: (text: string) => byteLength(text),
  L: (text: string) => Math.max(0, ...linesOf(text).map(({ length }) => length)),
} as const

export const wc = filter({
  description: 'Count lines, words and bytes.',
  grammar: { flags: 'lwcmL', long: { lines: 'l', words: 'w', bytes: 'c', chars: 'm', 'max-line-length': 'L' } },
  run: (texts, { flags, operands }) => {
    const selected = flags.size === 0 ? new Set(['l', 'w', 'c']) : flags
    const kinds = (['l', 'w', 'm', 'c', 'L'] as const).filter((kind) => selected.has(kind))
    const rows = texts.map(({ name, text }) => ({ name, counts: kinds.map((kind) => COUNTS[kind](text)) }))
    const total = {
      name: 'total',
      counts: kinds.map((_kind, at) =>
        rows.reduce((sum, { counts }) => (_kind === 'L' ? Math.max(sum, counts[at]!) : sum + counts[at]!), 0),
      ),
    }
    const all = rows.length > 1 ? [...rows, total] : rows
    const width =
      kinds.length === 1 && rows.length === 1
        ? 0
        : operands.length === 0
          ? 7
          : String(byteLength(allText(texts))).length
    const line = (counts: readonly number[], name: string) =>
      counts.map((count) => String(count).padStart(width)).join(' ') + (operands.length > 0 ? ` ${name}` : '')
    return { out: joinLines(all.map(({ name, counts }) => line(counts, name))) }
  },
})

/** A sort key such as `-k 2,3nr`: a field range and its ordering flags. */
interface SortKey {
  readonly from: number
  readonly to: number
  readonly flags: string
}

function sortKeyOf(text: string): SortKey {
  const [, from = '1', fromFlags = '', to = '', toFlags = ''] =
    /^(\d+)(?:\.\d+)?([a-zA-Z]*)(?:,(\d+)(?:\.\d+)?([a-zA-Z]*))?$/.exec(text) ?? []
  return { from: Number(from), to: to === '' ? Number.POSITIVE_INFINITY : Number(to), flags: fromFlags + toFlags }
}

const fieldsOf = (line: string, separator: string | undefined): string[] =>
  separator === undefined ? line.trim().split(/\s+/) : line.split(separator)

const compareTexts = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0)

const leadingNumber = (text: string): number => Number.parseFloat(text.trim()) || 0

const HUMAN: Readonly<Record<string, number>> = { K: 1e3, M: 1e6, G: 1e9, T: 1e12 }

const humanNumber = (text: string): number =>
  leadingNumber(text) * (HUMAN[/[KMGT]/i.exec(text)?.[0].toUpperCase() ?? ''] ?? 1)

function compareVersions(left: string, right: string): number {
  const parts = left.match(/\d+|\D+/g) ?? []
  const others = right.match(/\d+|\D+/g) ?? []
  for (let i = 0; i < Math.max(parts.length, others.length); i++) {
    const [part = '', other = ''] = [parts[i], others[i]]
    const order = /^\d/.test(part) && /^\d/.test(other) ? Number(part) - Number(other) : compareTexts(part, other)
    if (order !== 0) return order
  }
  return 0
}

function compareBy(flags: string, left: string, right: string): number {
  const sign = flags.includes('r') ? -1 : 1
  if (flags.includes('n')) return sign * (leadingNumber(left) - leadingNumber(right))
  if (flags.includes('h')) return sign * (humanNumber(left) - humanNumber(right))
  if (flags.includes('V')) return sign * compareVersions(left, right)
  if (flags.includes('f')) return sign * compareTexts(left.toLowerCase(), right.toLowerCase())
  return sign * compareTexts(left, right)
}

/** `sort -c`: reports the first line that is out of order. */
function checkSorted({ name, text }: NamedText, compare: (a: string, b: string) => number): CommandResult {
  const lines = linesOf(text)
  const at = lines.findIndex((line, index) => index > 0 && compare(lines[index - 1]!, line) > 0)
  return at < 0 ? {} : { err: `sort: ${name}:${at + 1}: disorder: ${lines[at]}\n`, code: 1 }
}

export const sort = filter({
  description: 'Sort lines.',
  unreadable: 2,
  grammar: {
    flags: 'rnufhVsbc',
    values: 'kto',
    long: {
      reverse: 'r',
      'numeric-sort': 'n',
      unique: 'u',
      check: 'c',
      key: 'k',
      'field-separator': 't',
      'version-sort': 'V',
      'human-numeric-sort': 'h',
    },
  },
  run: (texts, { flags, values }) => {
    const global = [...flags].join('')
    const key = values.k === undefined ? undefined : sortKeyOf(values.k)
    const part = (line: string) =>
      key
        ? fieldsOf(line, values.t)
            .slice(key.from - 1, key.to)
            .join(values.t ?? ' ')
        : line
    const orderFlags = key?.flags || global
    const last =
      flags.has('s') || flags.has('u')
        ? () => 0
        : (a: string, b: string) => compareBy(global.replace(/[^r]/g, ''), a, b)
    const compare = (a: string, b: string) => compareBy(orderFlags, part(a), part(b)) || last(a, b)
    if (flags.has('c')) return checkSorted(texts[0]!, compare)
    const sorted = allLines(texts).toSorted(compare)
    const same = (a: string, b: string | undefined) => b !== undefined && compareBy(orderFlags, part(a), part(b)) === 0
    return { out: joinLines(flags.has('u') ? sorted.filter((line, at) => !same(line, sorted[at - 1])) : sorted) }
  },
})

export const uniq = filter({
  description: 'Print each run of equal lines once.',
  grammar: { flags: 'cdui', long: { count: 'c', repeated: 'd', unique: 'u', 'ignore-case': 'i' } },
  run: (texts, { flags }) => {
    const runs: { line: string; count: number }[] = []
    const same = (a: string, b: string) => (flags.has('i') ? a.toLowerCase() === b.toLowerCase() : a === b)
    for (const line of allLines(texts)) {
      const last = runs.at(-1)
      if (last && same(last.line, line)) last.count++
      else runs.push({ line, count: 1 })
    }
    const selectedRuns = runs.filter(({ count }) => (!flags.has('d') || count > 1) && (!flags.has('u') || count === 1))
    return {
      out: joinLines(
        selectedRuns.map(({ line, count }) => (flags.has('c') ? `${String(count).padStart(7)} ${line}` : line)),
      ),
    }
  },
})

/** Parses a list such as `1,3-5,7-` into a predicate on 1-based positions. */
function positions(list: string): (position: number) => boolean {
  const ranges = list.split(',').map((range) => {
    const [from = '', to] = range.split('-')
    return [
      from === '' ? 1 : Number(from),
      to === undefined ? Number(from) : to === '' ? Number.POSITIVE_INFINITY : Number(to),
    ] as const
  })
  return (position) => ranges.some(([from, to]) => position >= from && position <= to)
}

export const cut = streaming(
  filter({
    description: 'Print parts of lines: fields (-f, with -d DELIMITER) or characters (-c).',
    grammar: {
      flags: 'sC',
      values: 'dfcbo',
      long: {
        delimiter: 'd',
        fields: 'f',
        characters: 'c',
        bytes: 'b',
        'output-delimiter': 'o',
        complement: 'C',
        'only-delimited': 's',
      },
    },
    run: (texts, { values, flags }) => {
      const list = values.f ?? values.c ?? values.b
      if (list === undefined)
        return {
          err: "cut: you must specify a list of bytes, characters, or fields\nTry 'cut --help' for more information.\n",
          code: 1,
        }
      const isListed = positions(list)
      const isSelected = (position: number) => isListed(position) !== flags.has('C')
      const delimiter = values.d ?? '\t'
      const pick = (line: string) => {
        if (values.f === undefined) return [...line].filter((_letter, at) => isSelected(at + 1)).join('')
        const fields = line.split(delimiter)
        return fields.length === 1
          ? line
          : fields.filter((_field, at) => isSelected(at + 1)).join(values.o ?? delimiter)
      }
      const lines = allLines(texts).filter((line) => !flags.has('s') || line.includes(delimiter))
      return { out: joinLines(lines.map(pick)) }
    },
  }),
  EACH_LINE,
)

const CLASSES: Readonly<Record<string, string>> = {
  lower: 'abcdefghijklmnopqrstuvwxyz',
  upper: 'ABCDEFGHIJKLMNOPQRSTUVWXYZ',
  digit: '0123456789',
  space: ' \t\n\r\v\f',
  punct: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~',
}

/** Expands a set such as `a-z`, `[:upper:]` or `\n` to its characters. */
function expandSet(set: string): string[] {
  const plain = set
    .replace(
      /\[:(\w+):\]/g,
      (_whole, name) =>
        CLASSES[name] ??
        (name === 'alpha' ? CLASSES.upper! + CLASSES.lower! : CLASSES.upper! + CLASSES.lower! + CLASSES.digit!),
    )
    .replace(/\\([0-7]{1,3})/g, (_whole, digits) => String.fromCharCode(Number.parseInt(digits, 8)))
    .replace(/\\([nrt\\])/g, (_whole, char) => ({ n: '\n', r: '\r', t: '\t', '\\': '\\' })[char as 'n'])
  const chars: string[] = []
  for (let i = 0; i < plain.length; i++) {
    if (plain[i + 1] !== '-' || i + 2 >= plain.length) chars.push(plain[i]!)
    else {
      for (let code = plain.charCodeAt(i); code <= plain.charCodeAt(i + 2); code++)
        chars.push(String.fromCharCode(code))
      i += 2
    }
  }
  return chars
}

const translate = (text: string, flags: ReadonlySet<string>, first: string, second: string | undefined): string => {
  const from = expandSet(first)
  const to = second === undefined ? [] : expandSet(second)
  const inSet = (char: string) => from.includes(char) !== flags.has('c')
  const changed = [...text].flatMap((char) => {
    if (!inSet(char)) return [char]
    if (flags.has('d')) return []
    if (to.length === 0) return [char]
    return [flags.has('c') ? to.at(-1)! : to[Math.min(from.indexOf(char), to.length - 1)]!]
  })
  if (!flags.has('s')) return changed.join('')
  const squeezed = new Set(to.length > 0 ? to : from)
  return changed.filter((char, at) => char !== changed[at - 1] || !squeezed.has(char)).join('')
}

/** tr reads only stdin; its operands are sets. */
export const tr = streaming(
  filter({
    description: 'Translate (SET1 SET2), delete (-d SET1) or squeeze (-s) characters of standard input.',
    grammar: { flags: 'dsc', long: { delete: 'd', 'squeeze-repeats': 's', complement: 'c' } },
    leadingOperands: ({ operands }) => Math.max(operands.length, 1),
    run: (texts, { flags, operands: [first = '', second] }) => ({
      out: translate(allText(texts), flags, first, second),
    }),
  }),
  EACH_LINE,
)

export const paste = filter({
  description: 'Join lines of files side by side; -s one file after another, -d DELIMITER.',
  grammar: { flags: 's', values: 'd', long: { serial: 's', delimiters: 'd' } },
  run: (texts, { flags, values }) => {
    const delimiter = (values.d ?? '\t').replace('\\n', '\n').replace('\\t', '\t')
    const shares = texts.filter(({ name }) => name === '-').length
    let share = 0
    const columns = texts.map(({ name, text }) => {
      const own = name === '-' ? share++ : undefined
      return linesOf(text).filter((_line, at) => own === undefined || at % shares === own)
    })
    if (flags.has('s')) return { out: joinLines(columns.map((lines) => lines.join(delimiter))) }
    const rows = Array.from({ length: Math.max(0, ...columns.map((lines) => lines.length)) }, (_, at) =>
      columns.map((lines) => lines[at] ?? '').join(delimiter),
    )
    return { out: joinLines(rows) }
  },
})

export const column = filter({
  description: 'Line up columns (-t), separated by blanks or by -s SEPARATOR.',
  grammar: { flags: 't', values: 's' },
  run: (texts, { values }) => {
    const rows = allLines(texts).map((line) => fieldsOf(line, values.s))
    const widths = rows.reduce<number[]>(
      (widest, row) => row.map((cell, at) => Math.max(cell.length, widest[at] ?? 0)).concat(widest.slice(row.length)),
      [],
    )
    const line = (row: readonly string[]) =>
      row.map((cell, at) => (at < row.length - 1 ? cell.padEnd(widths[at]! + 2) : cell)).join('')
    return { out: joinLines(rows.map(line)) }
  },
})

/** Shows tabs as `^I` and line ends as `$`. */
const showInvisibles = (line: string, ends: boolean, tabs: boolean): string =>
  (tabs ? line.replaceAll('\t', '^I') : line) + (ends ? '$' : '')

export const cat = filter({
  description: 'Print files, or standard input.',
  grammar: {
    flags: 'nAbeEstTuv',
    long: {
      number: 'n',
      'number-nonblank': 'b',
      'show-all': 'A',
      'show-ends': 'E',
      'show-tabs': 'T',
      'squeeze-blank': 's',
    },
  },
  run: (texts, { flags }) => {
    if (flags.size === 0) return { out: allText(texts) }
    const has = (...names: readonly string[]) => names.some((name) => flags.has(name))
    const [ends, tabs] = [has('A', 'e', 'E'), has('A', 't', 'T')]
    let number = 0
    const isNumbered = (line: string) => (has('b') ? line !== '' : has('n'))
    const lines = linesOf(allText(texts)).filter((line, at, all) => !has('s') || line !== '' || all[at - 1] !== '')
    const shown = lines.map(
      (line) => (isNumbered(line) ? `${String(++number).padStart(6)}\t` : '') + showInvisibles(line, ends, tabs),
    )
    const isOpen = !allText(texts).endsWith('\n')
    return { out: isOpen ? joinLines(shown).replace(/\$?\n$/, '') : joinLines(shown) }
  },
})
