/**
 * Runs a Helm action (install, upgrade, rollback, uninstall or test) as a list of steps: run hooks, apply objects, wait
 * for readiness. Its state is serializable, so a terminal can be saved and resumed in the middle of `--wait`.
 *
 * Upstream: helm.sh/helm/v4/pkg/action (install.go, upgrade.go, rollback.go, uninstall.go, hooks.go),
 * pkg/kube/statuswait.go
 * Left out: hook logs, `--cleanup-on-fail`.
 */
import type { Progress } from '../kubectl/command.ts'
import { say } from '../kubectl/session.ts'
import { fail, isFault, orFault } from '../lang/go-template/fault.ts'
import type { Millis } from '../std/time.ts'
import { treeAt } from '../std/tree.ts'
import { type Hook, objectsIn } from './manifests.ts'
import {
  applyItem,
  changeItems,
  current,
  deleteItem,
  type Item,
  isKept,
  itemsOf,
  owned,
  type Propagation,
} from './objects.ts'
import { doneOf, type Readiness, readinessOf } from './readiness.ts'
import { forget, historyOrNone, type Release, releaseOf, told, update } from './releases.ts'
import { instantText, log, type Waits, type Work } from './work.ts'

export type Deed = 'install' | 'upgrade' | 'rollback' | 'uninstall' | 'test'

export interface Errand {
  readonly deed: Deed
  readonly name: string
  readonly namespace: string
  readonly revision: number
  /** The revision whose objects are currently in the cluster, or 0 if there is none. */
  readonly before: number
  readonly step: number
  /** The start time of the current step. */
  readonly since: Millis
  /** The number of finished hooks in this step. `isMade` is set once the next hook's objects are created. */
  readonly hooks: number
  readonly isMade: boolean
  /** The earlier failure that this action rolls back. It is reported at the end. */
  readonly because?: string
  /** The prefix of errors, such as `UPGRADE FAILED: `. */
  readonly failure: string
  readonly says?: string
}

type Step = (work: Work, errand: Errand) => Errand | 'done'

const nowOf = ({ session }: Work): Millis => session.client.now

export const begin = (
  work: Work,
  errand: Pick<Errand, 'deed' | 'name' | 'namespace' | 'revision' | 'before' | 'failure'> & Partial<Errand>,
): Errand => ({ step: 0, since: nowOf(work), hooks: 0, isMade: false, ...errand })

const releaseFor = (work: Work, { namespace, name, revision }: Errand): Release =>
  releaseOf(work, namespace, name, revision)

export const itemsFor = (work: Work, release: Release): readonly Item[] =>
  itemsOf(work, objectsIn(release.manifest), release.namespace).map((item) => owned(item, release))

interface Looked extends Readiness {
  readonly item: Item
}

const isOver = (work: Work, { since }: Errand): boolean => nowOf(work) - since >= work.flags.number('timeout')

const problemText = ({ item: { resource, namespace, name }, status, message }: Looked): string =>
  `resource ${resource.kind}/${namespace}/${name} not ready. status: ${status}, message: ${message}`

/** Whether all objects are ready. Throws a fault if one has failed and none is in progress, or on timeout. */
function haveSettled(work: Work, errand: Errand, looked: readonly Looked[]): boolean {
  const late = isOver(work, errand)
  if (!late && looked.some(({ status }) => status !== 'Current' && status !== 'Failed')) return false
  const problems = looked.filter(({ status }) => status !== 'Current').map(problemText)
  if (late && problems.length > 0) problems.push('context deadline exceeded')
  return problems.length === 0 || fail(problems.join('\n'))
}

const waitsForObjects = ({ flags }: Work): boolean =>
  flags.text('wait') !== 'hookOnly' ||
  (flags.names.includes('rollback-on-failure') && flags.on('rollback-on-failure')) ||
  flags.names.includes('atomic')

const untilReady: Step = (work, errand) => {
  if (!waitsForObjects(work)) return 'done'
  const withJobs = work.flags.names.includes('wait-for-jobs')
  const looked = itemsFor(work, releaseFor(work, errand))
    .filter(({ object }) => treeAt(object, 'spec', 'paused') !== true)
    .map((item) => {
      const there = current(work, item)
      const readiness = withJobs && item.resource.kind === 'Job' ? doneOf(there) : readinessOf(there, nowOf(work))
      return { item, ...readiness }
    })
  return haveSettled(work, errand, looked) ? 'done' : errand
}

const byWeight = (a: Hook, b: Hook): number => (a.weight ?? 0) - (b.weight ?? 0) || (a.name < b.name ? -1 : 1)

const hooksFor = ({ hooks = [] }: Release, event: string): readonly Hook[] =>
  hooks.filter(({ events }) => events.includes(event)).toSorted(byWeight)

const BEFORE = 'before-hook-creation'

const isDeletedWhen = ({ delete_policies = [BEFORE], kind }: Hook, policy: string): boolean =>
  kind !== 'CustomResourceDefinition' && delete_policies.includes(policy)

function withRun(release: Release, hook: Hook, run: Hook['last_run']): Release {
  const hooks = (release.hooks ?? []).map((one) =>
    one.path === hook.path && one.name === hook.name ? { ...one, last_run: { ...one.last_run, ...run } } : one,
  )
  return { ...release, hooks }
}

const itemsOfHook = (work: Work, release: Release, hook: Hook): readonly Item[] =>
  itemsOf(work, objectsIn(hook.manifest), release.namespace)

const dropHook = (work: Work, release: Release, hook: Hook): void => {
  for (const item of itemsOfHook(work, release, hook)) deleteItem(work, item)
}

/** Creates the hook's objects, after deleting those of its previous run. */
function startHook(work: Work, errand: Errand, release: Release, hook: Hook): Errand {
  const items = itemsOfHook(work, release, hook)
  const old = isDeletedWhen(hook, BEFORE) ? items.filter((item) => current(work, item)) : []
  if (old.length > 0) {
    for (const item of old) deleteItem(work, item)
    return errand
  }
  update(work, withRun(release, hook, { started_at: instantText(work), phase: 'Running' }))
  for (const item of items) applyItem(work, item)
  return { ...errand, isMade: true, since: nowOf(work) }
}

function endHook(work: Work, errand: Errand, release: Release, hook: Hook, phase: 'Succeeded' | 'Failed'): Errand {
  const over = withRun(release, hook, { completed_at: instantText(work), phase })
  update(work, over)
  if (isDeletedWhen(hook, phase === 'Succeeded' ? 'hook-succeeded' : 'hook-failed')) dropHook(work, release, hook)
  return { ...errand, isMade: false, hooks: errand.hooks + 1, since: nowOf(work) }
}

const hooksOf =
  (event: string, failure = ''): Step =>
  (work, errand) => {
    if (work.flags.names.includes('no-hooks')) return 'done'
    const release = releaseFor(work, errand)
    const hook = hooksFor(release, event)[errand.hooks]
    if (!hook) return 'done'
    if (!errand.isMade) return startHook(work, errand, release, hook)
    const looked = itemsOfHook(work, release, hook).map((item) => ({ item, ...doneOf(current(work, item)) }))
    const settled = orFault(() => haveSettled(work, errand, looked))
    if (!isFault(settled)) return settled ? endHook(work, errand, release, hook, 'Succeeded') : errand
    endHook(work, errand, release, hook, 'Failed')
    return fail(failure + settled.fault, settled)
  }

const change: Step = (work, errand) => {
  const before = errand.before > 0 ? itemsFor(work, releaseOf(work, errand.namespace, errand.name, errand.before)) : []
  const wanted = itemsFor(work, releaseFor(work, errand))
  if (errand.deed !== 'install') changeItems(work, before, wanted)
  else for (const item of wanted) applyItem(work, item)
  return 'done'
}

const DONE: Readonly<Partial<Record<Deed, string>>> = { install: 'Install complete', upgrade: 'Upgrade complete' }

/** An upgrade supersedes the revision that it started from, even a failed one. */
const isReplaced = ({ deed, before }: Errand, { version }: Release): boolean => deed === 'upgrade' && version === before

/** Marks the new revision as deployed and the previous ones as superseded. */
const conclude: Step = (work, errand) => {
  for (const old of historyOrNone(work, errand.namespace, errand.name))
    if (old.version !== errand.revision && (old.info.status === 'deployed' || isReplaced(errand, old)))
      update(work, told(old, 'superseded'))
  const release = releaseFor(work, errand)
  const own = work.flags.names.includes('description') ? work.flags.text('description') : undefined
  update(work, told(release, 'deployed', own ?? DONE[errand.deed]))
  return 'done'
}

const CASCADES: Readonly<Record<string, Propagation>> = { foreground: 'Foreground', orphan: 'Orphan' }

/** Objects are deleted in the reverse of the install order. */
const inReverse = (items: readonly Item[]): readonly Item[] => items.toReversed()

const remove: Step = (work, errand) => {
  const release = releaseFor(work, errand)
  const items = inReverse(itemsFor(work, release))
  const cascade = work.flags.names.includes('cascade') ? CASCADES[work.flags.text('cascade')] : undefined
  for (const item of items.filter(({ object }) => !isKept(object))) deleteItem(work, item, cascade)
  const kept = items.filter(({ object }) => isKept(object))
  if (kept.length === 0) return 'done'
  const names = kept.map(({ resource, name }) => `[${resource.kind}] ${name}\n`).join('')
  say(work.session, `These resources were kept due to the resource policy:\n${names}\n`)
  return 'done'
}

const untilGone: Step = (work, errand) => {
  if (work.flags.text('wait') === 'hookOnly') return 'done'
  const left = itemsFor(work, releaseFor(work, errand)).filter(({ object }) => !isKept(object))
  const there = left.filter((item) => current(work, item))
  if (there.length === 0) return 'done'
  return isOver(work, errand) ? fail('context deadline exceeded') : errand
}

const purge: Step = (work, errand) => {
  const history = historyOrNone(work, errand.namespace, errand.name)
  if (!work.flags.names.includes('keep-history')) for (const release of history) forget(work, release)
  else
    for (const release of history) {
      const isLast = release.version === errand.revision
      if (isLast) update(work, told(release, 'uninstalled', 'Uninstallation complete'))
      else if (release.info.status === 'deployed') update(work, told(release, 'superseded'))
    }
  return 'done'
}

const STEPS: Readonly<Record<Deed, readonly Step[]>> = {
  install: [
    hooksOf('pre-install', 'failed pre-install: '),
    change,
    untilReady,
    hooksOf('post-install', 'failed post-install: '),
    conclude,
  ],
  upgrade: [
    hooksOf('pre-upgrade', 'pre-upgrade hooks failed: '),
    change,
    untilReady,
    hooksOf('post-upgrade', 'post-upgrade hooks failed: '),
    conclude,
  ],
  rollback: [hooksOf('pre-rollback'), change, untilReady, hooksOf('post-rollback'), conclude],
  uninstall: [hooksOf('pre-delete'), remove, untilGone, hooksOf('post-delete'), purge],
  test: [hooksOf('test')],
}

const PERIOD: Millis = 500

const FAILED: Readonly<Partial<Record<Deed, (name: string) => string>>> = {
  install: (name) => `Release "${name}" failed: `,
  upgrade: (name) => `Upgrade "${name}" failed: `,
  rollback: (name) => `Rollback "${name}" failed: `,
}

/** Marks the release as failed, and rolls it back if --rollback-on-failure is set. */
function afterFailure(work: Work, errand: Errand, fault: string, undo: Undo): Errand {
  const describe = FAILED[errand.deed]
  if (describe) update(work, told(releaseFor(work, errand), 'failed', describe(errand.name) + fault))
  if (errand.deed === 'upgrade') log(work, 'WARN', 'upgrade failed', { name: errand.name, error: fault })
  const undone = errand.because === undefined && undoesFailure(work) ? undo(work, errand, fault) : undefined
  return undone ?? fail(errand.failure + (errand.because ?? fault))
}

const undoesFailure = ({ flags }: Work): boolean =>
  flags.names.includes('rollback-on-failure') || flags.names.includes('atomic')

/** Starts the action that reverts a failed one. */
export type Undo = (work: Work, errand: Errand, fault: string) => Errand | undefined

/** Runs steps until one has to wait. Returns undefined when the action is complete. */
export function goOnWith(work: Work, begun: Errand, undo: Undo): Waits | undefined {
  let errand = begun
  for (;;) {
    const step = STEPS[errand.deed][errand.step]
    if (!step) return errand.because === undefined ? undefined : fail(errand.failure + errand.because)
    const next = orFault(() => step(work, errand))
    if (isFault(next)) errand = afterFailure(work, errand, next.fault, undo)
    else if (next === 'done') errand = { ...errand, step: errand.step + 1, hooks: 0, isMade: false, since: nowOf(work) }
    else if (next.hooks > errand.hooks) errand = next
    else return { waits: next, lookAgainAfter: PERIOD }
  }
}

export const isErrand = (progress: Progress): progress is Progress & Errand => 'deed' in progress
