/**
 * `kubectl drain`: cordons the nodes, then evicts their Pods one node at a time, respecting PodDisruptionBudgets.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/drain, pkg/drain/drain.go
 */
import { isMistake, parseSelector } from '../../api/selector-text.ts'
import { formatDuration } from '../../std/duration.ts'
import type { Millis } from '../../std/time.ts'
import { type TreeMap, treeAt } from '../../std/tree.ts'
import { type Command, type Ending, goOn, type Invocation } from '../command.ts'
import { CHUNK_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix } from '../printers/output.ts'
import { isNotFound, isRefusal, messageOf, type Refusal, refuse, refuseBare, severalRefusals } from '../refusal.ts'
import { ACCEPT_TYPED, ask, complain, say, warn } from '../session.ts'
import type { Target } from '../targets.ts'
import { mark, nodeNames, nodesMeant } from './nodes.ts'
import { podName, podsLeaving } from './pods-leaving.ts'

/** A Pod that is being evicted and still exists. */
interface Leaving {
  readonly namespace: string
  readonly name: string
  readonly uid: string
  /** The eviction was accepted; only the deletion is awaited. */
  readonly granted: boolean
  /** The time of the next eviction attempt or deletion check. */
  readonly next: Millis
}

interface Failure {
  readonly node: string
  readonly problems: readonly string[]
}

/** The serializable state of a drain. */
interface Draining {
  /** The remaining nodes. The first is being drained. */
  readonly nodes: readonly Target[]
  readonly pods: readonly Leaving[]
  readonly until: Millis
  /** The errors for the current node's Pods. */
  readonly problems: readonly string[]
  readonly failures: readonly Failure[]
}

const ASK_AGAIN: Millis = 5000
const LOOK_AGAIN: Millis = 1000

const pathOf = ({ namespace, name }: Leaving): string => `/api/v1/namespaces/${namespace}/pods/${name}`

function evict({ flags, session }: Invocation, pod: Leaving, dryRun: DryRun): TreeMap | Refusal {
  const grace = flags.number('grace-period')
  const deleteOptions = {
    ...(dryRun === 'server' && { dryRun: ['All'] }),
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
  }
  if (flags.on('disable-eviction')) return ask(session, { method: 'DELETE', path: pathOf(pod), body: deleteOptions })
  const { name, namespace } = pod
  return ask(session, {
    method: 'POST',
    path: `${pathOf(pod)}/eviction`,
    contentType: 'application/json',
    body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions },
  })
}

function isGone({ session }: Invocation, pod: Leaving): boolean {
  const found = ask(session, { method: 'GET', path: pathOf(pod), accept: ACCEPT_TYPED })
  return isRefusal(found) ? isNotFound(found) : treeAt(found, 'metadata', 'uid') !== pod.uid
}

const inWords = ({ name, namespace }: Leaving): string => `pods/"${name}" -n "${namespace}"`

/** The Pod's next state: still pending, undefined once deleted, or an error message. */
type Step = Leaving | undefined | string

/** Attempts one eviction. As upstream, the timeout is noticed only at the next retry. */
function press(invocation: Invocation, pod: Leaving, dryRun: DryRun, until: Millis): Step {
  const { session, flags } = invocation
  if (!flags.on('disable-eviction')) say(session, `evicting pod ${pod.namespace}/${pod.name}${dryRunSuffix(dryRun)}\n`)
  if (session.client.now >= until)
    return `error when evicting ${inWords(pod)}: global timeout reached: ${formatDuration(flags.number('timeout'))}`
  const answer = evict(invocation, pod, dryRun)
  if (!isRefusal(answer) || isNotFound(answer)) return { ...pod, granted: true }
  const isLater = answer.by === 'server' && answer.status.reason === 'TooManyRequests'
  if (!isLater) return `error when evicting ${inWords(pod)}: ${messageOf(answer)}`
  complain(session, `error when evicting ${inWords(pod)} (will retry after 5s): ${messageOf(answer)}\n`)
  return { ...pod, next: session.client.now + ASK_AGAIN }
}

function waitFor(invocation: Invocation, pod: Leaving, dryRun: DryRun, until: Millis): Step {
  const { session, flags } = invocation
  const { now } = session.client
  if (dryRun === 'server') return undefined
  if (isGone(invocation, pod)) {
    say(session, `pod/${pod.name} ${flags.on('disable-eviction') ? 'deleted' : 'evicted'}\n`)
    return undefined
  }
  if (now < until) return { ...pod, next: Math.min(now + LOOK_AGAIN, until) }
  return `error when waiting for pod "${pod.name}" in namespace "${pod.namespace}" to terminate: context deadline exceeded`
}

const together = (problems: readonly string[]): string =>
  problems.length === 1 ? problems[0]! : `[${problems.join(', ')}]`

function fail(
  { session }: Invocation,
  draining: Draining,
  problems: readonly string[],
  left: readonly string[],
): Draining {
  const node = draining.nodes[0]!.name
  const pods = left.map((pod) => `${pod}\n`).join('')
  if (pods)
    complain(session, `There are pending pods in node "${node}" when an error occurred: ${together(problems)}\n${pods}`)
  complain(
    session,
    `error: unable to drain node "${node}" due to error: ${together(problems)}, continuing command...\n`,
  )
  return {
    ...draining,
    pods: [],
    problems: [],
    nodes: draining.nodes.slice(1),
    failures: [...draining.failures, { node, problems }],
  }
}

/** Starts draining the next node. The timeout applies per node. */
function begin(invocation: Invocation, draining: Draining, dryRun: DryRun): Ending {
  const [node] = draining.nodes
  if (!node) return finish(invocation, draining)
  const { session, flags } = invocation
  const leaving = podsLeaving(invocation, node)
  const problems = isRefusal(leaving) ? [messageOf(leaving)] : leaving.errors
  if (isRefusal(leaving) || problems.length > 0)
    return begin(invocation, fail(invocation, draining, problems, []), dryRun)
  if (leaving.warnings) warn(session, leaving.warnings)
  const { now } = session.client
  const timeout = flags.number('timeout')
  const pods = leaving.pods.map((pod): Leaving => {
    const [namespace = '', name = ''] = podName(pod).split('/')
    return { namespace, name, uid: String(treeAt(pod, 'metadata', 'uid')), granted: false, next: now }
  })
  if (dryRun === 'client')
    for (const pod of pods) say(session, `evicting pod ${pod.namespace}/${pod.name}${dryRunSuffix(dryRun)}\n`)
  const until = timeout > 0 ? now + timeout : Number.MAX_SAFE_INTEGER
  return goOnDraining(invocation, { ...draining, until, pods: dryRun === 'client' ? [] : pods }, dryRun)
}

/** Attempts the evictions that are due, then checks which Pods are deleted. */
function goOnDraining(invocation: Invocation, draining: Draining, dryRun: DryRun): Ending {
  const { session } = invocation
  const { until } = draining
  const { now } = session.client
  const asked = draining.pods.map((pod) =>
    pod.next > now || pod.granted ? pod : press(invocation, pod, dryRun, until),
  )
  const steps = asked.map((pod) =>
    typeof pod === 'object' && pod.granted && pod.next <= now ? waitFor(invocation, pod, dryRun, until) : pod,
  )
  const problems = [...draining.problems, ...steps.filter((one) => typeof one === 'string')]
  const left = steps.filter((one) => typeof one === 'object')
  if (left.length > 0) {
    const next = Math.min(...left.map((pod) => pod.next))
    return goOn({ draining: { ...draining, pods: left, problems } }, next - now)
  }
  if (problems.length > 0)
    return begin(invocation, fail(invocation, draining, problems, pending(invocation, draining)), dryRun)
  say(session, `node/${draining.nodes[0]!.name} drained${dryRunSuffix(dryRun)}\n`)
  return begin(invocation, { ...draining, nodes: draining.nodes.slice(1) }, dryRun)
}

/** The Pods on the node now, which can include replacements. */
function pending(invocation: Invocation, { nodes }: Draining): readonly string[] {
  const leaving = podsLeaving(invocation, nodes[0]!)
  return isRefusal(leaving) ? [] : leaving.pods.map((pod) => `pod/${podName(pod).split('/')[1]}`)
}

function finish({ session }: Invocation, { failures }: Draining): Ending {
  if (failures.length === 0) return undefined
  complain(session, `There are pending nodes to be drained:\n${failures.map(({ node }) => ` ${node}\n`).join('')}`)
  const problems = failures.flatMap((failure) => failure.problems)
  return problems.length === 1 ? refuseBare(problems[0]!) : severalRefusals(problems.map((problem) => refuse(problem)))
}

function runDrain(invocation: Invocation): Ending {
  const { flags, session } = invocation
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  const selector = flags.text('pod-selector')
  if (selector && isMistake(parseSelector(selector)))
    return refuse('--pod-selector=<pod_selector> must be a valid label selector')
  const nodes = nodesMeant(invocation, 'drain')
  if (isRefusal(nodes)) return nodes
  for (const node of nodes) {
    const refusal = mark(invocation, node, true, dryRun)
    if (refusal) return refusal
  }
  return begin(invocation, { nodes, pods: [], until: 0, problems: [], failures: [] }, dryRun)
}

export const drainCommand: Command = {
  name: 'drain',
  usage: 'NODE',
  short: 'Drain node in preparation for maintenance',
  group: 'Cluster Management Commands',
  help: 'Cordon a node and evict its Pods, respecting PodDisruptionBudgets.',
  examples: ['kubectl drain node-1 --ignore-daemonsets'],
  flags: {
    ...CHUNK_FLAG,
    'delete-emptydir-data': { kind: 'bool', help: 'Also evict Pods with emptyDir volumes, whose data is lost.' },
    'disable-eviction': { kind: 'bool', help: 'Delete Pods instead of evicting them, bypassing PodDisruptionBudgets.' },
    ...DRY_RUN_FLAG,
    force: { kind: 'bool', help: 'Also evict Pods that no controller manages.' },
    'grace-period': {
      kind: 'int',
      default: '-1',
      help: 'Termination grace period in seconds; -1 uses the default of each Pod.',
    },
    'ignore-daemonsets': { kind: 'bool', help: 'Leave Pods of DaemonSets where they are.' },
    'pod-selector': { kind: 'string', help: 'Only Pods with these labels.' },
    ...SELECTOR_FLAG,
    'skip-wait-for-delete-timeout': {
      kind: 'int',
      help: 'Do not wait for Pods that were deleted longer ago than this many seconds.',
    },
    timeout: { kind: 'duration', default: '0s', help: 'How long to wait; 0 means no timeout.' },
  },
  run: runDrain,
  follow: (invocation, progress) => {
    const dryRun = dryRunOf(invocation.session, invocation.flags)
    return isRefusal(dryRun) ? dryRun : goOnDraining(invocation, (progress as { draining: Draining }).draining, dryRun)
  },
  complete: nodeNames,
}
