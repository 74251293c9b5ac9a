/** Works out which fields the script of `sed`, `perl` or `yq` can change. A script of any other form than these can change anything. */
import { ONLY_IMAGES, type Reach } from '../../model/doubt.ts'
import { replaceUnknowns } from './unknowns.ts'

/** `s/PATTERN/REPLACEMENT/g`, with any delimiter. */
const SUBSTITUTION = /\s*s([^\w\s\\])((?:\\.|(?!\1)[^\\\n])*)\1((?:\\.|(?!\1)[^\\\n])*)\1[g\d]*\s*;?/gy

const MAX_SCRIPT_LENGTH = 2000

/** The words that every match of a regular expression has: `image:` and `web` for `image: .*web`. */
function requiredWords(pattern: string): readonly string[] {
  // An alternative or an optional group requires nothing, and the removal of a `#` adds a field.
  if (/\||\)\\?[*?{]|#(?!\{|$)|^\W*#/.test(pattern.replace(/#\{([\w.]+)\}#?/g, '$1'))) return []
  const literal = replaceUnknowns(pattern, () => ' ').replace(/\[[^\]]*\]+|\\\w|.\\?(?:[*?]|\{[\d,]+\\?\})/g, ' ')
  return literal.match(/\w[\w-]*:?/g) ?? []
}

export function substitutionReach(scripts: readonly string[]): Reach | undefined {
  const script = scripts.join(';')
  if (script.length > MAX_SCRIPT_LENGTH || script.replace(SUBSTITUTION, '').trim() !== '') return undefined
  const fields = [...script.matchAll(SUBSTITUTION)].map(([, , pattern, replacement]) =>
    /\\n/.test(replacement!) ? [] : requiredWords(pattern!),
  )
  return fields.length > 0 && fields.every(({ length }) => length > 0) ? { fields } : undefined
}

/** `.spec.template.spec.containers[0].image = "web:2"` */
export const assignmentReach = (expression: string): Reach | undefined =>
  /^[\w.[\]]+\.(?:image|newTag|newName) ?=[^|=]*$/.test(expression) ? ONLY_IMAGES : undefined
