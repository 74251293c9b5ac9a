/** One values file or flag may serve several charts. A key of it does nothing only if none of them reads it. */
import { findingKey } from '../../results/findings.ts'
import type { Application } from '../../sources/application.ts'

export function withoutSharedValues(applications: readonly Application[]): readonly Application[] {
  const reports = applications.flatMap(({ release }) => release?.valuesReport ?? [])
  return applications.map((application) => {
    const unread = application.release?.valuesReport?.unread ?? []
    const needed = unread.filter((value) => reports.some(({ needs }) => needs(value)))
    if (needed.length === 0) return application
    const keys = new Set(needed.map(({ finding }) => findingKey(finding)))
    return { ...application, findings: application.findings.filter((one) => !keys.has(findingKey(one))) }
  })
}
