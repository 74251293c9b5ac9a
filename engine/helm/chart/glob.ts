/**
 * Globs of `.Files.Glob` and .helmignore: `*`, `**`, `?`, `[a-z]`, `[!a-z]` and `{a,b}`.
 *
 * Upstream: github.com/gobwas/glob, path/filepath.Match
 */
import { RE2JS } from 're2js'

const TOKEN = /\\.|\*\*|\[[^\]]+\]|./gsu
const WILDCARDS: Readonly<Record<string, string>> = { '**': '.*', '*': '[^/]*', '?': '[^/]', '[': '[' }

/** A pattern to match whole paths against, or undefined if the glob is invalid. */
export function globPattern(glob: string): RE2JS | undefined {
  let depth = 0
  const source = glob.replace(TOKEN, (token) => {
    if (token === '{') depth++
    if (token === '{') return '(?:'
    if (depth > 0 && token === ',') return '|'
    if (token === '}' && depth-- > 0) return ')'
    return (
      WILDCARDS[token] ?? (token.startsWith('[') ? token.replace(/^\[!/, '[^') : RE2JS.quote(token.replace(/^\\/, '')))
    )
  })
  try {
    return RE2JS.compile(source, RE2JS.DOTALL)
  } catch {
    return undefined
  }
}
