/**
 * Tells whether a Helm template may print its whole context, as `{{ toJson . | sha256sum }}` does. Its output then depends on all files of
 * the chart and on the cluster's APIs, although it names neither `.Files` nor `.Capabilities`.
 * `--base` must then treat the release as changed if any of those files or APIs changes (`release-inputs.ts`).
 *
 * At the top of a template, both `.` and `$` are the context. From there it is followed through variables, as in `$root := .`, and through
 * functions such as `dict` and `omit`. Inside `with .Values.labels`, the dot is those labels, so the very common `toYaml .` there does not
 * count. Any named template is assumed to be called with the context.
 *
 * Left out: `toJson .root` in a named template whose caller passes `dict "root" $`, and `printf` in a named template, where it usually
 * formats a string. The result is false for these, so `--base` can miss a change that they print.
 */

import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { type Node, type Operand, type Pipeline, parseDefinitions } from '../../../lang/go-template/parser.ts'

/** Functions such as `toJson` and `mustToYaml`. It is matched against the name of a function, and against a whole file. */
const CONVERSION = /\b(?:to|mustTo)[A-Z]/

/** Functions such as `printf`. */
const FORMATTING = /\bprint/

/** These take the context, and return only text or one of its fields. */
const NARROWING_FUNCTIONS: readonly string[] = ['include', 'tpl', 'index', 'get', 'dig', 'hasKey']

/** Where the context is at one point of a template. A variable that has held it once counts until the end of the template. */
interface Scope {
  readonly isInDot: boolean
  readonly variables: Set<string>
  /** Whether `printf "%v" .` counts as printing the context. It does not in a named template. */
  readonly countsFormatting: boolean
  readonly onPrint: () => void
}

function operandHasContext(operand: Operand, scope: Scope): boolean {
  if (operand.kind === 'dot') return scope.isInDot
  if (operand.kind === 'variable') return operand.names.length === 0 && scope.variables.has(operand.name)
  if (operand.kind === 'pipeline') return followPipeline(operand.pipeline, scope)
  // A text may be a template for `tpl`.
  if (operand.kind === 'constant' && mayPrintContext(String(operand.value))) scope.onPrint()
  // A field is not the context, but its receiver may be a pipeline that prints it.
  if (operand.kind === 'chain') operandHasContext(operand.receiver, scope)
  return false
}

/** Returns whether the result may contain the context. */
function followPipeline({ calls, declares }: Pipeline, scope: Scope): boolean {
  let hasContext = false
  for (const { operands } of calls) {
    const [first] = operands
    const name = first.kind === 'function' ? first.name : ''
    const getsContext: boolean =
      operands.filter((operand) => operandHasContext(operand, scope)).length > 0 || hasContext
    if (getsContext && (CONVERSION.test(name) || (scope.countsFormatting && FORMATTING.test(name)))) scope.onPrint()
    hasContext = getsContext && !NARROWING_FUNCTIONS.includes(name)
  }
  if (hasContext) for (const variable of declares) scope.variables.add(variable)
  return hasContext
}

function followNodes(nodes: readonly Node[], scope: Scope): void {
  for (const node of nodes) {
    const hasContext = 'pipeline' in node && node.pipeline !== undefined && followPipeline(node.pipeline, scope)
    if (!('body' in node)) continue
    followNodes(node.body, node.kind === 'if' ? scope : { ...scope, isInDot: hasContext })
    followNodes(node.otherwise, scope)
  }
}

export function mayPrintContext(text: string): boolean {
  // Most files have none of those functions, and need not be parsed.
  if (!text.includes('{{') || !(CONVERSION.test(text) || FORMATTING.test(text))) return false
  const definitions = catchTemplateOrLimitError(() => parseDefinitions({ name: '', text }, () => true))
  // A values file need not parse as a whole, although `tpl` can render one of its values.
  if (isTemplateError(definitions)) return CONVERSION.test(text)
  let isPrinted = false
  const onPrint = (): void => {
    isPrinted = true
  }
  for (const { name, nodes } of definitions)
    followNodes(nodes, { isInDot: true, variables: new Set(['$']), countsFormatting: name === '', onPrint })
  return isPrinted
}
