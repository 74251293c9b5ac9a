/** Records that a command sends the output of other commands, or the contents of files, to the cluster. */
import type { Doubt } from '../../model/findings/doubt.ts'
import { objectsInText, recordObjects } from './created-objects.ts'
import { sourceAt, withSubstitutedOutputs } from './outputs.ts'
import { type Call, type Output, placeOf, textOutput } from './reading.ts'
import { recordSource } from './sources.ts'
import { hasUnknown, unknown } from './unknowns.ts'

interface Applying {
  /** The tool and its subcommand. */
  readonly name: string
  readonly namespace?: string | undefined
  readonly requiresNamespace?: boolean
  readonly doubts?: readonly Doubt[]
  readonly isRecursive?: boolean
  readonly isDryRun?: boolean
}

function applyOutput(call: Call, output: Output, applying: Applying): void {
  const { name, namespace, requiresNamespace, isRecursive, isDryRun } = applying
  const place = placeOf(call)
  if ('source' in output) {
    const own = output.type === 'file' ? { place, name, isRecursive } : {}
    const { source } = output
    const doubts = [...(source.doubts ?? []), ...(applying.doubts ?? [])]
    const inNamespace = source.namespace === undefined && { namespace, requiresNamespace }
    recordSource(call, { ...source, ...own, ...inNamespace, isDryRun, doubts })
  } else if (output.type === 'text' && !/\bkind"?:/.test(output.text)) {
    if (hasUnknown(output.text)) recordSource(call, { ...sourceAt(call, unknown('input')), name, isDryRun })
  } else if (!isDryRun)
    recordObjects(call, output.type === 'text' ? objectsInText(call, output.text, namespace) : [output], namespace)
}

/** No outputs are an input of which nothing is known. */
export function apply(call: Call, outputs: readonly Output[], applying: Applying): void {
  const inputs = outputs.length > 0 ? withSubstitutedOutputs(call, outputs) : textOutput(unknown('input'))
  for (const output of inputs) applyOutput(call, output, applying)
}
