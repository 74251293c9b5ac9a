/**
 * `kubectl certificate`: approves or denies a CertificateSigningRequest.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/certificates
 */
import { unixTimestamp } from '../../std/time.ts'
import { isList, type TreeMap, treeAt, withTreeAt } from '../../std/tree.ts'
import type { Command, Ending, Invocation } from '../command.ts'
import { groupKind } from '../discovery.ts'
import { PRINT_FLAGS, printerFor } from '../printers/output.ts'
import { isRefusal, type Refusal, refuse, severalRefusals } from '../refusal.ts'
import { ACCEPT_TYPED, ask, say } from '../session.ts'
import { FILENAME_FLAGS, filesOf, findObjects, type Target, targetPath } from '../targets.ts'

const KIND = 'CertificateSigningRequest.certificates.k8s.io'

interface Decision {
  readonly verb: 'approve' | 'deny'
  readonly done: string
  readonly condition: 'Approved' | 'Denied'
}

const APPROVAL: Decision = { verb: 'approve', done: 'approved', condition: 'Approved' }
const DENIAL: Decision = { verb: 'deny', done: 'denied', condition: 'Denied' }

function conditionsOf(request: TreeMap): readonly TreeMap[] {
  const conditions = treeAt(request, 'status', 'conditions')
  return isList(conditions) ? (conditions as readonly TreeMap[]) : []
}

/** Adds the Approved or Denied condition. Returns the same object if the condition is already present. */
function decided(request: TreeMap, { verb, condition }: Decision, now: string): TreeMap {
  const said = conditionsOf(request)
  if (said.some(({ type }) => type === condition)) return request
  const word = verb === 'approve' ? 'Approve' : 'Deny'
  const added = {
    type: condition,
    status: 'True',
    reason: `Kubectl${word}`,
    message: `This CSR was ${condition.toLowerCase()} by kubectl certificate ${verb}.`,
    lastUpdateTime: now,
    lastTransitionTime: null,
  }
  return withTreeAt(request, ['status', 'conditions'], [...said, added]) as TreeMap
}

function decide({ flags, session }: Invocation, target: Target, decision: Decision): Refusal | undefined {
  const kind = groupKind(target.resource)
  if (kind !== KIND) return refuse(`can only handle ${KIND} objects, got ${kind}`)
  const request = ask(session, { method: 'GET', path: targetPath(target), accept: ACCEPT_TYPED })
  if (isRefusal(request)) return request
  const other = decision === APPROVAL ? DENIAL : APPROVAL
  if (conditionsOf(request).some(({ type }) => type === other.condition))
    return refuse(`certificate signing request "${target.name}" is already ${other.condition}`)
  const body = decided(request, decision, unixTimestamp(session.client.nowUnix))
  const sent =
    (body !== request || flags.on('force')) &&
    ask(session, { method: 'PUT', path: targetPath(target, 'approval'), contentType: 'application/json', body })
  if (isRefusal(sent)) return sent
  const printer = printerFor(session, flags, { operation: decision.done })
  return isRefusal(printer) ? printer : printer.print(target.object)
}

function run(invocation: Invocation, decision: Decision): Ending {
  const { args, flags, session } = invocation
  const files = filesOf(flags)
  if (args.length === 0 && !files.filenames?.length && !files.kustomize)
    return refuse('one or more CSRs must be specified as <name> or -f <filename>')
  const found = findObjects(session, { args, defaultType: 'certificatesigningrequests', ...files, latest: true })
  if (isRefusal(found)) return found
  const refusals = found.targets.flatMap((target) => decide(invocation, target, decision) ?? [])
  if (found.targets.length === 0 && found.refusals.length === 0) say(session, 'No resources found\n')
  return severalRefusals([...found.refusals, ...refusals])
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
  helpIsEnough: true,
}
