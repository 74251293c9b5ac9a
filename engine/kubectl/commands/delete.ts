/**
 * `kubectl delete`: deletes objects and waits until they are removed from the API server.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/cmd/delete
 */
import { type TreeMap, treeAt } from '../../std/tree.ts'
import { type Command, type Ending, goOn, type Invocation } from '../command.ts'
import { typeThenNames } from '../complete-values.ts'
import { ALL_FLAG, ALL_NAMESPACES_FLAG, FIELD_SELECTOR_FLAG, SELECTOR_FLAG } from '../flag-groups.ts'
import { DRY_RUN_FLAG, type DryRun, dryRunOf, dryRunSuffix } from '../printers/output.ts'
import { isNotFound, isRefusal, type Refusal, refuse, severalRefusals, withContext } from '../refusal.ts'
import { ask, complain, type Session, say, warn } from '../session.ts'
import { typedIn } from '../stream.ts'
import { FILENAME_FLAGS, filesOf, type Plan, planTargets, type Target, targetPath, visitObjects } from '../targets.ts'
import { newsOf, type ObjectPlace, placeOf } from '../watch-object.ts'
import { PROPAGATION } from './apply/deletion.ts'
import { cascadeProblem } from './apply.ts'
import { deleteRaw } from './raw.ts'

/** The grace period in seconds. -1 uses the object's own. */
function graceOf({ flags }: Pick<Invocation, 'flags'>): number {
  if (flags.on('now')) return 1
  const grace = flags.number('grace-period')
  if (flags.on('force') && grace < 0) return 0
  return grace === 0 && !flags.on('force') ? 1 : grace
}

function problemWith({ flags }: Invocation): Refusal | undefined {
  const cascade = cascadeProblem(flags.text('cascade'))
  if (cascade) return cascade
  return flags.on('now') && flags.number('grace-period') >= 0
    ? refuse('--now and --grace-period cannot be specified together')
    : undefined
}

/** Checks that upstream runs only after the resource arguments are resolved. */
function lateProblem({ flags }: Invocation): Refusal | undefined {
  const output = flags.text('output')
  if (output && output !== 'name') return refuse(`unexpected -o output mode: ${output}. We only support '-o name'`)
  return flags.on('force') && flags.number('grace-period') > 0
    ? refuse('--force and --grace-period greater than 0 cannot be specified together')
    : undefined
}

const kindText = ({ resource }: Target): string =>
  resource.group ? `${resource.kind.toLowerCase()}.${resource.group}` : resource.kind.toLowerCase()

function announce({ flags, session }: Invocation, target: Target, dryRun: DryRun): void {
  if (flags.text('output') === 'name') {
    say(session, `${kindText(target)}/${target.name}\n`)
    return
  }
  const operation = graceOf({ flags }) === 0 ? 'force deleted' : 'deleted'
  const from = target.namespace ? ` from ${target.namespace} namespace` : ''
  say(session, `${kindText(target)} "${target.name}" ${operation}${from}${dryRunSuffix(dryRun)}\n`)
}

function deleteOne(invocation: Invocation, target: Target, dryRun: DryRun): TreeMap | Refusal {
  const { flags, session } = invocation
  if (dryRun === 'client') return {}
  const grace = graceOf(invocation)
  const deleted = ask(session, {
    method: 'DELETE',
    path: targetPath(target),
    contentType: 'application/json',
    body: {
      ...(grace >= 0 && { gracePeriodSeconds: grace }),
      propagationPolicy: PROPAGATION[flags.text('cascade')]!,
      ...(dryRun === 'server' && { dryRun: ['All'] }),
    },
  })
  return isRefusal(deleted) && target.source
    ? withContext(deleted, `error when deleting "${target.source}": `)
    : deleted
}

/** An object whose deletion is awaited. Objects are awaited in sequence. */
interface Awaited {
  readonly path: string
  readonly name: string
  readonly uid: string
  readonly place: ObjectPlace
  /** The object existed at the last check and has been watched since. */
  readonly followed?: true
}

interface Waiting {
  readonly awaited: readonly Awaited[]
  readonly until: number
}

const uidOf = (answer: TreeMap): string => {
  const uid = treeAt(answer, 'metadata', 'uid') ?? treeAt(answer, 'details', 'uid')
  return typeof uid === 'string' ? uid : ''
}

const awaitedFor = (target: Target, uid: string): Awaited => ({
  path: targetPath(target),
  name: `${target.resource.plural}/${target.name}`,
  uid,
  place: placeOf(target),
})

/** Returns 'gone', or the updated wait state. An object with the same name and a new UID counts as deleted. */
function lookFor(session: Session, one: Awaited): Awaited | Refusal | 'gone' {
  if (!one.followed) {
    const object = ask(session, { method: 'GET', path: one.path })
    if (isRefusal(object)) return isNotFound(object) ? 'gone' : object
    if (one.uid && uidOf(object) !== one.uid) return 'gone'
  }
  const news = newsOf(session, one.place)
  if (isRefusal(news)) return news
  const ended = news.events.some(
    ({ type, object }) => type === 'DELETED' || (one.uid !== '' && uidOf(object) !== one.uid),
  )
  const never = one.place.seen === '' && news.events.length === 0
  return ended || never ? 'gone' : { ...one, place: news.place, followed: true }
}

function waitOn({ session }: Invocation, { awaited, until }: Waiting): Ending {
  for (const [index, one] of awaited.entries()) {
    const seen = lookFor(session, one)
    if (seen === 'gone') continue
    if (isRefusal(seen)) return seen
    const left = [seen, ...awaited.slice(index + 1)]
    if (session.client.now >= until)
      return severalRefusals(left.map(({ name }) => refuse(`timed out waiting for the condition on ${name}`)))
    return goOn({ waiting: { awaited: left, until } }, Math.min(200, until - session.client.now))
  }
  return undefined
}

const FOREVER = 7 * 24 * 3_600_000

/** The state of the --interactive prompt: the objects to delete and the input so far. */
interface Question {
  readonly plan: Plan
  readonly dryRun: DryRun
  readonly typed: string
}

/** Enter or EOF. */
const ANSWERED = /[\n\u0004]/

/** Waits for a line of input and deletes the objects on `y` or `yes`. */
function awaitAnswer(invocation: Invocation, question: Question): Ending {
  const typed = question.typed + typedIn(invocation.session)
  const [answer = ''] = typed.split(ANSWERED)
  if (!ANSWERED.test(typed)) return { ...goOn({ question: { ...question, typed } }), readsInput: true }
  if (/^y(es)?$/i.test(answer.trim())) return deleteAll(invocation, question.plan, question.dryRun)
  say(invocation.session, 'deletion is cancelled\n')
  return undefined
}

function warnFirst({ flags, session }: Invocation): void {
  const cascade = flags.text('cascade')
  if (cascade === 'true' || cascade === 'false')
    complain(
      session,
      `warning: --cascade=${cascade} is deprecated (boolean value) and can be replaced with --cascade=${cascade === 'true' ? 'background' : 'orphan'}.\n`,
    )
}

function run(invocation: Invocation): Ending {
  const { args, flags, session } = invocation
  const problem = problemWith(invocation)
  if (problem) return problem
  warnFirst(invocation)
  const dryRun = dryRunOf(session, flags)
  if (isRefusal(dryRun)) return dryRun
  if (flags.text('raw')) return lateProblem(invocation) ?? deleteRaw(invocation)
  const plan = planTargets(session, {
    args,
    ...filesOf(flags),
    labelSelector: flags.text('selector'),
    fieldSelector: flags.text('field-selector'),
    all: flags.on('all'),
    allNamespaces: flags.on('all-namespaces'),
  })
  if (isRefusal(plan)) return plan
  const late = lateProblem(invocation)
  if (late) return late
  if (graceOf(invocation) === 0)
    warn(
      session,
      'Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.',
    )
  return flags.on('interactive') ? askFirst(invocation, plan, dryRun) : deleteAll(invocation, plan, dryRun)
}

/** With -i, resolves and lists all objects before deleting any. */
function askFirst(invocation: Invocation, plan: Plan, dryRun: DryRun): Ending {
  const targets: Target[] = []
  const refusals = visitObjects(invocation.session, plan, { local: true }, (target) => void targets.push(target))
  const found: Plan = { is: 'targets', targets, refusals, single: targets.length === 1, fromFiles: true }
  if (targets.length === 0) return deleteAll(invocation, found, dryRun)
  const names = targets.map((target) => `${kindText(target)}/${target.name}\n`).join('')
  say(
    invocation.session,
    `You are about to delete the following ${targets.length} resource(s):\n${names}Do you want to continue? (y/N): `,
  )
  return awaitAnswer(invocation, { plan: found, dryRun, typed: '' })
}

function deleteAll(invocation: Invocation, plan: Plan, dryRun: DryRun): Ending {
  const { flags, session } = invocation
  const awaited: Awaited[] = []
  const refusals = visitObjects(session, plan, { local: true }, (target) => {
    const answer = deleteOne(invocation, target, dryRun)
    const missing = isRefusal(answer) && flags.on('ignore-not-found') && isNotFound(answer)
    if (isRefusal(answer) && !missing) return answer
    awaited.push(awaitedFor(target, isRefusal(answer) ? '' : uidOf(answer)))
    if (!missing) announce(invocation, target, dryRun)
    return undefined
  })
  if (refusals.length > 0) return severalRefusals(refusals)
  if (awaited.length === 0) {
    say(session, 'No resources found\n')
    return undefined
  }
  if (!flags.on('wait') || dryRun !== 'none') return undefined
  return waitOn(invocation, { awaited, until: session.client.now + (flags.number('timeout') || FOREVER) })
}

export const deleteCommand: Command = {
  name: 'delete',
  usage: '([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)])',
  short: 'Delete resources by file names, stdin, resources and names, or by resources and label selector',
  group: 'Basic Commands (Intermediate)',
  help: 'Delete objects by name, file or label. kubectl waits for graceful termination and finalizers.',
  examples: ['kubectl delete pod web', 'kubectl delete -f app.yaml', 'kubectl delete pods -l app=web'],
  flags: {
    ...ALL_FLAG,
    ...ALL_NAMESPACES_FLAG,
    cascade: {
      kind: 'string',
      default: 'background',
      alone: 'background',
      help: 'Cascading deletion policy for dependents: background, orphan or foreground.',
    },
    ...DRY_RUN_FLAG,
    ...FIELD_SELECTOR_FLAG,
    ...FILENAME_FLAGS('A file, directory or - that names the objects.'),
    force: { kind: 'bool', help: 'Remove the object from the API immediately, without graceful termination.' },
    'grace-period': {
      kind: 'int',
      default: '-1',
      help: 'Termination grace period in seconds; -1 uses the default of the object.',
    },
    'ignore-not-found': { kind: 'bool', help: 'Do not treat a missing object as an error.' },
    interactive: { kind: 'bool', short: 'i', help: 'Prompt for confirmation.' },
    now: { kind: 'bool', help: 'Use a grace period of one second.' },
    output: { kind: 'string', short: 'o', help: "With 'name', print only type and name." },
    raw: { kind: 'string', help: 'A path of the API to delete.' },
    ...SELECTOR_FLAG,
    timeout: { kind: 'duration', default: '0s', help: 'How long to wait; 0 means no timeout.' },
    wait: { kind: 'bool', default: 'true', help: 'Wait until the object is removed.' },
  },
  run,
  follow: (invocation, progress) => {
    const { question, waiting } = progress as { readonly question?: Question; readonly waiting: Waiting }
    return question ? awaitAnswer(invocation, question) : waitOn(invocation, waiting)
  },
  complete: typeThenNames,
}
