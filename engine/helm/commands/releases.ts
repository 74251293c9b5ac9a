/**
 * The commands that change releases: `helm install`, `upgrade`, `rollback`, `uninstall` and `test`.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd
 */
import type { Progress } from '../../kubectl/command.ts'
import type { Flags } from '../../kubectl/flags.ts'
import { say } from '../../kubectl/session.ts'
import { fail, isFault, orFault } from '../../lang/go-template/fault.ts'
import type { ValueMap } from '../../lang/go-template/values.ts'
import { goQuote } from '../../std/go-text.ts'
import { treeAt } from '../../std/tree.ts'
import { type Chart, definitionsOf, isLibrary } from '../chart/chart.ts'
import { valuesOf } from '../chart/parts.ts'
import { copyOf, layOver, type Table } from '../chart/tables.ts'
import { begin, type Errand, goOnWith, itemsFor, type Undo } from '../errand.ts'
import { CHANGE_FLAGS, CHART_FLAGS, OUTPUT_FLAG, RENDER_FLAGS, VALUE_FLAGS, WAIT_FLAGS } from '../flags.ts'
import { fromJson } from '../functions/formats.ts'
import { locate } from '../locate.ts'
import { manifestText, objectsIn } from '../manifests.ts'
import { applyItem, checkOwners, current, itemsOf, sameItem } from '../objects.ts'
import { printAs, releaseData, releaseText } from '../print.ts'
import {
  forget,
  historyOf,
  historyOrNone,
  keep,
  keptChart,
  keptValues,
  type Release,
  releaseOf,
  told,
  update,
} from '../releases.ts'
import { checkParts, rendered, surroundingsOf, valuesGiven, within } from '../render-release.ts'
import { find, type HelmCommand, instantText, log, namespaceOf, type Waits, type Work } from '../work.ts'

type DryRun = 'none' | 'client' | 'server'

export function dryRunOf(work: Work): DryRun {
  const asked = work.flags.text('dry-run')
  if (asked === 'none' || asked === 'client' || asked === 'server') return asked
  if (asked === 'unset') {
    log(work, 'WARN', "--dry-run is deprecated and should be replaced with '--dry-run=client'")
    return 'client'
  }
  if (asked !== 'true' && asked !== 'false')
    return fail(`invalid dry-run value (${goQuote(asked)}). Must be "none", "server", or "client"`)
  const meant = asked === 'true' ? 'client' : 'none'
  log(work, 'WARN', `boolean '--dry-run=${asked}' flag is deprecated and must be replaced with '--dry-run=${meant}'`)
  return meant
}

const NAME = /^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/
const LONGEST = 53

export function checkName(name: string): void {
  if (!NAME.test(name) || name.length > LONGEST)
    fail(
      `release name ${goQuote(name)}: invalid release name, must match regex ${NAME.source} and the length must not be longer than ${LONGEST}`,
    )
}

/** Returns the release name and the chart reference from the arguments. */
export function nameAndChart({ args, flags, session }: Work, usual?: string): readonly [string, string] {
  if (args.length > 2) return fail(`expected at most two arguments, unexpected arguments: ${args.slice(2).join(', ')}`)
  if (args.length === 2 && flags.on('generate-name')) return fail('cannot set --generate-name and also specify a name')
  if (args.length === 2) return [args[0]!, args[1]!]
  if (!flags.on('generate-name'))
    return usual === undefined ? fail('must either provide a name or specify --generate-name') : [usual, args[0]!]
  const base = args[0]!.replace(/\/+$/, '').split('/').at(-1)!.replace(/\..*$/, '') || 'chart'
  return [`${base}-${Math.floor(session.client.nowUnix / 1000)}`, args[0]!]
}

export function usableChart(work: Work, reference: string): Chart {
  const chart = locate(work, reference)
  if (isLibrary(chart)) fail('library charts are not installable')
  if (chart.metadata.deprecated) log(work, 'WARN', 'this chart is deprecated')
  checkParts(chart)
  return chart
}

const ERROR_LOGGED = 'release name check failed'

/** Runs a release name check, and logs its error before failing. */
function checkedName(work: Work, check: () => void): void {
  const problem = orFault(check)
  if (!isFault(problem)) return
  log(work, 'ERROR', ERROR_LOGGED, { error: problem.fault })
  fail(`${ERROR_LOGGED}: ${problem.fault}`)
}

/** Validates only the name's syntax, for a release that is not stored. */
export const checkOnlyName = (work: Work, name: string): void => checkedName(work, () => checkName(name))

const checkFree = (work: Work, namespace: string, name: string): void =>
  checkedName(work, () => {
    checkName(name)
    const last = historyOrNone(work, namespace, name).at(-1)
    const isReusable = last && work.flags.names.includes('replace') && /^(uninstalled|failed)$/.test(last.info.status)
    if (last && !isReusable) fail('cannot reuse a name that is still in use')
  })

/**
 * Installs the CRDs in `crds/`. Returns whether all are Established, which is required before the other manifests can
 * be mapped.
 */
function haveDefinitions(work: Work, chart: Chart, namespace: string): boolean {
  if (work.flags.on('skip-crds')) return true
  const items = itemsOf(
    work,
    definitionsOf(chart).flatMap(([, text]) => objectsIn(text)),
    namespace,
  )
  const there = items.map((item) => current(work, item) ?? applyItem(work, item))
  return there.every((object) => JSON.stringify(treeAt(object, 'status', 'conditions') ?? '').includes('"Established"'))
}

interface Plan {
  readonly name: string
  readonly namespace: string
  readonly revision: number
  readonly chart: Chart
  readonly values: ValueMap
  readonly before?: Release
  readonly dryRun: DryRun
}

function planned(work: Work, { name, namespace, revision, chart, values, before, dryRun }: Plan): Release {
  const isUpgrade = before !== undefined
  const made = rendered(chart, {
    release: { name, namespace, revision, isUpgrade },
    values,
    surroundings: surroundingsOf(work, dryRun !== 'client'),
    withAllNotes: work.flags.on('render-subchart-notes'),
    isUnchecked: work.flags.on('skip-schema-validation'),
  })
  const at = instantText(work)
  return {
    name,
    info: {
      first_deployed: before?.info.first_deployed ?? at,
      last_deployed: at,
      description: isUpgrade ? 'Preparing upgrade' : 'Initial install underway',
      status: isUpgrade ? 'pending-upgrade' : 'pending-install',
      ...(made.notes && { notes: made.notes }),
    },
    chart: keptChart(made.chart),
    ...keptValues(values),
    manifest: manifestText(made.manifests),
    ...(made.hooks.length > 0 && { hooks: made.hooks }),
    version: revision,
    namespace,
    apply_method: 'ssa',
  }
}

const isWithoutNotes = ({ flags }: Work): boolean => flags.names.includes('hide-notes')

function show(work: Work, release: Release, withoutNotes = isWithoutNotes(work)): void {
  printAs(
    work,
    () => releaseData(release),
    () => releaseText(release, { withoutNotes }),
  )
}

const dryRunDone = (work: Work, release: Release): void =>
  show(work, told(release, release.info.status, 'Dry run complete'))

function makeNamespace(work: Work, name: string): void {
  const path = `/api/v1/namespaces/${name}`
  if (find(work, { method: 'GET', path })) return
  const body = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } }
  find(work, { method: 'POST', path: '/api/v1/namespaces', body })
}

/** Restarts the command until the CRDs are Established. Nothing else has been changed at that point. */
const AGAIN: Waits = { waits: { again: true }, lookAgainAfter: 500 }

function install(work: Work, failure: string): Waits | undefined {
  const [name, reference] = nameAndChart(work)
  const dryRun = dryRunOf(work)
  const namespace = namespaceOf(work)
  const chart = usableChart(work, reference)
  const values = valuesGiven(work)
  if (dryRun === 'none') checkFree(work, namespace, name)
  else checkOnlyName(work, name)
  if (dryRun === 'none' && !haveDefinitions(work, chart, namespace)) return AGAIN
  const last = dryRun === 'none' ? historyOrNone(work, namespace, name).at(-1) : undefined
  const release = planned(work, { name, namespace, revision: (last?.version ?? 0) + 1, chart, values, dryRun })
  if (dryRun !== 'client') {
    const items = within('unable to build kubernetes objects from release manifest: ', () => itemsFor(work, release))
    if (!work.flags.on('take-ownership'))
      within('unable to continue with install: ', () => checkOwners(work, items, release))
  }
  if (dryRun !== 'none') return void dryRunDone(work, release)
  if (work.flags.on('create-namespace')) makeNamespace(work, namespace)
  keep(work, release)
  return proceed(work, begin(work, { deed: 'install', name, namespace, revision: release.version, before: 0, failure }))
}

/** Reuses the previous release's values if no new ones are given or a flag requests it. */
function reusedValues({ flags }: Work, chart: Chart, last: Release, given: ValueMap): readonly [Chart, ValueMap] {
  const before = fromJson(last.config ?? {}) as ValueMap
  if (flags.on('reset-values')) return [chart, given]
  if (flags.on('reuse-values')) {
    const old = { ...chart, values: fromJson(last.chart.values) as ValueMap }
    return [{ ...chart, values: valuesOf(old, before) }, overOld(given, before)]
  }
  if (flags.on('reset-then-reuse-values')) return [chart, overOld(given, before)]
  return [chart, Object.keys(given).length === 0 ? before : given]
}

const overOld = (given: ValueMap, before: ValueMap): ValueMap =>
  layOver(copyOf(given) as Table, copyOf(before) as Table, { keepsNulls: false })

/** The revision whose objects are in the cluster. */
function deployedIn(history: readonly Release[], name: string): Release {
  const last = history.at(-1)
  if (!last) return fail(`${goQuote(name)} has no deployed releases`)
  if (last.info.status.startsWith('pending-'))
    return fail('another operation (install/upgrade/rollback) is in progress')
  const deployed = history.findLast(({ info }) => info.status === 'deployed')
  if (deployed) return deployed
  return /^(failed|superseded)$/.test(last.info.status) ? last : fail(`${goQuote(name)} has no deployed releases`)
}

const MOST_KEPT = 10

/** Deletes old revisions to make room for a new one within --history-max. The deployed revision is kept. */
function prune(work: Work, history: readonly Release[]): void {
  const most = work.flags.names.includes('history-max') ? work.flags.number('history-max') : MOST_KEPT
  const old = history.filter(({ info }) => info.status !== 'deployed')
  if (most > 0) for (const release of old.slice(0, Math.max(0, history.length + 1 - most))) forget(work, release)
}

function newItemsAreFree(work: Work, release: Release, deployed: Release): void {
  const before = itemsFor(work, deployed)
  const added = itemsFor(work, release).filter((item) => !before.some((other) => sameItem(item, other)))
  if (!work.flags.on('take-ownership'))
    within('unable to continue with update: ', () => checkOwners(work, added, release))
}

const UPGRADE_FAILED = 'UPGRADE FAILED: '

function upgrade(work: Work): Waits | undefined {
  const [name = '', reference = ''] = work.args
  const namespace = namespaceOf(work)
  const history = historyOrNone(work, namespace, name)
  const last = history.at(-1)
  if (work.flags.on('install') && (!last || last.info.status === 'uninstalled')) {
    if (work.flags.text('output') === 'table')
      say(work.session, `Release ${goQuote(name)} does not exist. Installing it now.\n`)
    return install(work, '')
  }
  const dryRun = dryRunOf(work)
  const given = valuesGiven(work)
  const whole = usableChart(work, reference)
  const errand = within(UPGRADE_FAILED, () => {
    const deployed = deployedIn(history, name)
    const [chart, values] = reusedValues(work, whole, deployed, given)
    const revision = last!.version + 1
    const release = planned(work, { name, namespace, revision, chart, values, before: deployed, dryRun })
    if (dryRun !== 'client') newItemsAreFree(work, release, deployed)
    if (dryRun !== 'none') return void dryRunDone(work, release)
    prune(work, history)
    keep(work, release)
    return begin(work, {
      deed: 'upgrade',
      name,
      namespace,
      revision,
      before: deployed.version,
      failure: UPGRADE_FAILED,
    })
  })
  return errand && proceed(work, errand)
}

function backTo(work: Work, namespace: string, name: string, wanted: number): Errand {
  const history = historyOf(work, namespace, name)
  const last = history.at(-1)!
  const target = wanted || last.version - 1
  const old = history.find(({ version }) => version === target) ?? fail(`release has no ${target} version`)
  const revision = last.version + 1
  const { first_deployed } = last.info
  const info = { ...old.info, first_deployed, last_deployed: instantText(work) }
  prune(work, history)
  keep(work, told({ ...old, info, version: revision }, 'pending-rollback', `Rollback to ${target}`))
  return begin(work, { deed: 'rollback', name, namespace, revision, before: last.version, failure: '' })
}

function rollback(work: Work): Waits | undefined {
  const [name = '', revision = '0'] = work.args
  if (!/^\d+$/.test(revision))
    fail(`could not convert revision to a number: strconv.Atoi: parsing ${goQuote(revision)}: invalid syntax`)
  const namespace = namespaceOf(work)
  if (dryRunOf(work) === 'none') return proceed(work, backTo(work, namespace, name, Number(revision)))
  historyOf(work, namespace, name)
  say(work.session, SUCCESS)
}

const SUCCESS = 'Rollback was a success! Happy Helming!\n'

function startRemoval(work: Work, namespace: string, name: string): Errand | undefined {
  const history = historyOrNone(work, namespace, name)
  const last = history.at(-1)
  if (!last && work.flags.on('ignore-not-found')) return undefined
  if (!last) return fail(`uninstall: Release not loaded: ${name}: release: not found`)
  const isGone = last.info.status === 'uninstalled'
  if (isGone && work.flags.on('keep-history')) return fail(`the release named ${goQuote(name)} is already deleted`)
  if (isGone) for (const release of history) forget(work, release)
  if (isGone) return undefined
  const description = 'Deletion in progress (or silently failed)'
  update(work, told({ ...last, info: { ...last.info, deleted: instantText(work) } }, 'uninstalling', description))
  return begin(work, { deed: 'uninstall', name, namespace, revision: last.version, before: 0, failure: '' })
}

/** Uninstalls the releases in order. On resume, the current action's name determines which remain. */
function uninstall(work: Work, names: readonly string[] = work.args): Waits | undefined {
  const namespace = namespaceOf(work)
  for (const name of names) {
    if (work.flags.on('dry-run')) releaseOf(work, namespace, name)
    const errand = work.flags.on('dry-run') ? undefined : startRemoval(work, namespace, name)
    const waits = errand && goOnWith(work, errand, undo)
    if (waits) return waits
    say(work.session, `release "${name}" uninstalled\n`)
  }
}

/** --rollback-on-failure: rolls back a failed upgrade, or uninstalls a failed install. */
const undo: Undo = (work, { deed, name, namespace, revision }, fault) => {
  const because = (what: string): string =>
    `release ${name} failed, and has been ${what} due to rollback-on-failure being set: ${fault}`
  if (deed === 'install')
    return begin(work, {
      deed: 'uninstall',
      name,
      namespace,
      revision,
      before: 0,
      failure: 'INSTALLATION FAILED: ',
      because: because('uninstalled'),
    })
  if (deed !== 'upgrade') return undefined
  const good = historyOf(work, namespace, name).findLast(({ info }) => /^(superseded|deployed)$/.test(info.status))
  if (!good) return undefined
  const errand = backTo(work, namespace, name, good.version)
  return { ...errand, failure: UPGRADE_FAILED, because: because('rolled back') }
}

function conclude(work: Work, { deed, name, namespace, revision }: Errand): Waits | undefined {
  if (deed === 'rollback') return void say(work.session, SUCCESS)
  if (deed === 'uninstall') {
    say(work.session, `release "${name}" uninstalled\n`)
    return uninstall(work, work.args.slice(work.args.indexOf(name) + 1))
  }
  if (deed === 'upgrade' && work.flags.text('output') === 'table')
    say(work.session, `Release "${name}" has been upgraded. Happy Helming!\n`)
  show(work, releaseOf(work, namespace, name, revision), deed === 'test' || isWithoutNotes(work))
}

const proceed = (work: Work, errand: Errand): Waits | undefined =>
  goOnWith(work, errand, undo) ?? conclude(work, errand)

const follow =
  (again?: (work: Work) => Waits | undefined) =>
  (work: Work, progress: Progress): Waits | undefined =>
    'again' in progress ? again?.(work) : proceed(work, progress as Errand)

function test(work: Work): Waits | undefined {
  const [name = ''] = work.args
  const namespace = namespaceOf(work)
  const { version } = releaseOf(work, namespace, name)
  return proceed(work, begin(work, { deed: 'test', name, namespace, revision: version, before: 0, failure: '' }))
}

const INSTALLATION_FAILED = 'INSTALLATION FAILED: '

const INSTALL_FLAGS: Flags = {
  ...VALUE_FLAGS,
  ...CHART_FLAGS,
  ...CHANGE_FLAGS,
  ...RENDER_FLAGS,
  ...OUTPUT_FLAG,
  'generate-name': { kind: 'bool', short: 'g', help: 'generate a release name' },
  replace: { kind: 'bool', help: 'reuse the name of an uninstalled or failed release' },
}

const HISTORY_FLAG: Flags = {
  'history-max': { kind: 'int', default: '10', help: 'how many revisions to keep; 0 for all' },
}

const firstInstall = (work: Work): Waits | undefined => within(INSTALLATION_FAILED, () => install(work, ''))

export const RELEASE_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'install',
    usage: '[NAME] [CHART]',
    short: 'install a chart',
    takes: [1, Number.POSITIVE_INFINITY],
    flags: INSTALL_FLAGS,
    run: firstInstall,
    follow: (work, progress) => within(INSTALLATION_FAILED, () => follow(firstInstall)(work, progress)),
  },
  {
    name: 'upgrade',
    usage: '[RELEASE] [CHART]',
    short: 'upgrade a release',
    takes: [2, 2],
    flags: {
      ...INSTALL_FLAGS,
      ...HISTORY_FLAG,
      install: { kind: 'bool', short: 'i', help: 'install the release if it does not exist' },
      'reset-values': { kind: 'bool', help: 'reset the values to the defaults of the chart' },
      'reset-then-reuse-values': {
        kind: 'bool',
        help: 'start from the new defaults, apply the values of the last release, then the overrides',
      },
      'reuse-values': { kind: 'bool', help: 'reuse the values of the last release and merge in the overrides' },
    },
    run: upgrade,
    follow: follow(upgrade),
  },
  {
    name: 'rollback',
    usage: '<RELEASE> [REVISION]',
    short: 'roll back a release to a previous revision',
    takes: [1, Number.POSITIVE_INFINITY],
    flags: { ...CHANGE_FLAGS, ...HISTORY_FLAG },
    run: rollback,
    follow: follow(),
  },
  {
    name: 'uninstall',
    aliases: ['del', 'delete', 'un'],
    usage: 'RELEASE_NAME [...]',
    short: 'uninstall a release',
    takes: [1, Number.POSITIVE_INFINITY],
    flags: {
      ...WAIT_FLAGS,
      cascade: { kind: 'string', default: 'background', help: 'background, foreground or orphan' },
      'dry-run': { kind: 'bool', help: 'simulate the uninstall' },
      'ignore-not-found': { kind: 'bool', help: 'treat a missing release as success' },
      'keep-history': { kind: 'bool', help: 'keep the release history' },
      'no-hooks': { kind: 'bool', help: 'run no hooks' },
    },
    run: uninstall,
    follow: follow(),
  },
  {
    name: 'test',
    usage: '[RELEASE]',
    short: 'run tests for a release',
    takes: [1, 1],
    flags: {
      ...WAIT_FLAGS,
      ...OUTPUT_FLAG,
      logs: { kind: 'bool', help: 'print the logs of the test Pods', notModelled: 'kubectl logs POD prints them' },
    },
    run: test,
    follow: follow(),
  },
]
