/**
 * `kubectl certificate`: approves or denies a CertificateSigningRequest.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/certificates
 */

import { isList, type JsonObject, jsonAtPath, withJsonAtPath } from '../../std/json-value.ts'
import { unixTimestamp } from '../../std/time.ts'
import type { Command, CommandResult, Invocation } from '../command.ts'
import { groupKind } from '../discovery.ts'
import { combineErrors, isKubectlError, type KubectlError, kubectlError } from '../errors.ts'
import { PRINT_FLAGS, printerFor } from '../printers/output.ts'
import { FILENAME_FLAGS, filenameOptionsOf, findObjects, type Target, targetPath } from '../resource-builder.ts'
import { ACCEPT_TYPED, requestObject, writeStdout } from '../session.ts'

const KIND = 'CertificateSigningRequest.certificates.k8s.io'

interface Decision {
  readonly verb: 'approve' | 'deny'
  readonly done: string
  readonly condition: 'Approved' | 'Denied'
}

const APPROVAL: Decision = { verb: 'approve', done: 'approved', condition: 'Approved' }
const DENIAL: Decision = { verb: 'deny', done: 'denied', condition: 'Denied' }

function conditionsOf(request: JsonObject): readonly JsonObject[] {
  const conditions = jsonAtPath(request, 'status', 'conditions')
  return isList(conditions) ? (conditions as readonly JsonObject[]) : []
}

/** Adds the Approved or Denied condition. Returns the same object if the condition is already present. */
function addConditionIfNeeded(request: JsonObject, { verb, condition }: Decision, now: string): JsonObject {
  const conditions = conditionsOf(request)
  if (conditions.some(({ type }) => type === condition)) return request
  const action = verb === 'approve' ? 'Approve' : 'Deny'
  const added = {
    type: condition,
    status: 'True',
    reason: `Kubectl${action}`,
    message: `This CSR was ${condition.toLowerCase()} by kubectl certificate ${verb}.`,
    lastUpdateTime: now,
    lastTransitionTime: null,
  }
  return withJsonAtPath(request, ['status', 'conditions'], [...conditions, added]) as JsonObject
}

function modifyCertificateCondition(
  { flags, session }: Invocation,
  target: Target,
  decision: Decision,
): KubectlError | undefined {
  const kind = groupKind(target.resource)
  if (kind !== KIND) return kubectlError(`can only handle ${KIND} objects, got ${kind}`)
  const request = requestObject(session, { method: 'GET', path: targetPath(target), accept: ACCEPT_TYPED })
  if (isKubectlError(request)) return request
  const other = decision === APPROVAL ? DENIAL : APPROVAL
  if (conditionsOf(request).some(({ type }) => type === other.condition))
    return kubectlError(`certificate signing request "${target.name}" is already ${other.condition}`)
  const body = addConditionIfNeeded(request, decision, unixTimestamp(session.client.nowUnix))
  const response =
    (body !== request || flags.on('force')) &&
    requestObject(session, {
      method: 'PUT',
      path: targetPath(target, 'approval'),
      contentType: 'application/json',
      body,
    })
  if (isKubectlError(response)) return response
  const printer = printerFor(session, flags, { operation: decision.done })
  return isKubectlError(printer) ? printer : printer.print(target.object)
}

function run(invocation: Invocation, decision: Decision): CommandResult {
  const { args, flags, session } = invocation
  const files = filenameOptionsOf(flags)
  if (args.length === 0 && !files.filenames?.length && !files.kustomize)
    return kubectlError('one or more CSRs must be specified as <name> or -f <filename>')
  const found = findObjects(session, { args, defaultType: 'certificatesigningrequests', ...files, latest: true })
  if (isKubectlError(found)) return found
  const errors = found.targets.flatMap((target) => modifyCertificateCondition(invocation, target, decision) ?? [])
  if (found.targets.length === 0 && found.errors.length === 0) writeStdout(session, 'No resources found\n')
  return combineErrors([...found.errors, ...errors])
}

const commandFor = (decision: Decision, short: string): Command => ({
  name: decision.verb,
  usage: '(-f FILENAME | NAME)',
  short,
  examples: [`kubectl certificate ${decision.verb} request`],
  flags: {
    ...PRINT_FLAGS,
    ...FILENAME_FLAGS('Files that name the requests.'),
    force: { kind: 'bool', help: 'Update the CSR even if it already has the condition.' },
  },
  run: (invocation) => run(invocation, decision),
})

export const certificateCommand: Command = {
  name: 'certificate',
  usage: 'SUBCOMMAND',
  short: 'Modify certificate resources',
  group: 'Cluster Management Commands',
  flags: {},
  commands: [
    commandFor(APPROVAL, 'Approve a certificate signing request'),
    commandFor(DENIAL, 'Deny a certificate signing request'),
  ],
  succeedsWithoutSubcommand: true,
}
