/**
 * Tells from its text whether a Helm template may print its whole context, as `{{ toJson . | sha256sum }}` does. Its output then depends on
 * all files of the chart and on the cluster's APIs, although it names neither `.Files` nor `.Capabilities`.
 *
 * `$` is always the context. The dot is the context too, except in the body of a `with` or a `range`, where `toYaml .` is very common.
 */

const ACTION = /\{\{-?\s*((?:[^{}]|\{(?!\{)|\}(?!\}))*)\}\}/g

/** `toJson $` or `$ | toYaml`. */
const PRINTS_DOLLAR = /\bto[A-Z]\w* +\$ *[|)}-]|\$ *\| *to[A-Z]/

/** The same with a dot, in the text of one action. */
const PRINTS_DOT = /\bto[A-Z]\w* +\. *(?:[|)-]|$)|(?:^|[\s(])\. *\| *to[A-Z]/

const OPENS_BLOCK = /^(?:if|with|range|define|block)\b/

/** `with .` and `with $` leave the context in the dot. */
const MOVES_DOT = /^(?:else +)?(?:range\b|with\b(?! +[.$] *-?$))/

export function mayPrintContext(text: string): boolean {
  if (PRINTS_DOLLAR.test(text)) return true
  // For each open block, whether its current branch has moved the dot.
  const hasMovedDot: boolean[] = []
  for (const [, action = ''] of text.matchAll(ACTION)) {
    if (/^(?:else|end)\b/.test(action)) hasMovedDot.pop()
    if (!hasMovedDot.includes(true) && PRINTS_DOT.test(action)) return true
    if (OPENS_BLOCK.test(action) || /^else\b/.test(action)) hasMovedDot.push(MOVES_DOT.test(action))
  }
  return false
}
