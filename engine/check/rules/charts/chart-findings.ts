/** Runs the rules that judge a Helm chart as a whole, for the user's values and for the candidates of `--search-values`. */
import { lazy } from '../../../std/cache.ts'
import { storedReleaseFindings } from '../../load/helm/release-size.ts'
import { undefinedNameFindings } from '../../load/helm/undefined-names.ts'
import type { RenderCandidate } from '../../load/unused-values/outputs.ts'
import type { Application } from '../../model/applications/application.ts'
import { FIRST_REVISION, type RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type Candidate, NO_OVERRIDES } from '../../model/findings/values-candidate.ts'
import { objectIdOf } from '../../model/objects/identity.ts'
import { fixedNameFindings } from './fixed-names.ts'
import { largeNumberCheck } from './large-numbers.ts'
import { type OtherRelease, releaseNameFindings } from './release-name.ts'

/** The search reports each of these rules once for a chart. */
export const ONCE_PER_CHART: ReadonlySet<string> = new Set(['fixed-name', 'scientific-notation'])

/** The releases of Flux and Argo CD are all known, and `shared-object` reports those that do collide. */
const mayGetSecondRelease = ({ deployedBy, ciValues }: Application): boolean => !deployedBy && !ciValues

/** A fullname helper leaves out the name of the chart if that of the release contains it. */
const otherNameFor = ({ name, chartName }: RenderedRelease): string =>
  name === 'second' || 'second'.includes(chartName) ? 'third' : 'second'

/** The release under another name. It is rendered at most once. */
function otherReleaseOf(release: RenderedRelease): OtherRelease {
  const name = otherNameFor(release)
  return { name, manifests: lazy(() => release.render({ ...FIRST_REVISION, name }).manifests) }
}

const fixedNamesWithOwnValues = (release: RenderedRelease, other: OtherRelease): readonly Finding[] =>
  fixedNameFindings(release, {
    manifests: release.first.manifests,
    givenValues: release.values,
    renderAsOther: other.manifests,
  })

export function chartFindings(application: Application): readonly Finding[] {
  const { release, delivery, manifests, indexed } = application
  if (!release) return []
  // An unchanged application is checked without its objects, so only `undefinedNameFindings` and `storedReleaseFindings` apply, and the
  // index has their result. If an application from the index does come with its objects, all rules run.
  if (indexed && manifests.length === 0) return indexed.chartFindings
  const other = otherReleaseOf(release)
  return [
    ...undefinedNameFindings(release),
    ...(application.deployedBy ? [] : releaseNameFindings(release, other)),
    ...largeNumberCheck(release)(manifests),
    ...(mayGetSecondRelease(application) ? fixedNamesWithOwnValues(release, other) : []),
    ...storedReleaseFindings(release, delivery),
  ]
}

/** Returns the check of a candidate. It leaves out a rule that the plain check already reports for the chart. */
export function candidateChartCheck(
  application: Application,
  render: RenderCandidate,
): (candidate: Candidate) => readonly Finding[] {
  const { release } = application
  if (!release) return () => []
  const ownManifests = render(NO_OVERRIDES).manifests
  const judgedIds = new Set(ownManifests.map(objectIdOf))
  const largeNumbers = largeNumberCheck(release)
  const checksNumbers = largeNumbers(ownManifests).length === 0
  const checksNames =
    mayGetSecondRelease(application) && fixedNamesWithOwnValues(release, otherReleaseOf(release)).length === 0
  const fixedNames = (candidate: Candidate): readonly Finding[] =>
    fixedNameFindings(release, {
      manifests: render(candidate).manifests,
      givenValues: [release.values, candidate.overrides.map(({ value }) => value)],
      judgedIds,
      renderAsOther: () => render({ ...candidate, releaseName: otherNameFor(release) }).manifests,
    })
  return (candidate) => [
    ...(checksNumbers ? largeNumbers(render(candidate).manifests) : []),
    ...(checksNames ? fixedNames(candidate) : []),
  ]
}
