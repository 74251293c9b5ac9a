/** Turns the summary of a unit into applications that stand in for the rendered ones. */
import type { Finding, Place } from '../../model/finding.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { ApplicationSummary, ManifestSummary, UnitSummary } from '../../model/summary.ts'
import type { RenderedApplication, RenderedGitOpsObject } from '../gitops/tool.ts'

function manifestOf({ object, place, annotationPlaces }: ManifestSummary): Manifest {
  const places = new Map(Object.entries(annotationPlaces))
  return { object, place, placeOf: ([, , annotation = '']) => places.get(annotation) ?? place }
}

/** Errors decide between two readings of the input. An application that has one is rendered before it is reported. */
const errorAt = (place: Place): Finding => ({ severity: 'error', place, cause: {} }) as Finding

function applicationOf(summary: ApplicationSummary, manifests: readonly Manifest[]): RenderedApplication {
  const { name, type, path, destination, valuesFiles, skipped, errorPlaces, result } = summary
  return {
    name,
    type,
    path,
    destination,
    skipped,
    manifests: summary.manifests.map((index) => manifests[index]!),
    findings: errorPlaces.map(errorAt),
    assumptions: [],
    chartValues: valuesFiles && { files: valuesFiles, set: [] },
    unchangedResult: result,
    unfollowedPaths: summary.unfollowedPaths,
  }
}

/** The one application of a discovered chart or kustomization. */
export const sourceStandIn = ({ applications, manifests }: UnitSummary): RenderedApplication =>
  applicationOf(applications[0]!, (manifests as readonly ManifestSummary[]).map(manifestOf))

/** @param own The manifests of the entry point itself. */
export function entryStandIns(summary: UnitSummary, own: readonly Manifest[]): readonly RenderedGitOpsObject[] {
  const manifests = summary.manifests.map((one) => (typeof one === 'number' ? own[one]! : manifestOf(one)))
  const applications = summary.applications.map((one) => applicationOf(one, manifests))
  return summary.gitOpsObjects.map(({ manifest, cluster, count }) => ({
    gitOpsObject: manifests[manifest]!,
    cluster,
    applications: applications.splice(0, count),
  }))
}
