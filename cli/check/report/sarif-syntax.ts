/** The elements of the Static Analysis Results Interchange Format, version 2.1.0, with users' text escaped. */
import { createHash } from 'node:crypto'
import { isAbsolute } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Place } from '../../../engine/check/model/findings/finding.ts'
import { jsonText } from '../../process/printable.ts'
import { portablePath } from './paths.ts'

/** Braces would be placeholders (section 3.11.5), and `[text](target)` an embedded link (3.11.6). */
export function message(text: string): { readonly text: string } {
  const literal = text.replace(/[{}]/g, '$&$&')
  return { text: literal.includes('](') ? literal.replace(/[\\[\]]/g, '\\$&') : literal }
}

function artifactLocation(file: string) {
  const path = portablePath(file).replace(/\p{Cs}/gu, '\uFFFD')
  if (isAbsolute(path)) return { uri: pathToFileURL(path).href }
  return { uri: path.split('/').map(encodeURIComponent).join('/'), uriBaseId: '%SRCROOT%' }
}

export const location = ({ file, line, column }: Place) => ({
  physicalLocation: {
    artifactLocation: artifactLocation(file),
    region: { startLine: Math.max(line, 1), startColumn: Math.max(column, 1) },
  },
})

/** Results with the same identity are numbered in order. */
export function fingerprintsOf(identities: readonly (readonly (string | undefined)[])[]): readonly string[] {
  const counts = new Map<string, number>()
  return identities.map((identity) => {
    const hash = createHash('sha256').update(identity.join('\0')).digest('hex').slice(0, 32)
    counts.set(hash, (counts.get(hash) ?? 0) + 1)
    return `${hash}:${counts.get(hash)}`
  })
}

export const sarifLog = (run: object): string =>
  `${jsonText({ $schema: 'https://json.schemastore.org/sarif-2.1.0.json', version: '2.1.0', runs: [run] })}\n`
