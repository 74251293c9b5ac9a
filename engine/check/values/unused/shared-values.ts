/**
 * One values file or flag may serve several charts, so a key of it is reported only if none of them reads it. A block of values that Flux or
 * Argo CD gives to several charts is meant for whichever needs it, which may be one that has not been fetched or a later one.
 */
import type { Place } from '../../manifests/finding.ts'
import { findingKey } from '../../results/findings.ts'
import type { Application } from '../../sources/application.ts'
import type { UnreadValue, ValuesReport } from './unread-values.ts'

/** The report of an application that has several charts. */
export const joinedReports = (reports: readonly ValuesReport[]): ValuesReport => ({
  unread: reports.flatMap(({ unread }) => unread),
  gets: (value) => reports.some(({ gets }) => gets(value)),
  needs: (value) => reports.some(({ needs }) => needs(value)),
})

/** @param emptyCharts They render nothing, but may read a key. */
const isInTemplate = ({ file }: Place): boolean => /(^|\/)templates\//.test(file)

/** In a deployer that a chart has rendered, a key has no reliable line. If the template itself writes the key, its value may vary too. */
const asRendered = ({ path, value, finding }: UnreadValue): UnreadValue => ({
  path,
  value: isInTemplate(finding.place) ? undefined : value,
  finding,
})

export function withoutSharedValues(
  applications: readonly Application[],
  emptyCharts: readonly Application[],
): readonly Application[] {
  const releases = [...applications, ...emptyCharts].flatMap(({ release }) => release ?? [])
  return applications.map((application) => {
    const { release, deployedBy, findings } = application
    const isShared = (unread: UnreadValue): boolean => {
      const value = deployedBy && isInTemplate(deployedBy.place) ? asRendered(unread) : unread
      const mayBeCommon = deployedBy !== undefined && value.finding.rule !== 'misspelt-value'
      return releases.some(({ chartName, valuesReport }) =>
        mayBeCommon && chartName !== release?.chartName ? valuesReport?.gets(value) : valuesReport?.needs(value),
      )
    }
    const keys = new Set(release?.valuesReport?.unread.filter(isShared).map(({ finding }) => findingKey(finding)))
    if (keys.size === 0) return application
    return { ...application, findings: findings.filter((one) => !keys.has(findingKey(one))) }
  })
}
