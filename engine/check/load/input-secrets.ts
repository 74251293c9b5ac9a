/**
 * Collects everything in the input of `kubefold check` that may hold the value of a Secret, so that reports can mask those values.
 *
 * With `--base`, a chart that the change does not affect is deferred: an outline takes its place, and it is not rendered. Its secrets
 * must be masked too, so its Secrets are rendered on demand. An application that comes from the index has no secrets.
 */

import { lazy } from '../../std/cache.ts'
import { unique } from '../../std/lists.ts'
import { helmFailureOf } from '../findings/helm/helm-render.ts'
import type { Application } from '../model/applications/application.ts'
import type { Outline } from '../model/files/outline.ts'
import type { Finding } from '../model/findings/finding.ts'
import { impactOf } from '../model/findings/grade.ts'
import { kindOf } from '../model/objects/identity.ts'
import type { ReleaseOrigin, Secrets } from '../model/objects/secrets.ts'
import type { Base } from '../model/results/base.ts'
import { referenceFinder } from './files/kustomize-references.ts'
import { kustomizationFile } from './files/source-folders.ts'
import { outlinesOf } from './outline/outlines.ts'
import type { Revision } from './revision.ts'
import { secretsOfBrokenInput } from './secrets/broken-input.ts'
import { chartsOfKustomization } from './secrets/kustomize-input.ts'
import { publicHostsOf } from './secrets/public-hosts.ts'
import { collectionsIn } from './secrets/scalars.ts'
import { type SecretEntry, secretDataIn } from './secrets/secret-data.ts'
import { dataOfSecrets, secretsOf } from './secrets/secrets.ts'

/** The chart and values of an application, also if Helm fails on them. */
export function releasesOf({ release, manifests, findings }: Application): readonly ReleaseOrigin[] {
  const failed = findings.flatMap((finding) => helmFailureOf(finding)?.chartInput?.() ?? [])
  return failed.length === 0 && release ? [{ chart: release.chart, values: release.values, manifests }] : failed
}

/** The Helm releases of the rendered applications, and the `helmCharts` of the kustomizations that have a Secret. */
function releasesOfRevision({ files, applications }: Revision): readonly ReleaseOrigin[] {
  const referencesOf = referenceFinder(files)
  const inKustomizations = applications
    .filter(({ type, manifests }) => type === 'kustomize' && manifests.some((one) => kindOf(one) === 'Secret'))
    .flatMap(({ path, manifests }) =>
      chartsOfKustomization(files, referencesOf(path)).map((input) => ({ ...input, manifests })),
    )
  return [...applications.filter(({ indexed }) => !indexed).flatMap(releasesOf), ...inKustomizations]
}

/** The deferred charts that may write Secrets. */
const deferredReleasesOf = (outlines: readonly Outline[]): readonly ReleaseOrigin[] =>
  outlines.flatMap(({ deferred }) => deferred).flatMap(({ renderSecrets }) => renderSecrets?.() ?? [])

/** A doubt lowers the severity, but the input has failed all the same. */
const isError = (finding: Finding): boolean => impactOf(finding) === 'error'

/** The secrets in files and kustomizations that gave no objects because of an error. */
function brokenSecretsOf({ files, applications, findings }: Revision): readonly SecretEntry[] {
  const errors = [...findings, ...applications.flatMap((one) => one.findings)].filter(isError)
  const unbuilt = applications.filter((one) => one.manifests.length === 0 && one.findings.some(isError))
  const folders = unique(unbuilt.map(({ path }) => path)).filter((path) => kustomizationFile(files, path))
  const referencesOf = referenceFinder(files)
  return secretsOfBrokenInput(
    files,
    errors,
    folders.flatMap((folder) => referencesOf(folder)),
  )
}

/** The input is the checked manifests, `cluster.existing`, test files (Checks), and `kubectl get` output given as `--base`. */
export function secretsOfInput(revisions: readonly Revision[], base: Base | undefined): Secrets {
  const outlines = outlinesOf(revisions.flatMap(({ applications }) => applications))
  const manifests = revisions.flatMap(({ applications }) => applications.flatMap((one) => one.manifests))
  const indexed = revisions.flatMap(({ applications }) => applications.flatMap((one) => one.indexed ?? []))
  const existing = revisions.flatMap(({ environment }) => environment.existing)
  const checkFiles = revisions.flatMap(({ sources }) => sources.checkFiles)
  const deferredReleases = lazy(() => deferredReleasesOf(outlines))
  return secretsOf({
    manifests: [...manifests, ...existing, ...(base && 'dump' in base ? base.dump : [])],
    releases: lazy(() => [...revisions.flatMap(releasesOfRevision), ...deferredReleases()]),
    publicWords: unique(indexed.flatMap(({ publicWords }) => publicWords ?? [])),
    publicHosts: (isWanted) =>
      revisions.flatMap(({ files, applications }) =>
        applications.flatMap((one) => publicHostsOf(files, one, isWanted)),
      ),
    entries: () => [
      ...checkFiles.flatMap(({ text }) => secretDataIn(collectionsIn(text))),
      ...revisions.flatMap(brokenSecretsOf),
      ...deferredReleases().flatMap((release) => dataOfSecrets(release.manifests ?? [])),
    ],
  })
}
