/** `kubectl set selector`: sets the label selector of a Service. */
import { type TreeMap, withTreeAt } from '../../../std/tree.ts'
import type { Command, Ending, Invocation } from '../../command.ts'
import { ALL_FLAG, changeFlags, LOCAL_FLAG, RECORD_FLAG } from '../../flag-groups.ts'
import { dryRunOf, printerFor } from '../../printers/output.ts'
import { isRefusal, type Refusal, refuse, severalRefusals } from '../../refusal.ts'
import { FILENAME_FLAGS } from '../../targets.ts'
import { labelSelectorOf } from '../create/small.ts'
import { changeObjects, findTyped } from './change.ts'

interface Expression {
  readonly key: string
  readonly operator: string
  readonly values?: readonly string[]
}

function problemWith(object: TreeMap, selector: TreeMap): Refusal | undefined {
  if (object.kind !== 'Service') return refuse('setting a selector is only supported for Services')
  const expressions = selector.matchExpressions as unknown as readonly Expression[]
  const texts = expressions.map(({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`)
  return texts.length > 0 ? refuse(`match expression [${texts.join(' ')}] not supported on this object`) : undefined
}

function withSelector(object: TreeMap, selector: TreeMap, version: string): TreeMap {
  const changed = withTreeAt(object, ['spec', 'selector'], selector.matchLabels as TreeMap) as TreeMap
  return version ? (withTreeAt(changed, ['metadata', 'resourceVersion'], version) as TreeMap) : changed
}

/** The last argument is the selector; those before it are resources. */
function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const printer = printerFor(session, flags)
  if (isRefusal(printer)) return printer
  if (args.length === 0) return refuse('one selector is required')
  const selector = labelSelectorOf(args.at(-1)!)
  if (isRefusal(selector)) return selector
  const found = findTyped(invocation, args.slice(0, -1))
  if (isRefusal(found)) return found
  const refusals = changeObjects(
    invocation,
    found.targets,
    (object) => problemWith(object, selector) ?? withSelector(object, selector, flags.text('resource-version')),
    {
      dryRun,
      operation: 'selector updated',
      failure: '',
      isTerse: true,
      always: true,
    },
  )
  return isRefusal(refusals) ? refusals : severalRefusals(refusals)
}

export const setSelector: Command = {
  name: 'selector',
  usage: '(-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version]',
  short: 'Set the selector on a resource',
  examples: ["kubectl set selector service web 'app=web'"],
  flags: {
    ...ALL_FLAG,
    all: { kind: 'bool', help: 'All objects of these types in the namespace.' },
    ...changeFlags('kubectl-set'),
    filename: { kind: 'stringSlice', short: 'f', help: 'A file with the objects to change.' },
    ...LOCAL_FLAG,
    local: { kind: 'bool', help: 'Operate on the file without contacting the server.' },
    ...RECORD_FLAG,
    recursive: { kind: 'bool', short: 'R', default: 'true', help: FILENAME_FLAGS('').recursive!.help },
    kustomize: { kind: 'string', hidden: true, help: '' },
    'resource-version': { kind: 'string', help: 'Only if the object still has this version.' },
  },
  run,
}
