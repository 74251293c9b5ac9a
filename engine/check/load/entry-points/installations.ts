/**
 * Renders an app-of-apps chart once for each environment that it has a values file for, and records the guesses in that. A file such as
 * `values-base.yaml` has two readings: values that are common to all environments, or those of an environment named `base`. The reading
 * under which less fails to build is used.
 *
 * Most wrong readings already fail in their outlines, for example because they enable an application that has no values file for the
 * environment. So the outlines are compared first, and only a tie is decided by the charts that they defer. With `--base`, only the charts
 * that the change reaches decide a tie. Otherwise any repository with a `values-base.yaml` would have to be rendered in full for each change.
 * The comparison of outlines may take applications from the index, even without `--base`.
 */

import { evictableLazy, lazy } from '../../../std/cache.ts'
import { isValuesRejection } from '../../findings/helm/helm-render.ts'
import { failsToBuild, type Guess, withGuesses } from '../../model/applications/guess.ts'
import { join } from '../../model/files/paths.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { startOf } from '../files/positions.ts'
import type { RenderedApplication } from '../gitops/tool.ts'
import { withOnlyOutlines, withoutOutlines } from '../outline/units.ts'
import { type ChartInstallation, chartInstallationsOf, commonValuesOf } from './app-of-apps.ts'
import type { DiscoveredSource } from './discovered-source.ts'
import { type EntryPoint, renderEntryPoints, repositoryRoot } from './entry-points.ts'

interface Installation {
  readonly environment: string
  /** As the current load has them: in full, or with `--base` perhaps as outlines. */
  readonly entries: () => readonly EntryPoint[]
  readonly outlinedEntries: () => readonly EntryPoint[]
}

interface Reading {
  /** The values files that apply first in every environment. */
  readonly common: readonly string[]
  readonly installations: readonly Installation[]
}

const entriesOf = ({ installations }: Reading): readonly EntryPoint[] =>
  installations.flatMap(({ entries }) => entries())

const applicationsOf = ({ rendered }: EntryPoint): readonly RenderedApplication[] =>
  rendered.flatMap(({ applications }) => applications)

const errorsOf = (entry: EntryPoint): readonly Finding[] =>
  applicationsOf(entry).flatMap(({ findings }) => findings.filter(({ severity }) => severity === 'error'))

interface Failures {
  readonly places: number
  readonly inWorstEnvironment: number
}

/** Errors are not summed over the environments, because a mistake in a common file must weigh the same in one of them as in all. */
function failuresOf(entries: readonly EntryPoint[]): Failures {
  const errors = entries.map(errorsOf)
  return {
    places: new Set(errors.flat().map(({ place }) => placeText(place))).size,
    inWorstEnvironment: Math.max(0, ...errors.map(({ length }) => length)),
  }
}

type EntryView = (installation: Installation) => readonly EntryPoint[]

/** The failures in the environments of a reading. It stops at the first environment after which more than `enough` places fail. */
function failuresUnder({ installations }: Reading, view: EntryView, enough = Number.POSITIVE_INFINITY): Failures {
  const entries: EntryPoint[] = []
  for (const installation of installations) {
    entries.push(...view(installation))
    if (failuresOf(entries).places > enough) break
  }
  return failuresOf(entries)
}

/** The reading under which less fails, or undefined for a tie. If nothing fails under the first, the second is not loaded. */
function withFewerFailures(first: Reading, second: Reading, view: EntryView): Reading | undefined {
  if (failuresUnder(first, view, 0).places === 0) return undefined
  const ofSecond = failuresUnder(second, view)
  const ofFirst = failuresUnder(first, view, ofSecond.places)
  const difference = ofSecond.places - ofFirst.places || ofSecond.inWorstEnvironment - ofFirst.inWorstEnvironment
  if (difference === 0) return undefined
  return difference < 0 ? second : first
}

/** The first reading wins a tie. */
const bestOf = (readings: readonly Reading[]): Reading =>
  readings.reduce(
    (best, reading) =>
      withFewerFailures(best, reading, ({ outlinedEntries }) => outlinedEntries()) ??
      withFewerFailures(best, reading, ({ entries }) => entries()) ??
      best,
  )

/** What becomes of an application in another reading: it stays in its environment, moves to a new one, or its chart fails to render. */
function counterparts(
  name: string,
  entry: EntryPoint,
  chosen: Reading,
  alternative: Reading,
): readonly RenderedApplication[] {
  const lacks = ({ installations }: Reading, wanted: string | undefined): boolean =>
    installations.every(({ environment }) => environment !== wanted)
  const isGone = lacks(alternative, entry.environment)
  return alternative.installations.flatMap(({ environment, entries }) => {
    const isSameEnvironment = environment === entry.environment
    if (!isSameEnvironment && !isGone && !lacks(chosen, environment)) return []
    const applications = entries().flatMap(applicationsOf)
    const same = applications.filter((application) => application.name === name)
    // The first application of an entry point is the app-of-apps chart itself.
    return isSameEnvironment ? [...same, ...applications.slice(0, 1).filter(failsToBuild)] : same
  })
}

const STATE_COMMON = 'list the common files under "gitops.commonValues" in kubefold.yaml'
const AS_COMMON = `this file was taken for values that are common to all environments; ${STATE_COMMON}`
const AS_ENVIRONMENT = `this file was taken for the values of one environment, and not for values that are common to all; ${STATE_COMMON}`
const INSTALLED =
  'no Application deploys this chart, so each of its values files was taken for all values of one environment; list its installations under "sources" in kubefold.yaml'

/** The chart may be installed with further values, such as a password. */
function installationGuess({ path, file }: DiscoveredSource): Guess {
  const assumption = { topic: 'input', subject: path, message: INSTALLED, place: startOf(file) } as const
  return { assumption, mayCause: isValuesRejection, isConfirmedByBase: true }
}

/** One entry point for each environment. `charts` are all app-of-apps charts, and `plain` the other sources. */
export function renderInstallations(
  context: DiscoveryContext,
  plain: readonly DiscoveredSource[],
  charts: readonly DiscoveredSource[],
  chart: DiscoveredSource,
): readonly EntryPoint[] {
  const { common, uncertain } = commonValuesOf(context, chart.path)
  const root = repositoryRoot(context.files, chart.path)
  const others = charts.filter((source) => source !== chart).flatMap(({ manifests }) => manifests)
  const install = (
    loading: DiscoveryContext,
    { environment, gitOpsObject }: ChartInstallation,
  ): readonly EntryPoint[] =>
    renderEntryPoints(loading, plain, [{ ...chart, manifests: [gitOpsObject] }]).map((entry) => ({
      ...entry,
      environment,
    }))
  const readingWith = (files: readonly string[], loading: DiscoveryContext, keep: typeof lazy): Reading => ({
    common: files,
    installations: chartInstallationsOf(context, root, chart, others, files).map((installation) => ({
      environment: installation.environment,
      entries: keep(() => install(loading, installation)),
      outlinedEntries: keep(() => install(withOnlyOutlines(loading), installation)),
    })),
  })
  // The same list, with `file` added or removed.
  const toggled = (files: readonly string[], file: string): readonly string[] =>
    common.filter((candidate) => (candidate === file ? !files.includes(candidate) : files.includes(candidate)))
  // With --base, both revisions must use the same reading, so a choice may already have been made.
  const choiceFor = (file: string): string | undefined => context.options.choices?.get(join(chart.path, file))
  const first = common.filter((file) => choiceFor(file) !== 'environment')
  const open = uncertain.filter((file) => choiceFor(file) === undefined)
  const candidates = [first, ...open.map((file) => toggled(first, file))]
  const chosen = bestOf(candidates.map((files) => readingWith(files, context, lazy)))
  const alternatives = uncertain.map((file) => {
    const files = toggled(chosen.common, file)
    // It is needed only for an error, so an environment is rendered again then, and few stay in memory.
    const alternative = readingWith(files, withoutOutlines(context), evictableLazy)
    const subject = join(chart.path, file)
    const choice = chosen.common.includes(file) ? 'common' : 'environment'
    const message = choice === 'common' ? AS_COMMON : AS_ENVIRONMENT
    return { alternative, choice, assumption: { topic: 'input', subject, message, place: startOf(subject) } as const }
  })
  return entriesOf(chosen).map((entry) => {
    const guessed = (application: RenderedApplication): RenderedApplication => {
      const guesses = alternatives.map(
        ({ alternative, choice, assumption }): Guess => ({
          assumption,
          choice,
          mayCause: () => true,
          otherReading: () => counterparts(application.name, entry, chosen, alternative),
        }),
      )
      const isChart = application === entry.rendered[0]?.applications[0]
      return withGuesses(application, isChart ? [installationGuess(chart), ...guesses] : guesses)
    }
    return {
      ...entry,
      rendered: entry.rendered.map((result) => ({ ...result, applications: result.applications.map(guessed) })),
    }
  })
}
