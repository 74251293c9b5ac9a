/** The text on which the result of a simulation depends: that of a file, or of the YAML files in a folder. */
import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

export function inputText(path: string): string {
  if (statSync(path).isFile()) return readFileSync(path, 'utf8')
  const names = globSync('*.yaml', { cwd: path }).sort()
  return JSON.stringify(names.map((name) => [name, inputText(join(path, name))]))
}
