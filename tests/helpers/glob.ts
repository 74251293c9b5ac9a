/** `globSync` returns backslashes on Windows, which a test that takes paths apart does not expect. */
import { globSync } from 'node:fs'
import { sep } from 'node:path'

export const globWithSlashes = (pattern: string | string[], options: { readonly cwd?: string } = {}): string[] =>
  globSync(pattern, options).map((path) => path.replaceAll(sep, '/'))
