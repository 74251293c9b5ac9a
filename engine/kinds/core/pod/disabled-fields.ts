/**
 * Drops the Pod fields whose feature gates are off by default in v1.36.
 *
 * Upstream: pkg/api/pod/util.go (DropDisabledPodFields)
 */
import { every, type Fill, filling, inTurn, once, withField } from '../../../api/filling.ts'
import type {
  Container,
  ContainerStatus,
  EphemeralContainer,
  Lifecycle,
  Pod,
  PodSpec,
  PodStatus,
  PodTemplateSpec,
  Volume,
  VolumeProjection,
} from '../../../api/types.generated.ts'

const projection: Fill<VolumeProjection> = (source) =>
  withField(withField(source, 'clusterTrustBundle', undefined), 'podCertificate', undefined)

/** Memoized, because all Pods share one service account token volume. */
const projected = once(filling<NonNullable<Volume['projected']>>({}, { sources: every(projection) }))

const volume = filling<Volume>({}, { projected })

const stopSignal: Fill<Lifecycle> = (lifecycle) => withField(lifecycle, 'stopSignal', undefined)

const isEmpty = (value: object): boolean => Object.keys(value).length === 0

/** Removes a lifecycle that had only `stopSignal`. */
const container: Fill<Container> = (value) => {
  if (value.lifecycle?.stopSignal === undefined) return value
  const lifecycle = stopSignal(value.lifecycle)
  return withField(value, 'lifecycle', isEmpty(lifecycle) ? undefined : lifecycle)
}

const specWithoutDisabled: Fill<PodSpec> = inTurn<PodSpec>(
  filling(
    {},
    {
      volumes: every(volume),
      containers: every(container),
      initContainers: every(container),
      ephemeralContainers: every(container as Fill<EphemeralContainer>),
    },
  ),
  (spec) => withField(spec, 'schedulingGroup', undefined),
)

const containerStatus = filling<ContainerStatus>(
  {},
  { volumeMounts: every((mount) => withField(mount, 'volumeStatus', undefined)) },
)

const status = inTurn<PodStatus>(
  filling(
    {},
    {
      containerStatuses: every(containerStatus),
      initContainerStatuses: every(containerStatus),
      ephemeralContainerStatuses: every(containerStatus),
    },
  ),
  (said) => withField(said, 'nodeAllocatableResourceClaimStatuses', undefined),
)

export const podWithoutDisabled = filling<Pod>({}, { spec: specWithoutDisabled, status })

export const templateWithoutDisabled = once(filling<PodTemplateSpec>({}, { spec: specWithoutDisabled }))

interface Workload {
  readonly spec?: { readonly template?: PodTemplateSpec }
}

export function workloadWithoutDisabled<T extends Workload>(object: T): T {
  const template = object.spec?.template
  const kept = template && templateWithoutDisabled(template)
  return kept === template ? object : { ...object, spec: { ...object.spec, template: kept } }
}
