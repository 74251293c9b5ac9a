/**
 * Splits a YAML stream at its `---` lines before anything is parsed.
 *
 * Upstream: k8s.io/apimachinery/pkg/util/yaml (YAMLReader)
 */

export interface YamlPart {
  /** One document. It always ends with a line feed. */
  readonly text: string
  /** The line of the stream on which `text` starts, counted from one. */
  readonly firstLine: number
  /** Content that follows `---` on the same line. `text` starts with it. kubectl rejects such a separator. */
  readonly onSeparatorLine?: string
}

function countLines(text: string): number {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return count
}

/** Returns the documents that are not blank. */
export function splitYaml(source: string): readonly YamlPart[] {
  const stream = source
    .replace(/^\ufeff/, '')
    .replaceAll('\r\n', '\n')
    .replace(/\n?$/, '\n')
  const [first = '', ...others] = `\n${stream}`.split('\n---')
  const parts: YamlPart[] = [{ text: `${first}\n`.slice(1, others.length === 0 ? -1 : undefined), firstLine: 1 }]
  let line = countLines(first) + 1
  for (const [index, chunk] of others.entries()) {
    const text = index === others.length - 1 ? chunk : `${chunk}\n`
    const bodyStart = text.indexOf('\n') + 1
    const rest = text.slice(0, bodyStart).trim()
    const isBare = rest === '' || rest.startsWith('#')
    parts.push(
      isBare ? { text: text.slice(bodyStart), firstLine: line + 1 } : { text, firstLine: line, onSeparatorLine: rest },
    )
    line += countLines(text)
  }
  return parts.filter(({ text }) => /\S/.test(text))
}
