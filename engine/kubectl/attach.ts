/**
 * Attaches to a newly started container for `kubectl run -i` and `kubectl debug`: waits until it runs, streams its I/O
 * and reports its exit code.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/{run,debug,attach}
 */
import { isList, type Tree, type TreeMap, treeAt } from '../std/tree.ts'
import { type Ending, goOn, type Invocation, type Progress } from './command.ts'
import { fallSilent, isRefusal, messageOf, type Refusal, refuse, refusedByServer } from './refusal.ts'
import { ACCEPT_TYPED, ask, complain, type Session, say, send, statusOf } from './session.ts'
import { type Connection, canUseTerminal, connectionTo, converse, stayConnected, typedIn } from './stream.ts'

export const ATTACH_NOTES = `All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.
If you don't see a command prompt, try pressing enter.
`

/** The container to attach to, and the options for the session. */
export interface Attachment {
  readonly namespace: string
  readonly name: string
  readonly container: string
  readonly stdin: boolean
  readonly tty: boolean
  readonly quiet: boolean
  /** The target is an ephemeral container, which is never restarted. */
  readonly isEphemeral?: boolean
  /** Delete the Pod when the session ends (`--rm`). */
  readonly removes: boolean
  /** Overrides the Pod's termination grace period, in seconds. */
  readonly grace?: number
  /** The command exits with the container's exit code. */
  readonly tellsEnd: boolean
  readonly until: number
}

/** The hint on how to reattach, printed when an interactive session ends. */
export function farewell(
  attachment: Pick<Attachment, 'namespace' | 'name' | 'container' | 'stdin' | 'tty' | 'quiet' | 'isEphemeral'>,
): string {
  const { name, container, namespace, stdin, tty, quiet, isEphemeral } = attachment
  const way = `'kubectl attach ${name} -c ${container} -n ${namespace} -i -t'`
  if (!stdin || !tty || quiet) return ''
  return isEphemeral
    ? `Session ended, the ephemeral container will not be restarted but may be reattached using ${way} if it is still running\n`
    : `Session ended, resume using ${way} command\n`
}

interface Stage {
  readonly attachment: Attachment
  readonly step: 'starting' | 'attached' | 'ending'
  readonly connection?: Connection
  /** The prompt that the container printed before the attach. */
  readonly prompt?: string
  /** Input buffered until the stream is open. */
  readonly typed?: string
}

const COMPLETED = ['Succeeded', 'Failed']

const podPath = ({ namespace, name }: Attachment): string => `/api/v1/namespaces/${namespace}/pods/${name}`

const STATUSES = ['containerStatuses', 'ephemeralContainerStatuses']

function stateOf(pod: TreeMap, container: string): Tree | undefined {
  const statuses = STATUSES.flatMap((field) => {
    const found = treeAt(pod, 'status', field)
    return isList(found) ? found : []
  })
  return treeAt(
    statuses.find((status) => treeAt(status, 'name') === container),
    'state',
  )
}

export const beginAttachment = (session: Session, attachment: Attachment): Ending =>
  follow(session, { attachment, step: 'starting', typed: typedIn(session) })

export const followAttachment = ({ session }: Invocation, progress: Progress): Ending => {
  const stage = progress as Stage
  const typed = (stage.typed ?? '') + typedIn(session)
  return follow(session, { ...stage, typed })
}

function follow(session: Session, stage: Stage): Ending {
  const { attachment, step } = stage
  if (step === 'attached') return converseOn(session, stage, stage.connection!)
  const pod = ask(session, { method: 'GET', path: podPath(attachment), accept: ACCEPT_TYPED })
  if (isRefusal(pod)) return pod
  const state = stateOf(pod, attachment.container)
  const terminated = treeAt(state, 'terminated')
  if (step === 'ending') return terminated ? ended(session, attachment, terminated) : goOn(stage, 100)
  if (COMPLETED.includes(String(treeAt(pod, 'status', 'phase')))) return tellLog(session, attachment)
  if (treeAt(state, 'running') || terminated) return join(session, stage)
  if (session.client.now > attachment.until)
    return removed(session, attachment) ?? refuse('timed out waiting for the condition')
  return { goesOn: stage, lookAgainAfter: 100, ...(attachment.stdin && { readsInput: true }) }
}

/** Fetches the container's log. */
function logOf(session: Session, attachment: Attachment): string | Refusal {
  const answer = send(session, {
    method: 'GET',
    path: `${podPath(attachment)}/log`,
    query: { container: attachment.container },
    accept: 'application/json, */*',
  })
  if (isRefusal(answer)) return answer
  if (answer.code >= 400) return refusedByServer(statusOf(answer))
  return typeof answer.body === 'string' ? answer.body : ''
}

/** Prints the container's log when attaching is not possible. */
function tellLog(session: Session, attachment: Attachment): Ending {
  const log = logOf(session, attachment)
  if (isRefusal(log)) return removed(session, attachment) ?? log
  say(session, log)
  return leave(session, attachment)
}

function join(session: Session, stage: Stage): Ending {
  const { attachment } = stage
  const log = logOf(session, attachment)
  if (isRefusal(log)) complain(session, `warning: couldn't fetch pre-attach logs: ${messageOf(log)}\n`)
  // An unterminated last line is a prompt, so it is printed after the attach notices.
  const [, lines = '', prompt = ''] = isRefusal(log) ? [] : /^(.*\n)?(.*)$/s.exec(log)!
  say(session, lines)
  const tty = canUseTerminal(session, attachment.tty)
  if (!attachment.quiet) complain(session, ATTACH_NOTES)
  const connection = connectionTo('attach', attachment, { stdin: attachment.stdin, tty })
  return { ...stayConnected({ ...stage, step: 'attached', connection, prompt }, connection), lookAgainAfter: 1 }
}

function converseOn(session: Session, stage: Stage, before: Connection): Ending {
  const { attachment, typed = '', prompt = '' } = stage
  say(session, prompt)
  const exchanged = converse(session, before, typed)
  if (isRefusal(exchanged)) {
    const warning = `warning: couldn't attach to pod/${attachment.name}, falling back to streaming logs: ${messageOf(exchanged)}\n`
    complain(session, warning)
    return tellLog(session, attachment)
  }
  const { code, connection } = exchanged
  return code === undefined
    ? stayConnected({ attachment, step: 'attached', connection }, connection)
    : finish(session, stage)
}

const leave = (session: Session, attachment: Attachment): Ending =>
  attachment.tellsEnd ? follow(session, { attachment, step: 'ending' }) : removed(session, attachment)

function finish(session: Session, { attachment }: Stage): Ending {
  say(session, farewell(attachment))
  return leave(session, attachment)
}

function removed(session: Session, attachment: Attachment): Refusal | undefined {
  if (!attachment.removes) return undefined
  const { grace } = attachment
  const gone = ask(session, {
    method: 'DELETE',
    path: podPath(attachment),
    ...(grace !== undefined && { contentType: 'application/json', body: { gracePeriodSeconds: grace } }),
  })
  if (isRefusal(gone)) return gone
  say(
    session,
    `pod "${attachment.name}" ${grace === 0 ? 'force deleted' : 'deleted'} from ${attachment.namespace} namespace\n`,
  )
  return undefined
}

function ended(session: Session, attachment: Attachment, terminated: Tree): Ending {
  const code = Number(treeAt(terminated, 'exitCode') ?? 0)
  const problem = removed(session, attachment)
  if (problem || code === 0) return problem
  complain(
    session,
    `pod ${attachment.namespace}/${attachment.name} terminated (${String(treeAt(terminated, 'reason'))})\n`,
  )
  return fallSilent(code)
}
