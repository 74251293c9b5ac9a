/** `kubectl set serviceaccount`: sets the ServiceAccount of a Pod template. */
import type { Command, CommandResult, Invocation } from '../../command.ts'
import { combineErrors, isKubectlError, kubectlError } from '../../errors.ts'
import { ALL_FLAG, LOCAL_FLAG, mutationFlags, RECORD_FLAG } from '../../flag-groups.ts'
import { dryRunOf, printerFor } from '../../printers/output.ts'
import { FILENAME_FLAGS } from '../../resource-builder.ts'
import { findTyped, patchObjects, withPodSpec } from './patch-objects.ts'

function run(invocation: Invocation): CommandResult {
  const { args, flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isKubectlError(dryRun)) return dryRun
  if (flags.on('local') && dryRun === 'server')
    return kubectlError('cannot specify --local and --dry-run=server - did you mean --dry-run=client?')
  const printer = printerFor(session, flags)
  if (isKubectlError(printer)) return printer
  if (args.length === 0) return kubectlError('serviceaccount is required')
  const serviceAccountName = args.at(-1)!
  const found = findTyped(invocation, flags.on('local') ? [] : args.slice(0, -1))
  if (isKubectlError(found)) return found
  const errors = patchObjects(
    invocation,
    found.targets,
    (object) => withPodSpec(object, (spec) => ({ ...spec, serviceAccountName })),
    {
      dryRun,
      operation: 'serviceaccount updated',
      failure: 'failed to patch ServiceAccountName ',
      always: true,
    },
  )
  return isKubectlError(errors) ? errors : combineErrors(errors)
}

export const setServiceAccount: Command = {
  name: 'serviceaccount',
  aliases: ['sa'],
  usage: '(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT',
  short: 'Update the service account of a resource',
  examples: ['kubectl set serviceaccount deployment web robot'],
  flags: {
    ...ALL_FLAG,
    ...mutationFlags('kubectl-set'),
    ...FILENAME_FLAGS('A file, directory or - with the objects to change.'),
    ...LOCAL_FLAG,
    ...RECORD_FLAG,
  },
  run,
}
