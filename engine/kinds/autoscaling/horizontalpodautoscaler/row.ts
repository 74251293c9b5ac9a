/**
 * Formats the TARGETS column of `kubectl get hpa` as current/target: `cpu: 45%/60%`.
 *
 * Upstream: pkg/printers/internalversion/printers.go (formatHPAMetrics)
 */
import type { HorizontalPodAutoscaler, MetricSpec, MetricStatus } from '../../../api/types.generated.ts'
import { UNKNOWN } from '../../columns.ts'

type Source = 'resource' | 'containerResource' | 'pods' | 'object' | 'external'

const SOURCES: readonly Source[] = ['resource', 'containerResource', 'pods', 'object', 'external']

/** Object and external metrics are usually totals, so their averages are marked `(avg)`. */
const marksAverage = (source: Source): boolean => source === 'object' || source === 'external'

function metricText(metric: MetricSpec, status: MetricStatus | undefined): string {
  const source = SOURCES.find((name) => metric[name])
  if (!source) return '<unknown type>'
  const { target, name } = metric[source] as NonNullable<MetricSpec['resource']>
  const current = status?.[source]?.current
  const named = name === undefined ? '' : `${name}: `
  if (target.averageUtilization !== undefined) {
    const used = current?.averageUtilization
    return `${named}${used === undefined ? UNKNOWN : `${used}%`}/${target.averageUtilization}%`
  }
  if (target.averageValue !== undefined)
    return `${named}${current?.averageValue ?? UNKNOWN}/${target.averageValue}${marksAverage(source) ? ' (avg)' : ''}`
  return `${named}${current?.value ?? UNKNOWN}/${target.value}`
}

const MOST_SHOWN = 2

export function targetsText({ spec, status }: HorizontalPodAutoscaler): string {
  const metrics = spec?.metrics ?? []
  if (metrics.length === 0) return '<none>'
  const texts = metrics.slice(0, MOST_SHOWN).map((metric, index) => metricText(metric, status?.currentMetrics?.[index]))
  const more = metrics.length - MOST_SHOWN
  return texts.join(', ') + (more > 0 ? ` + ${more} more...` : '')
}
