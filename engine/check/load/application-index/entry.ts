/**
 * Converts between an application that a Flux or Argo CD object has rendered, and its entry in the index.
 *
 * An entry is plain data. It has the objects, which say what the application defines and refers to, and the findings of its load. It lacks
 * the chart, the places of fields, and all functions. An application that is made from an entry gets those by rendering itself after all.
 */

import type { ChartContents, DeliveryTool, HelmRelease, ToolName } from '../../model/applications/delivery.ts'
import type { Guess } from '../../model/applications/guess.ts'
import type { GivenValues, UnreadValue } from '../../model/applications/helm-release.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { PublicWords } from '../../model/objects/secrets.ts'
import { lazyManifest } from '../files/positions.ts'
import type { RenderedApplication } from '../gitops/tool.ts'
import { storedReleaseFindings } from '../helm/release-size.ts'
import { undefinedNameFindings } from '../helm/undefined-names.ts'
import { dataOfSecrets, publicWordsOf } from '../secrets/secrets.ts'
import { onDemand } from './on-demand.ts'

/** The object, and the marks that a GitOps tool has added to its manifest. */
type ManifestEntry = Omit<Manifest, 'place' | 'placeOf'>

interface DeliveryEntry {
  readonly tool: ToolName
  /** For a Helm release: the positions of the manifests, by how Helm treats them. */
  readonly contents: Record<keyof ChartContents, readonly number[]> | undefined
}

interface ReleaseEntry {
  readonly chartName: string
  readonly unread: readonly UnreadValue[]
  readonly given: readonly Omit<GivenValues, 'originOf'>[]
  readonly publicWords: PublicWords
  readonly chartFindings: readonly Finding[]
}

interface GuessEntry extends Omit<Guess, 'mayCause' | 'otherReading'> {
  readonly hasMayCause: boolean
  readonly hasOtherReading: boolean
}

export interface ApplicationEntry extends Omit<RenderedApplication, 'manifests' | 'delivery' | 'release' | 'guesses'> {
  readonly manifests: readonly ManifestEntry[]
  readonly delivery: DeliveryEntry | undefined
  readonly release: ReleaseEntry | undefined
  readonly guesses: readonly GuessEntry[] | undefined
}

/** Reading `place` would compute it, so the other fields are copied by name. */
function manifestEntryOf(manifest: Manifest): ManifestEntry {
  const keys = Object.keys(manifest).filter((key) => key !== 'place' && key !== 'placeOf')
  return Object.fromEntries(keys.map((key) => [key, Reflect.get(manifest, key)])) as ManifestEntry
}

function deliveryEntryOf({ tool, release }: DeliveryTool, manifests: readonly Manifest[]): DeliveryEntry {
  if (!release) return { tool, contents: undefined }
  const positions = new Map(manifests.map((manifest, position) => [manifest, position]))
  const positionsOf = (part: readonly Manifest[]): readonly number[] => part.map((manifest) => positions.get(manifest)!)
  const { objects, hooks, crds } = release.contentsOf(manifests)
  return { tool, contents: { objects: positionsOf(objects), hooks: positionsOf(hooks), crds: positionsOf(crds) } }
}

/** Undefined if one of its values may be secret. */
function releaseEntryOf(
  release: RenderedRelease,
  { manifests, delivery }: RenderedApplication,
): ReleaseEntry | undefined {
  const publicWords = publicWordsOf({ chart: release.chart, values: release.values, manifests })
  if (!publicWords) return undefined
  const { unread = [], given = [] } = release.valuesReport ?? {}
  return {
    chartName: release.chartName,
    unread,
    given: given.map(({ originOf: _, ...data }) => data),
    publicWords,
    chartFindings: [...undefinedNameFindings(release), ...storedReleaseFindings(release, delivery)],
  }
}

const guessEntryOf = ({ mayCause, otherReading, ...data }: Guess): GuessEntry => ({
  ...data,
  hasMayCause: mayCause !== undefined,
  hasOtherReading: otherReading !== undefined,
})

/** Undefined for an application that holds secrets. Those are masked in the results of all others, and must not be stored. */
export function entryOf(application: RenderedApplication): ApplicationEntry | undefined {
  const { manifests, delivery, release, guesses } = application
  if (manifests.some((manifest) => kindOf(manifest) === 'Secret') || dataOfSecrets(manifests).length > 0)
    return undefined
  const releaseEntry = release && releaseEntryOf(release, application)
  if (release && !releaseEntry) return undefined
  return {
    ...application,
    manifests: manifests.map(manifestEntryOf),
    delivery: delivery && deliveryEntryOf(delivery, manifests),
    release: releaseEntry,
    guesses: guesses?.map(guessEntryOf),
  }
}

function deliveryFrom(
  { tool, contents }: DeliveryEntry,
  manifests: readonly Manifest[],
  rendered: () => DeliveryTool,
): DeliveryTool {
  if (!contents) return onDemand<DeliveryTool>({ tool, release: undefined }, rendered)
  const manifestsAt = (positions: readonly number[]): readonly Manifest[] => positions.map((at) => manifests[at]!)
  const contentsOf: HelmRelease['contentsOf'] = (asked) =>
    asked === manifests
      ? { objects: manifestsAt(contents.objects), hooks: manifestsAt(contents.hooks), crds: manifestsAt(contents.crds) }
      : rendered().release!.contentsOf(asked)
  const release = onDemand<HelmRelease>({ contentsOf }, () => rendered().release!)
  return onDemand<DeliveryTool>({ tool, release }, rendered)
}

function releaseFrom({ chartName, unread, given }: ReleaseEntry, rendered: () => RenderedRelease): RenderedRelease {
  const withOrigin = (data: ReleaseEntry['given'][number], position: number): GivenValues => ({
    ...data,
    originOf: (path) => rendered().valuesReport!.given[position]!.originOf(path),
  })
  return onDemand<RenderedRelease>({ chartName, valuesReport: { unread, given: given.map(withOrigin) } }, rendered)
}

const guessFrom = ({ hasMayCause, hasOtherReading, ...data }: GuessEntry, rendered: () => Guess): Guess => ({
  ...data,
  ...(hasMayCause && { mayCause: (finding) => rendered().mayCause!(finding) }),
  ...(hasOtherReading && { otherReading: (finding) => rendered().otherReading!(finding) }),
})

/** @param rendered Renders the application, for what the entry lacks. */
export function applicationFrom(
  entry: ApplicationEntry,
  unit: string,
  rendered: () => RenderedApplication,
): RenderedApplication {
  const { delivery, release, guesses } = entry
  const manifests = entry.manifests.map(({ object, ...marks }, position) => {
    const placeOf: Manifest['placeOf'] = (...field) => rendered().manifests[position]!.placeOf(...field)
    return Object.assign(lazyManifest(object, placeOf), marks)
  })
  return {
    ...entry,
    manifests,
    delivery: delivery && deliveryFrom(delivery, manifests, () => rendered().delivery!),
    release: release && releaseFrom(release, () => rendered().release!),
    guesses: guesses?.map((guess, position) => guessFrom(guess, () => rendered().guesses![position]!)),
    indexed: { unit, publicWords: release?.publicWords, chartFindings: release?.chartFindings ?? [] },
  }
}
