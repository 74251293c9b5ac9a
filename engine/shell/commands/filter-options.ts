/**
 * The options of the commands that often end a pipeline. `engine/images/stand-in/harmless-filter.ts` uses them too, for example to read
 * the `sort -k 2` in the probe `curl localhost | sort -k 2`. They have a file of their own so that a page can do that without downloading
 * the code of `sort`.
 *
 * If you add an option that can make its command fail or wait, such as `sort -c`, also add it to `riskyOptions` in `harmless-filter.ts`.
 */
import type { OptionSpec } from './arguments.ts'

export const CAT: OptionSpec = {
  flags: 'nAbeEstTuv',
  long: {
    number: 'n',
    'number-nonblank': 'b',
    'show-all': 'A',
    'show-ends': 'E',
    'show-tabs': 'T',
    'show-nonprinting': 'v',
    'squeeze-blank': 's',
  },
}

/** The real `cut` has no `-C` or `-o`. Those letters stand for long options that have no short form. */
export const CUT: OptionSpec = {
  flags: 'sCz',
  values: 'dfcbo',
  long: {
    delimiter: 'd',
    fields: 'f',
    characters: 'c',
    bytes: 'b',
    'output-delimiter': 'o',
    complement: 'C',
    'only-delimited': 's',
    'zero-terminated': 'z',
  },
}

export const HEAD: OptionSpec = {
  flags: 'qv',
  values: 'nc',
  long: { lines: 'n', bytes: 'c', quiet: 'q', silent: 'q', verbose: 'v' },
}

export const SORT: OptionSpec = {
  flags: 'rnufhVsbcCdgMz',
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
    'general-numeric-sort': 'g',
    'month-sort': 'M',
    'ignore-case': 'f',
    'ignore-leading-blanks': 'b',
    stable: 's',
    output: 'o',
    'zero-terminated': 'z',
  },
}

export const TAIL: OptionSpec = { flags: 'qvfF', values: 'nc', long: { ...HEAD.long, follow: 'f' } }

export const TEE: OptionSpec = { flags: 'a', long: { append: 'a' } }

export const UNIQ: OptionSpec = {
  flags: 'cdDui',
  values: 'fsw',
  long: {
    count: 'c',
    repeated: 'd',
    unique: 'u',
    'ignore-case': 'i',
    'skip-fields': 'f',
    'skip-chars': 's',
    'check-chars': 'w',
  },
}

export const WC: OptionSpec = {
  flags: 'lwcmL',
  long: { lines: 'l', words: 'w', bytes: 'c', chars: 'm', 'max-line-length': 'L' },
}
