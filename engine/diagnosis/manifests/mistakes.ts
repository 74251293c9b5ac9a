/** Finds the mistakes in the text of a manifest. It needs no world, so that the editor can load it without the rest of the diagnosis. */

import type { ServedKind } from '../../api/schema.ts'
import { isMap } from '../../std/json-value.ts'
import { explainYaml } from '../../std/yaml/explain.ts'
import { splitYaml } from '../../std/yaml.ts'
import type { Mistake, MistakeAt } from '../causes/manifests/mistakes.ts'
import { bestRepair, type Draft, type Search } from './best-repair.ts'
import { fieldMistake } from './field-mistakes.ts'
import type { Lines } from './lines.ts'
import { type Flaw, isError, type Reading, readDocument } from './reading.ts'

export interface FoundMistake extends MistakeAt {
  /** The kind of the document, if it is known. */
  readonly served?: ServedKind | undefined
}

const MAX_MISTAKES = 20

/** The text that the search for repairs may parse for one file. After that, a mistake is described without its repair. */
const MAX_SEARCHED_CHARACTERS = 500_000

/** No repair is needed to be sure of these. */
function evidentMistake(lines: Lines, flaw: Flaw): MistakeAt | undefined {
  if (flaw.type !== 'syntax') return undefined
  const { line, mistake: type } = explainYaml(lines.join('\n'), flaw)
  return type === 'code-fence' || type === 'tab' || type === 'template' ? { line, mistake: { type } } : undefined
}

/** The key with which a second object starts in the same document. */
function secondObject({ root, flaws }: Reading): { readonly line: number; readonly key: string } | undefined {
  const repeated = flaws.flatMap((flaw) =>
    flaw.type === 'duplicate' && flaw.duplicate.key.column === root?.column ? [flaw.duplicate] : [],
  )
  const names = repeated.map(({ name }) => name)
  const isObject = names.includes('kind') && (names.includes('metadata') || names.includes('apiVersion'))
  return isObject ? { line: repeated[0]!.key.line, key: repeated[0]!.name } : undefined
}

/** A misspelt name, or `matchLabels` in a Service, is a likelier mistake than any layout in which it would fit. */
function needsNoRepair(mistake: Mistake | undefined, line: string): boolean {
  if (mistake?.type === 'selector-form') return !mistake.needsMatchLabels
  // `-name` and a name after a no-break space resemble a field too.
  const isLayout = /^ *-\w|[\u00a0\u2002-\u200a\u3000]/.test(line)
  return !isLayout && ['misspelt-field', 'misspelt-kind', 'misspelt-value'].includes(mistake?.type ?? '')
}

function documentMistakes(lines: Lines, firstLine: number, search: Search, room: number): readonly FoundMistake[] {
  const found: FoundMistake[] = []
  const explained = new Set<string>()
  const idOf = (flaw: Pick<Flaw, 'line' | 'type'>): string => `${flaw.line} ${flaw.type}`
  let draft: Draft = { lines, reading: readDocument(lines, search.kinds) }
  const add = ({ line, mistake }: MistakeAt): void => {
    const inFile = mistake.type === 'indentation' ? { ...mistake, lastLine: firstLine - 1 + mistake.lastLine } : mistake
    found.push({ line: firstLine - 1 + line, mistake: inFile, served: draft.reading.served })
  }
  while (found.length < room) {
    const second = secondObject(draft.reading)
    if (second) {
      add({ line: second.line, mistake: { type: 'missing-separator', key: second.key } })
      break
    }
    const open = draft.reading.flaws.filter((flaw) => !explained.has(idOf(flaw)))
    const flaw = open.find(isError) ?? (draft.reading.flaws.some(isError) ? undefined : open[0])
    if (!flaw) break
    explained.add(idOf(flaw))
    const evident = evidentMistake(draft.lines, flaw)
    const mistake = fieldMistake(flaw, draft.reading, draft.lines, firstLine)

    const isPlain = needsNoRepair(mistake, draft.lines[flaw.line - 1]!)
    const repair = evident || isPlain ? undefined : bestRepair(draft, flaw, search)
    if (repair) {
      draft = repair
      // The repair of a value leaves a placeholder, which is not the user's mistake.
      explained.add(idOf({ line: repair.line, type: 'undecodable' }))
    }
    const named = evident ?? repair ?? (mistake && { line: flaw.line, mistake })
    if (named) add(named)
  }
  return found
}

function definedGroupOf({ object }: Reading): readonly string[] {
  const group = object?.kind === 'CustomResourceDefinition' && isMap(object.spec) ? object.spec.group : undefined
  return typeof group === 'string' ? [group] : []
}

/**
 * The mistakes in the order in which to correct them.
 *
 * @param served The kinds of the cluster, with those of its CustomResourceDefinitions.
 */
export function manifestMistakes(text: string, served: readonly ServedKind[]): readonly FoundMistake[] {
  const definedGroups: string[] = []
  const search: Search = { kinds: { served, definedGroups }, charactersLeft: MAX_SEARCHED_CHARACTERS }
  const found: FoundMistake[] = []
  for (const part of splitYaml(text)) {
    if (found.length >= MAX_MISTAKES) break
    const lines = part.text.replace(/\n$/, '').split(/[\n\r\x85]/)
    found.push(...documentMistakes(lines, part.firstLine, search, MAX_MISTAKES - found.length))
    if (part.text.includes('CustomResourceDefinition'))
      definedGroups.push(...definedGroupOf(readDocument(lines, search.kinds)))
  }
  return found
}
