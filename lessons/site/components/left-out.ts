/** Collects the `Left out:` paragraph from the header comment of each engine file. */

export interface LeftOutFile {
  readonly path: string
  readonly text: string
}

export interface ModuleOmissions {
  readonly module: string
  readonly files: readonly LeftOutFile[]
}

/** The text after `Left out:`, up to the next paragraph or the end of the comment. */
export function leftOutIn(text: string): string | undefined {
  const header = /^\/\*\*([\s\S]*?)\*\//.exec(text)?.[1] ?? ''
  const lines = header.split('\n').map((line) => line.replace(/^\s*\*? ?/, '').trim())
  const first = lines.findIndex((line) => line.startsWith('Left out:'))
  if (first < 0) return undefined
  const after = lines.findIndex((line, index) => index > first && (line === '' || line.startsWith('Upstream:')))
  return lines
    .slice(first, after < 0 ? undefined : after)
    .join(' ')
    .slice('Left out:'.length)
    .trim()
}

/** Groups the paragraphs by engine module, sorted by path. */
export function leftOut(texts: Readonly<Record<string, string>>): readonly ModuleOmissions[] {
  const modules = new Map<string, LeftOutFile[]>()
  for (const path of Object.keys(texts).sort()) {
    const text = leftOutIn(texts[path]!)
    if (text === undefined) continue
    const relativePath = path.slice(path.indexOf('engine/'))
    const module = relativePath.split('/').slice(0, 2).join('/')
    modules.set(module, [...(modules.get(module) ?? []), { path: relativePath, text }])
  }
  return [...modules].map(([module, files]) => ({ module, files }))
}
