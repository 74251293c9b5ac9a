/** `kubectl set selector`: sets the label selector of a Service. */
import { type JsonObject, withJsonAtPath } from '../../../std/json-value.ts'
import type { Command, CommandResult, Invocation } from '../../command.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError } from '../../errors.ts'
import { ALL_FLAG, LOCAL_FLAG, mutationFlags, RECORD_FLAG } from '../../flag-groups.ts'
import { dryRunOf, printerFor } from '../../printers/output.ts'
import { FILENAME_FLAGS } from '../../resource-builder.ts'
import { parseToLabelSelector } from '../create/simple-generators.ts'
import { findTyped, patchObjects } from './patch-objects.ts'

type Expression = {
  readonly key: string
  readonly operator: string
  readonly values?: readonly string[]
}

function validateSelector(object: JsonObject, selector: JsonObject): KubectlError | undefined {
  if (object.kind !== 'Service') return kubectlError('setting a selector is only supported for Services')
  const expressions = selector.matchExpressions as readonly Expression[]
  const texts = expressions.map(({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`)
  return texts.length > 0
    ? kubectlError(`match expression [${texts.join(' ')}] not supported on this object`)
    : undefined
}

function withSelector(object: JsonObject, selector: JsonObject, version: string): JsonObject {
  const changed = withJsonAtPath(object, ['spec', 'selector'], selector.matchLabels as JsonObject) as JsonObject
  return version ? (withJsonAtPath(changed, ['metadata', 'resourceVersion'], version) as JsonObject) : changed
}

/** The last argument is the selector; those before it are resources. */
function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return dryRun
  const printer = printerFor(session, flags)
  if (isKubectlError(printer)) return printer
  if (args.length === 0) return kubectlError('one selector is required')
  const selector = parseToLabelSelector(args.at(-1)!)
  if (isKubectlError(selector)) return selector
  const found = findTyped(invocation, args.slice(0, -1))
  if (isKubectlError(found)) return found
  const errors = patchObjects(
    invocation,
    found.targets,
    (object) => validateSelector(object, selector) ?? withSelector(object, selector, flags.text('resource-version')),
    {
      dryRun,
      operation: 'selector updated',
      failure: '',
      isTerse: true,
      always: true,
    },
  )
  return isKubectlError(errors) ? errors : combineErrors(errors)
}

export const setSelector: Command = {
  name: 'selector',
  usage: '(-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version]',
  short: 'Set the selector on a resource',
  examples: ["kubectl set selector service web 'app=web'"],
  flags: {
    ...ALL_FLAG,
    all: { kind: 'bool', help: 'All objects of these types in the namespace.' },
    ...mutationFlags('kubectl-set'),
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
