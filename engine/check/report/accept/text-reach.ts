/** Compares the `Reach` of a doubt with the text of a file, for the findings that no field of an object explains. */
import { readManifests } from '../../load/files/read-manifests.ts'
import type { Reach } from '../../model/findings/doubt.ts'
import type { Place } from '../../model/findings/finding.ts'

export const hasWords = ({ ignoresCase }: Reach, text: string, words: readonly string[]): boolean =>
  words.every((word) => (ignoresCase ? text.toLowerCase().includes(word.toLowerCase()) : text.includes(word)))

export const reachesText = (reach: Reach, text: string): boolean =>
  reach.fields?.some((words) => hasWords(reach, text, words)) ?? true

export const mayChangeKey = (reach: Reach, key: string): boolean =>
  reach.fields?.flat().some((word) => hasWords(reach, `${key}:`, [word])) ?? true

/** Whether a line of a template is in a block that may depend on an unknown value. A variable or a helper may hold any value. */
export function mayBeLeftOut({ chartValues = [] }: Reach, lines: readonly string[], { line, column }: Place): boolean {
  const before = [...lines.slice(0, line - 1), lines[line - 1]?.slice(0, column)].join('\n')
  const open: string[] = []
  for (const [action, keyword] of before.matchAll(/\{\{-?\s*(if|with|range|define|block|else|end)\b[^}]*/g)) {
    if (keyword === 'end') open.pop()
    else open.push(keyword === 'else' ? `${open.pop()} ${action}` : action)
  }
  const conditions = open.join(' ')
  return chartValues.some((path) => conditions.includes(path.at(-1)!) || /\$\w|\binclude\b/.test(conditions))
}

/** The parser may report an error far from its cause, so the file is also read without the text that the edit reaches. */
export function mayRepairSyntax(reach: Reach, lines: readonly string[], { file, line }: Place): boolean {
  if (lines.slice(Math.max(0, line - 3), line + 2).some((text) => reachesText(reach, text))) return true
  const edited = lines.map((text) => (reachesText(reach, text) ? (/^[ -]*[\w./]+:/.exec(text)?.[0] ?? '') : text))
  return !readManifests(edited.join('\n'), file).findings.some(({ place }) => place.line === line)
}
