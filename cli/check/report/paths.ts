/** File paths as code hosts expect them. */
import { isAbsolute, relative, resolve, sep } from 'node:path'

/** Relative to the working directory, with forward slashes. An absolute path outside it stays absolute. */
export function portablePath(file: string): string {
  const fromHere = relative('.', resolve(file))
  const isOutside = fromHere.split(sep)[0] === '..' || isAbsolute(fromHere)
  return (isOutside && isAbsolute(file) ? file : fromHere || '.').split(sep).join('/')
}
