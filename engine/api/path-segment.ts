/** Path segment name validation, which every object name must pass. */
import type { Format } from './validate/check.ts'

export const pathSegment: Format = (name) => {
  if (name === '.' || name === '..') return [`may not be '${name}'`]
  return ['/', '%'].filter((char) => name.includes(char)).map((char) => `may not contain '${char}'`)
}
