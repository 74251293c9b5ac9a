/**
 * The HorizontalPodAutoscaler kind, served as autoscaling/v1 and v2. It scales a workload's replicas according to
 * metrics.
 *
 * Upstream: pkg/registry/autoscaling/horizontalpodautoscaler
 */
import { defineKind } from '../../../api/kind.ts'
import type { KubeObject } from '../../../api/object.ts'
import type { AutoscalingV1HorizontalPodAutoscaler, HorizontalPodAutoscaler } from '../../../api/types.generated.ts'
import { AGE, age, NAME, text, UNSET } from '../../columns.ts'
import { twoDoors } from '../../doors.ts'
import { fromFirstVersion, toFirstVersion } from './convert.ts'
import { defaultAutoscaler } from './defaults.ts'
import { targetsText } from './row.ts'
import { validateAutoscaler, validateStatus } from './validate.ts'

const FIRST = 'autoscaling/v1'

const isFirst = ({ apiVersion }: Pick<KubeObject, 'apiVersion'>): boolean => apiVersion === FIRST

/** Converts to v2, the storage version. */
const current = (scaler: HorizontalPodAutoscaler): HorizontalPodAutoscaler =>
  isFirst(scaler) ? fromFirstVersion(scaler as unknown as AutoscalingV1HorizontalPodAutoscaler) : scaler

/** Converts back to the version of the request. */
const asCame = (scaler: HorizontalPodAutoscaler, came: HorizontalPodAutoscaler): HorizontalPodAutoscaler =>
  isFirst(came) ? (toFirstVersion(scaler) as unknown as HorizontalPodAutoscaler) : scaler

const NEW = { desiredReplicas: 0, currentMetrics: null } as unknown as NonNullable<HorizontalPodAutoscaler['status']>

const targetText = ({ scaleTargetRef: to }: NonNullable<HorizontalPodAutoscaler['spec']>): string =>
  `${to.kind}/${to.name}`

export const horizontalPodAutoscalerKind = defineKind<HorizontalPodAutoscaler>({
  resource: 'horizontalpodautoscalers.autoscaling',
  defaults: (scaler) => asCame(defaultAutoscaler(current(scaler)), scaler),
  toStored: current,
  fromStored: (scaler, apiVersion) =>
    apiVersion === FIRST ? (toFirstVersion(scaler) as unknown as HorizontalPodAutoscaler) : scaler,
  prepareCreate: (scaler) => asCame({ ...current(scaler), status: NEW }, scaler),
  prepareUpdate: (scaler, old, door) => asCame(twoDoors(current(scaler), current(old), door), scaler),
  validate: (scaler) => validateAutoscaler(current(scaler)),
  validateUpdate: (scaler, _old, door) =>
    door === 'status' ? validateStatus(current(scaler).status ?? {}, 'status') : validateAutoscaler(current(scaler)),
  columns: [NAME, ...['Reference', 'Targets', 'MinPods', 'MaxPods', 'Replicas'].map(text), AGE],
  row: (came, nowUnix) => {
    const scaler = current(came)
    return [
      scaler.metadata.name,
      targetText(scaler.spec!),
      targetsText(scaler),
      scaler.spec?.minReplicas === undefined ? UNSET : String(scaler.spec.minReplicas),
      scaler.spec?.maxReplicas ?? 0,
      scaler.status?.currentReplicas ?? 0,
      age(scaler.metadata.creationTimestamp, nowUnix),
    ]
  },
})
