/**
 * Works out which fields the script of `sed`, `perl` or `yq` can change, so that only the errors that depend on those are in doubt.
 *
 * `sed 's/TAG/1.2/'` affects the fields with the text `TAG`, and a `yq` expression that assigns an image affects only images. A script of
 * any other form than those below can change anything.
 */
import { ONLY_IMAGES, type Reach } from '../../model/findings/doubt.ts'
import { replaceUnknowns } from './unknowns.ts'

/** `s/PATTERN/REPLACEMENT/g`, with any delimiter, and perhaps after an address such as `/image:/`. */
const SUBSTITUTION =
  /\s*(?:\/([^/\n]*)\/ ?)?s([^\w\s\\])((?:\\.|(?!\2)[^\\\n])*)\2((?:\\.|(?!\2)[^\\\n])*)\2([gIi\d]*)\s*;?/gy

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
  const edits = [...script.matchAll(SUBSTITUTION)].map(
    ([, address = '', , pattern = '', replacement = '', flags = '']) => ({
      words:
        /\\n/.test(replacement) || (address && pattern.includes('#')) ? [] : [address, pattern].flatMap(requiredWords),
      replacesLine: /^[\^\\(]*\.\\?[*+]/.test(pattern),
      ignoresCase: /i/i.test(flags),
    }),
  )
  if (edits.length === 0 || edits.some(({ words }) => words.length === 0)) return undefined
  return {
    fields: edits.map(({ words }) => words),
    ...(edits.some(({ replacesLine }) => replacesLine) && { replacesLine: true }),
    ...(edits.some(({ ignoresCase }) => ignoresCase) && { ignoresCase: true }),
  }
}

/** `.spec.template.spec.containers[0].image = "web:2"` */
export const assignmentReach = (expression: string): Reach | undefined =>
  /^[\w.[\]]+\.(?:image|newTag|newName) ?=[^|=]*$/.test(expression) ? { ...ONLY_IMAGES, addsFields: true } : undefined
