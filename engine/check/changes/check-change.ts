/**
 * Checks the change of one application: deploys the base (the old revision) to a simulated cluster, applies the new revision with its
 * deployment tool (a `Delivery`, such as Helm), and collects findings. An application is a set of manifests that is deployed together, such
 * as a Helm release. A plain check, without `--base`, simulates only a first installation.
 */
import { type ApplicationOptions, examineApplication, type Installation } from '../application.ts'
import { NO_NODES, startCluster } from '../cluster/start.ts'
import type { Delivery } from '../delivery/delivery.ts'
import { deliveryOf } from '../delivery/kubectl.ts'
import type { Finding } from '../manifests/finding.ts'
import { titleOf } from '../manifests/identity.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { ApplicationResult } from '../report.ts'
import { steadyWorld } from '../scenarios/baseline.ts'
import { type Application, leavesInputUnread } from '../sources/application.ts'
import { effectFindings } from './effects/effects.ts'
import { findingsOf } from './findings/change-findings.ts'
import { availabilityOf } from './findings/outages.ts'
import { type RolledBack, rollBack, withoutRollback } from './findings/rollback.ts'
import { plannedChange } from './plan/plan.ts'
import type { ChangeResult } from './result.ts'
import type { Transition } from './transition.ts'
import { type Attempt, attempt } from './watch/attempt.ts'
import { withNodes } from './watch/prerequisites.ts'
import { type Revision, rejectedIn } from './watch/revision.ts'

export interface ChangeOptions {
  readonly before: ApplicationOptions
  readonly after: ApplicationOptions
}

export interface CheckedChange {
  readonly result: ApplicationResult
  /** What a plain check of the base reports, as far as the new revision may report it too. */
  readonly baseFindings: readonly Finding[]
}

/** Runs the plain check on one revision of the application. */
const examine = (
  application: Application,
  options: ApplicationOptions,
  delivery = deliveryOf(application),
): Revision => ({
  ...examineApplication(application, options),
  application,
  options,
  delivery,
})

/** A lint or scenario that finds nothing in the new revision need not run on the base. */
function baseOptionsFor(options: ApplicationOptions, { result: { findings } }: Revision): ApplicationOptions {
  const hasFound = (name: string): boolean => findings.some(({ rule }) => rule === `scenario/${name}`)
  const hasScenarioFinding = options.scenarios?.some(hasFound) === true
  const hasLint = findings.some(({ lint, rule }) => lint !== undefined || /^(?:lint-|invalid-ignore)/.test(rule ?? ''))
  return {
    ...options,
    ...(!hasLint && { lints: [{ all: false }] }),
    // A scenario's finding replaces the lint that predicts it, so without scenarios the base has at least the same lints.
    scenarios: hasScenarioFinding ? options.scenarios!.filter(hasFound) : [],
  }
}

/** The objects of the environment's other applications. */
function peersOf({ application, options }: Revision): readonly Manifest[] {
  const ownManifests = new Set(application.manifests)
  return (options.peers?.inventory.manifests ?? []).filter((one) => !ownManifests.has(one))
}

/** All objects in the cluster that are not the application's own. */
const neighboursOf = (revision: Revision): readonly Manifest[] => [
  ...peersOf(revision),
  ...revision.options.environment.existing,
]

/** The manifests of a first installation, including the hooks of all events. */
const installedManifests = ({ application, delivery, options }: Revision): readonly Manifest[] =>
  delivery.render?.('install', startCluster(NO_NODES, options.seed).world).manifests ?? application.manifests

/** Adds the summary of the change to the result, and runs the rollback scenario if it is enabled. */
function withChange(
  { result, options, delivery }: Revision,
  change: Omit<ChangeResult, 'tool'>,
  rollback: () => RolledBack,
): ApplicationResult {
  const rolledBack = options.scenarios?.includes('rollback') ? rollback() : undefined
  return {
    ...result,
    findings: [...result.findings, ...(rolledBack?.findings ?? [])],
    scenarios: [
      ...result.scenarios.filter(({ scenario }) => scenario !== 'rollback'),
      ...(rolledBack ? [rolledBack.result] : []),
    ],
    change: { ...change, tool: delivery.tool },
  }
}

/** The result for an application that is only installed. The plain check has simulated that already. */
function installResult(revision: Revision, status: ChangeResult['status']): ApplicationResult {
  const { installation, delivery, options, result } = revision
  const rollback = () => withoutRollback('the base does not deploy it')
  if (!installation) return withChange(revision, { status }, rollback)
  const { history, applied, unvalidated, deployed } = installation
  const { plan, findings } = plannedChange({
    before: { manifests: [], world: startCluster(NO_NODES, options.seed).world },
    after: { manifests: installedManifests(revision), world: history.world },
    delivery,
    delivered: { history, applied, unvalidated, deletions: [], leftBehind: [], failures: [], findings: [], log: [] },
    neighbours: neighboursOf(revision),
    isStatic: !deployed,
  })
  return withChange(
    withFindings(revision, { findings: [...result.findings, ...findings], assumptions: result.assumptions }),
    { status, plan, ...(result.readyAfter !== undefined && { duration: result.readyAfter }) },
    rollback,
  )
}

type Base = Revision & { readonly installation: Installation }

/** The steady cluster of the base, with the nodes that the new revision needs. */
function startOf({ installation }: Base, next: Revision): Installation['history'] {
  const { history, deployed } = installation
  if (!deployed) return history
  const steady = { ...history, world: steadyWorld(deployed) }
  return next.installation ? withNodes(steady, installation, next.installation) : steady
}

/** What the API server rejects in the base is not in the cluster, so the tool neither updates nor deletes it. */
function deployedManifests(base: Base): readonly Manifest[] {
  const rejected = rejectedIn(base)
  return installedManifests(base).filter((manifest) => !rejected.has(titleOf(manifest)))
}

const transitionOf = (change: Attempt, previous: readonly Manifest[], delivery: Delivery): Transition => ({
  before: { manifests: previous, world: change.start },
  after: { manifests: change.manifests, world: change.monitor.world },
  delivery,
  delivered: change.delivered,
  neighbours: neighboursOf(change.to),
  earlierNeighbours: neighboursOf(change.from),
  duration: change.duration,
  isStatic: !change.from.installation.deployed,
})

const withFindings = (revision: Revision, more: Pick<ApplicationResult, 'findings' | 'assumptions'>): Revision => ({
  ...revision,
  result: { ...revision.result, ...more },
})

function upgradeResult(base: Base, next: Revision, status: ChangeResult['status']): ApplicationResult {
  const { delivery, application, result } = next
  next.options.onProgress?.('applying the change')
  const history = startOf(base, next)
  const rendered = next.installation && delivery.render?.('upgrade', history.world)
  const manifests = rendered?.manifests ?? application.manifests
  // A chart's forecast of its next upgrade gives way to the upgrade itself.
  const isForecast = ({ rule, message }: Finding): boolean =>
    rule === 'not-upgradable' && rendered?.findings.some((one) => one.message === message) === true
  const to = withFindings(next, {
    findings: [...result.findings.filter((one) => !isForecast(one)), ...(rendered?.findings ?? [])],
    assumptions: [
      ...result.assumptions,
      ...((status === 'removed' ? delivery.removalAssumptions?.() : rendered?.assumptions) ?? []),
    ],
  })
  if (rendered && manifests.length === 0 && rendered.findings.some(leavesInputUnread))
    return withChange(to, { status }, () => withoutRollback('the change is rejected'))
  const previous = deployedManifests(base)
  const steps = status === 'removed' ? delivery.removal(previous) : delivery.steps('upgrade', previous, manifests)
  const action = status === 'removed' ? 'the removal of the application' : delivery.action
  const change = attempt(history, { isRollback: false, from: base, to, action, manifests, steps, peers: peersOf(next) })
  const transition = transitionOf(change, previous, delivery)
  const { plan, findings: closed } = plannedChange(transition, next.options.secrets)
  const summary = {
    status,
    plan,
    ...(change.duration !== undefined && { duration: change.duration }),
    ...(!transition.isStatic && { availability: availabilityOf(change) }),
  }
  return withChange(withFindings(to, findingsOf(change, [...effectFindings(transition), ...closed])), summary, () =>
    transition.isStatic ? withoutRollback('nothing was simulated') : rollBack(change, previous),
  )
}

/** Whether the application has no objects only because it could not be read. Nothing may be deleted then. */
const isUnread = ({ manifests, findings }: Application): boolean =>
  manifests.length === 0 && findings.some(leavesInputUnread)

const emptied = (application: Application): Application => ({
  ...application,
  manifests: [],
  findings: [],
  assumptions: [],
})

/** At least one of `before` and `after` is given. */
export function checkChange(
  before: Application | undefined,
  after: Application | undefined,
  options: ChangeOptions,
): CheckedChange {
  if (!before) return { result: installResult(examine(after!, options.after), 'added'), baseFindings: [] }
  const status = after ? 'changed' : 'removed'
  const delivery = deliveryOf(after ?? before)
  const next = examine(after ?? emptied(before), options.after, (after && delivery.after?.(before)) || delivery)
  const isTooLarge = next.installation !== undefined && !next.installation.deployed
  options.before.onProgress?.('deploying the base')
  const base = examine(before, {
    ...baseOptionsFor(options.before, next),
    // A renamed application inherits the findings of the removed one.
    ...(!after && { lints: options.before.lints ?? [] }),
    writesAsTool: true,
    ...(isTooLarge && { isStatic: true }),
  })
  const { installation } = base
  const result =
    isUnread(before) || isUnread(next.application)
      ? withChange(next, { status }, () => withoutRollback('the change was not applied'))
      : installation
        ? upgradeResult({ ...base, installation }, next, status)
        : installResult(next, status)
  return { result, baseFindings: base.result.findings }
}
