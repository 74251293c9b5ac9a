/**
 * Finds the call that gave a Helm named template something other than the root context, the object with `.Values` and `.Release`. Each
 * step of an error's trace passes on the dot, `$` or something else, and `with` and `range` change what the dot is.
 */
import type { TemplateCall, TemplatePosition } from '../../model/findings/helm-error.ts'

const BLOCK_KEYWORD = /\{\{-?\s*(if|with|range|define|block|else with|else|end)\b/g

/** Whether a position is in the body of `with` or `range`. */
function isDotRebound(text: string, { line = 1, column = 0 }: TemplatePosition): boolean {
  const lines = text.split('\n', line)
  const before = [...lines.slice(0, -1), lines.at(-1)?.slice(0, column)].join('\n')
  const open: string[] = []
  for (const [, keyword = ''] of before.slice(0, before.lastIndexOf('{{')).matchAll(BLOCK_KEYWORD)) {
    if (keyword === 'end' || keyword.startsWith('else')) open.pop()
    if (keyword !== 'end') open.push(keyword)
  }
  return open.some((keyword) => keyword === 'range' || keyword.endsWith('with'))
}

/** The innermost step of a trace that changes the context. It is the failing action itself if that is inside `with` or `range`. */
export const stepThatChangedContext = (
  trace: readonly TemplateCall[],
  textOf: (helmPath: string) => string,
): TemplatePosition | undefined =>
  trace.findLast(
    (step) => step.context === 'other' || (step.context === 'dot' && isDotRebound(textOf(step.helmPath), step)),
  )
