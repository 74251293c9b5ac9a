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
  const prefix = name === undefined ? '' : `${name}: `
  if (target.averageUtilization !== undefined) {
    const used = current?.averageUtilization
    return `${prefix}${used === undefined ? UNKNOWN : `${used}%`}/${target.averageUtilization}%`
  }
  if (target.averageValue !== undefined)
    return `${prefix}${current?.averageValue ?? UNKNOWN}/${target.averageValue}${marksAverage(source) ? ' (avg)' : ''}`
  return `${prefix}${current?.value ?? UNKNOWN}/${target.value}`
}

const MAX_SHOWN = 2

export function targetsText({ spec, status }: HorizontalPodAutoscaler): string {
  const metrics = spec?.metrics ?? []
  if (metrics.length === 0) return '<none>'
  const texts = metrics.slice(0, MAX_SHOWN).map((metric, index) => metricText(metric, status?.currentMetrics?.[index]))
  const more = metrics.length - MAX_SHOWN
  return texts.join(', ') + (more > 0 ? ` + ${more} more...` : '')
}
