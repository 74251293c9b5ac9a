/**
 * Removes the unused-value warnings of `kubefold check` for keys that several Helm charts share. A key in a shared
 * values file or flag is reported only if none of the charts reads it. A block that a deployer (a Flux HelmRelease or
 * an Argo CD Application) gives to several different charts is not reported, because it may be meant for a chart that
 * has not been fetched.
 *
 * An unread key of one release is compared with what every release is given at the same path:
 * - `given` holds the values of one file or flag, and the keys among them that the chart is known not to read.
 * - `origin` is the line or flag that sets a value. Releases that share a values file have the same origin for a key.
 * - `mayBeCommon` marks an unread key that a deployer sets, and that does not look like a misspelling.
 * - An undefined `origin` or `value` of an unread key is a wildcard: it matches any origin or value.
 */

import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Application } from '../../model/applications/application.ts'
import type { GivenValues, UnreadValue, ValuesReport } from '../../model/applications/helm-release.ts'
import type { Place } from '../../model/findings/finding.ts'
import { findingKey } from '../../model/findings/finding-level.ts'
import { type FieldPath, hasPathPrefix } from '../../model/objects/identity.ts'

/** A key in the user's Helm values that the chart does not read. */
interface UnreadKey {
  readonly path: FieldPath
  readonly value: JsonValue | undefined
  readonly origin: string | undefined
  readonly chartName: string | undefined
  readonly mayBeCommon: boolean
}

/** The report of an application that has several charts. */
export const joinedReports = (reports: readonly ValuesReport[]): ValuesReport => ({
  unread: reports.flatMap(({ unread }) => unread),
  given: reports.flatMap(({ given }) => given),
})

const isInTemplate = ({ file }: Place): boolean => /(^|\/)templates\//.test(file)

/** Describes an unread value of an application as the key to look for in other releases. */
function unreadKeyOf({ release, deployedBy }: Application, unread: UnreadValue): UnreadKey {
  const { path, value, origin, finding } = unread
  const mayBeCommon = deployedBy !== undefined && finding.rule !== 'misspelt-value'
  const key = { path, value, origin, mayBeCommon, chartName: release?.chartName }
  if (!deployedBy || !isInTemplate(deployedBy.place)) return key
  // If a chart has rendered the deployer, a key has no reliable line, so its origin is ignored. If the template itself writes the key, its
  // value may vary and is ignored too.
  return { ...key, origin: undefined, value: isInTemplate(finding.place) ? undefined : value }
}

/** Example: the HelmReleases of `web` and `redis` both get `monitoring.enabled`, and it may be meant for a third chart. */
const isCommonWith = (key: UnreadKey, chartName: string): boolean => key.mayBeCommon && chartName !== key.chartName

/** Example: both releases get the key from line 12 of `common.yaml`. The same key on a line of another file does not count. */
const hasSameOrigin = (key: UnreadKey, given: GivenValues): boolean =>
  key.origin === undefined || given.originOf(key.path) === key.origin

/** Whether what a release of the chart `chartName` is given justifies the unread key. */
function isUseOf(key: UnreadKey, chartName: string, given: GivenValues): boolean {
  const value = jsonAtPath(given.values, ...key.path)
  if (value === undefined || (key.value !== undefined && !jsonEquals(value, key.value))) return false
  // Example: `web` ignores `auth.enabled` in a shared file, but a template of `redis` reads it.
  const mayBeRead = !given.unreadPaths.some((unread) => hasPathPrefix(key.path, unread))
  return (mayBeRead || isCommonWith(key, chartName)) && hasSameOrigin(key, given)
}

/** Whether the release of one of the applications is given the same value at the key's path, and has a use for it. */
const anyHasUseFor = (applications: readonly Application[], key: UnreadKey): boolean =>
  applications.some(({ release }) =>
    release?.valuesReport?.given.some((given) => isUseOf(key, release.chartName, given)),
  )

/**
 * Returns the applications without the findings for unread keys that some release has a use for.
 * @param emptyCharts The charts that render no objects. They may still read a key.
 */
export function withoutSharedValues(
  applications: readonly Application[],
  emptyCharts: readonly Application[],
): readonly Application[] {
  const withReleases = [...applications, ...emptyCharts].filter(({ release }) => release)
  return applications.map((application) => {
    const { release, findings } = application
    const isShared = (unread: UnreadValue): boolean => anyHasUseFor(withReleases, unreadKeyOf(application, unread))
    const keys = new Set(release?.valuesReport?.unread.filter(isShared).map(({ finding }) => findingKey(finding)))
    if (keys.size === 0) return application
    return { ...application, findings: findings.filter((finding) => !keys.has(findingKey(finding))) }
  })
}
