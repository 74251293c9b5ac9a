/** kubectl on an observed world. It sums up the lists that it has read only in part, so that no absence is taken for a fact. */
import { SERVER_HOST, SERVER_PORT } from '../../../apiserver/address.ts'
import { CRD_RESOURCE } from '../../../apiserver/resources.ts'
import { isAnswered, type Lookup } from '../../../etcd/coverage.ts'
import { kubectlCommand } from '../../../images/api-clients.ts'
import type { HttpResponse } from '../../../kubectl/client.ts'
import { resolveCommand } from '../../../kubectl/kubectl.ts'
import type { Send } from '../../../kubectl/shell-command.ts'
import type { Command, CommandOutput } from '../../../shell/command.ts'
import { type JsonValue, jsonListAt, jsonTextAt } from '../../../std/json-value.ts'
import { raiseIgnored } from '../../../std/notice.ts'
import { EPOCH } from '../../../std/time.ts'
import { atObservedMoment, storeOf, type World } from '../../world.ts'
import { serveObserved } from './api-server.ts'
import type { DumpTexts } from './texts.ts'

/** What one step of a command has read. */
interface Reads {
  readonly partialLists: Lookup[]
  hasObjects: boolean
}

/** These would print or start something before the API server can refuse a request. */
const NEEDS_CLUSTER = /^kubectl (?:attach|cluster-info|cp|debug|exec|port-forward|proxy|top)\b/

/** These would first complain of an object that is not in the dump, or open an editor. */
const READS_BEFORE_WRITING = ['kubectl apply', 'kubectl diff', 'kubectl edit']

const UNKNOWN_KIND = "the server doesn't have a resource type"

function refusalOf(world: World, args: readonly string[], texts: DumpTexts): string | undefined {
  if (args.includes('--help') || args.includes('-h')) return undefined
  const { path } = resolveCommand(args)
  if (NEEDS_CLUSTER.test(path)) return texts.notRunning
  if (READS_BEFORE_WRITING.includes(path)) return texts.readOnly
  if (path === 'kubectl auth can-i' || path === 'kubectl auth whoami') return texts.onlyObjects
  return path === 'kubectl logs' && !world.observedLogs ? texts.noLogs : undefined
}

const holdsObjects = ({ body }: HttpResponse): boolean =>
  jsonTextAt(body as JsonValue, 'metadata', 'name') !== '' ||
  ['items', 'rows', 'events'].some((field) => jsonListAt(body as JsonValue, field).length > 0)

const transportOf =
  (world: World, reads: Reads, texts: DumpTexts): Send =>
  (request) => {
    if (!request.server.startsWith(`https://${SERVER_HOST}:${SERVER_PORT}`)) return { code: 0, body: texts.onlyObjects }
    const { partialList, ...response } = serveObserved(world, request, texts)
    if (partialList) reads.partialLists.push(partialList)
    reads.hasObjects ||= /^\/apis?\/./.test(request.path) && holdsObjects(response)
    return response
  }

const errorOutput = (message: string): CommandOutput => ({ stderr: `error: ${message}\n`, exit: 1 })

const withWarning = (output: CommandOutput, warning: string): CommandOutput => ({
  ...output,
  stderr: `${output.stderr ?? ''}Warning: ${raiseIgnored(warning)}\n`,
})

/** A command that has found no object in a partial list fails, where kubectl would say "No resources found". */
function withCaveats(world: World, output: CommandOutput, reads: Reads, texts: DumpTexts): CommandOutput {
  const { partialLists, hasObjects } = reads
  if (partialLists.length > 0)
    return hasObjects
      ? withWarning(output, texts.incomplete(partialLists))
      : errorOutput(texts.listsNotRead(partialLists))
  const knowsAllKinds = isAnswered(storeOf(world).coverage!, { resource: CRD_RESOURCE })
  return !knowsAllKinds && output.stderr?.includes(UNKNOWN_KIND) ? withWarning(output, texts.unknownKind) : output
}

export const observedKubectl = (world: World, texts: DumpTexts): Command => ({
  description: 'Read the objects of the dump: kubectl get, kubectl describe',
  run(state, input, host) {
    const refusal = state === undefined ? refusalOf(world, host.argv.slice(1), texts) : undefined
    if (refusal) return [null, errorOutput(refusal)]
    const reads: Reads = { partialLists: [], hasObjects: false }
    const kubectl = kubectlCommand(transportOf(world, reads, texts), { nowUnix: EPOCH + atObservedMoment(world).now })
    const [next, output] = kubectl.run(state, input, host)
    return [next, withCaveats(world, output, reads, texts)]
  },
})
