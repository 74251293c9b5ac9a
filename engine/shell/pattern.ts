/** Glob patterns (`*`, `?`, `[a-z]`) for file names, `case`, `${name%pattern}` and `[[ == ]]`. */

const SPECIAL = /[.+^${}()|\\/]/

/** An invalid range such as `[z-a]` matches nothing. */
function validCharacterClass(set: string): string {
  return isValidRegExp(set) ? set : '(?!)'
}

export function isValidRegExp(source: string): boolean {
  try {
    return Boolean(new RegExp(source))
  } catch {
    return false
  }
}

/** Converts a glob to a regular expression source. `quoted` marks the literal characters. */
export function patternSource(pattern: string, quoted: readonly boolean[] = []): string {
  let source = ''
  for (let i = 0; i < pattern.length; i++) {
    const char = pattern.charAt(i)
    const close = char === '[' ? pattern.indexOf(']', i + 2) : -1
    if (quoted[i]) source += char.replace(/[.*+?^${}()|[\]\\/]/, '\\$&')
    else if (char === '*') source += '[^]*'
    else if (char === '?') source += '[^]'
    else if (close > 0) {
      const set = pattern.slice(i, close + 1).replace(/^\[!/, '[^')
      source += validCharacterClass(set.replace(/\\/g, '\\\\'))
      i = close
    } else source += char === '[' ? '\\[' : char.replace(SPECIAL, '\\$&')
  }
  return source
}

export const matchesPattern = (text: string, pattern: string, quoted?: readonly boolean[]): boolean =>
  new RegExp(`^${patternSource(pattern, quoted)}$`).test(text)

/** `${name#pattern}` and `${name##pattern}`. */
export function withoutPrefix(text: string, pattern: string, longest: boolean): string {
  const whole = new RegExp(`^${patternSource(pattern)}$`)
  const lengths = Array.from({ length: text.length + 1 }, (_, length) => length)
  const length = (longest ? lengths.reverse() : lengths).find((count) => whole.test(text.slice(0, count)))
  return length === undefined ? text : text.slice(length)
}

/** `${name%pattern}` and `${name%%pattern}`. */
export function withoutSuffix(text: string, pattern: string, longest: boolean): string {
  const whole = new RegExp(`^${patternSource(pattern)}$`)
  const starts = Array.from({ length: text.length + 1 }, (_, start) => start)
  const start = (longest ? starts : starts.reverse()).find((at) => whole.test(text.slice(at)))
  return start === undefined ? text : text.slice(0, start)
}

/** `${name/pattern/word}` and `${name//pattern/word}`. */
export const replacePattern = (text: string, pattern: string, word: string, all: boolean): string =>
  text.replace(new RegExp(patternSource(pattern).replaceAll('[^]*', '[^]*?'), all ? 'g' : ''), () => word)
