/**
 * Renders an app-of-apps chart once for each environment that it has a values file for, and records the guesses in that. A file such as
 * `values-base.yaml` has two readings: values that are common to all environments, or those of an environment named `base`. The reading
 * under which less fails to build is used.
 */
import { lazy } from '../../../std/cache.ts'
import { type Finding, placeText } from '../../manifests/finding.ts'
import type { DiscoveryContext } from '../../sources/context.ts'
import { failsToBuild, type Guess, withGuesses } from '../../sources/guess.ts'
import { join } from '../../sources/paths.ts'
import { startOf } from '../../sources/positions.ts'
import { type DiscoveredSource, type EntryPoint, renderEntryPoints, repositoryRoot } from '../entry-points.ts'
import type { RenderedApplication } from '../tool.ts'
import { commonValuesOf, installationsOf } from './app-of-apps.ts'

interface Reading {
  /** The values files that apply first in every environment. */
  readonly common: readonly string[]
  readonly entries: () => readonly EntryPoint[]
}

const applicationsOf = ({ rendered }: EntryPoint): readonly RenderedApplication[] =>
  rendered.flatMap(({ applications }) => applications)

/** Counts places, so that a mistake in a common file weighs the same in one environment as in all. */
function failureCount({ entries }: Reading): number {
  const findings = entries()
    .flatMap(applicationsOf)
    .flatMap((application) => application.findings)
  return new Set(findings.filter(({ severity }) => severity === 'error').map(({ place }) => placeText(place))).size
}

/** The first reading wins a tie. If it builds, the others are not rendered. */
function bestOf(readings: readonly Reading[]): Reading {
  let best = readings[0]!
  for (const reading of readings.slice(1))
    if (failureCount(best) > 0 && failureCount(reading) < failureCount(best)) best = reading
  return best
}

/** What becomes of an application in another reading: it stays in its environment, moves to a new one, or its chart fails to render. */
function counterparts(
  name: string,
  entry: EntryPoint,
  chosen: Reading,
  other: Reading,
): readonly RenderedApplication[] {
  const isNew = ({ environment }: EntryPoint): boolean =>
    chosen.entries().every((one) => one.environment !== environment)
  const isGone = other.entries().every(({ environment }) => environment !== entry.environment)
  return other.entries().flatMap((one) => {
    const applications = applicationsOf(one)
    const same = applications.filter((application) => application.name === name)
    if (one.environment === entry.environment) return [...same, ...applications.slice(0, 1).filter(failsToBuild)]
    return isGone || isNew(one) ? same : []
  })
}

const STATE_COMMON = 'list the common files under "gitops.commonValues" in kubefold.yaml'
const AS_COMMON = `was taken for values that are common to all environments; ${STATE_COMMON}`
const AS_ENVIRONMENT = `was taken for one environment, because more fails to build if it is common to all; ${STATE_COMMON}`
const INSTALLED =
  'no Application deploys this chart, so each of its values files was taken for all values of one environment; list its installations under "sources" in kubefold.yaml'

/** Whoever installs the chart may pass further values, such as a password. */
function installationGuess({ path, file }: DiscoveredSource): Guess {
  const mayCause = ({ diagnosis }: Finding): boolean =>
    diagnosis?.type === 'helm-error' && diagnosis.rejectsValues === true
  return { assumption: { topic: 'input', subject: path, message: INSTALLED, place: startOf(file) }, mayCause }
}

/** One entry point for each environment. `charts` are all app-of-apps charts, and `plain` the other sources. */
export function renderInstallations(
  context: DiscoveryContext,
  plain: readonly DiscoveredSource[],
  charts: readonly DiscoveredSource[],
  chart: DiscoveredSource,
): readonly EntryPoint[] {
  const root = repositoryRoot(context.files, chart.path)
  const others = charts.filter((one) => one !== chart).flatMap(({ manifests }) => manifests)
  const { common, uncertain } = commonValuesOf(context, chart.path)
  const readingWith = (files: readonly string[]): Reading => ({
    common: files,
    entries: lazy(() =>
      installationsOf(context, root, chart, others, files).flatMap(({ environment, gitOpsObject }) => {
        const entries = renderEntryPoints(context, plain, [{ ...chart, manifests: [gitOpsObject] }])
        return entries.map((entry) => ({ ...entry, environment }))
      }),
    ),
  })
  const toggled = (files: readonly string[], file: string): readonly string[] =>
    common.filter((one) => (one === file ? !files.includes(one) : files.includes(one)))
  const readings = [common, ...uncertain.map((file) => toggled(common, file))].map(readingWith)
  const chosen = bestOf(readings)
  const alternatives = uncertain.map((file) => {
    const files = toggled(chosen.common, file)
    const other = readings.find((one) => one.common.join() === files.join()) ?? readingWith(files)
    const subject = join(chart.path, file)
    const message = chosen.common.includes(file) ? AS_COMMON : AS_ENVIRONMENT
    return { other, assumption: { topic: 'input', subject, message, place: startOf(subject) } as const }
  })
  return chosen.entries().map((entry) => {
    const guessed = (application: RenderedApplication): RenderedApplication => {
      const guesses = alternatives.map(
        ({ other, assumption }): Guess => ({
          assumption,
          mayCause: () => true,
          otherReading: () => counterparts(application.name, entry, chosen, other),
        }),
      )
      const isChart = application === entry.rendered[0]?.applications[0]
      return withGuesses(application, isChart ? [installationGuess(chart), ...guesses] : guesses)
    }
    return {
      ...entry,
      rendered: entry.rendered.map((one) => ({ ...one, applications: one.applications.map(guessed) })),
    }
  })
}
