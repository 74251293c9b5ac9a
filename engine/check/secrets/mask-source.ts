/** The lines of a source file that a report may quote. The file may be a template or invalid YAML, so it is judged by its text. */
import { MASK, maskCredentials } from './credentials.ts'
import type { Secrets } from './secrets.ts'

export const isSeparator = (line: string): boolean => /^---(\s|$)/.test(line)

/** Each document starts with its separator. */
function documentsOf(lines: readonly string[]): readonly (readonly string[])[] {
  const starts = lines.flatMap((line, index) => (index === 0 || isSeparator(line) ? [index] : []))
  return starts.map((start, index) => lines.slice(start, starts[index + 1]))
}

/** References to Secrets have no data. */
const holdsSecret = (document: string): boolean =>
  /\bkind["']?\s*(?::\s*)?["']?Secret(List)?\b|\bstringData\b|\bsecretGenerator\b/i.test(document) &&
  /\b(data|stringData|literals)\b|^kind:\s*["']?Secret/im.test(document)

/** A file of values, or an object that passes values to a chart or a template. */
const holdsValues = (document: string): boolean =>
  !/^kind:/m.test(document) || /\b(?:values|valuesObject|substitute|parameters):\s*(?:[{|>]|$)/m.test(document)

/** What precedes the value of a line: indentation, list markers and a key. */
const KEY = /^\s*(?:- +)*(?:["']?[\w./-]+["']?:\s+)?/

/** A chart may put a value into a Secret as a part of a longer text, or under a key that does not look secret. */
function withoutInput(line: string, secrets: Secrets): string {
  const key = KEY.exec(line)![0]
  const [value = ''] = line.slice(key.length).split(' #')
  return secrets.containsSecret(value.trim().replace(/^(["'])(.*)\1$/, '$2')) ? key + MASK : line
}

/** Lines keep their numbers. Those of a document that holds a Secret are empty. */
export function maskSource(file: string, text: string, secrets: Secrets): readonly string[] {
  // Environment files hold the values of generated Secrets.
  if (/\.(env|properties)\b[^/]*$/.test(file)) return []
  return documentsOf(text.split(/\r\n?|\n/)).flatMap((lines) => {
    const document = lines.join('\n')
    if (holdsSecret(document)) return lines.map((line) => (isSeparator(line) ? '---' : ''))
    const masked = maskCredentials(secrets.mask(document).split('\n'))
    return holdsValues(document) ? masked.map((line) => withoutInput(line, secrets)) : masked
  })
}
