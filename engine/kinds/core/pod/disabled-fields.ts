/**
 * Drops the Pod fields whose feature gates are off by default in v1.36. A `Defaulter` is a function that returns a
 * changed copy of a value; here, each one removes fields from the part of the Pod that it is named after.
 *
 * Upstream: pkg/api/pod/util.go (DropDisabledPodFields)
 */
import { composeDefaulters, type Defaulter, defaultEach, defaulter, once, withField } from '../../../api/defaulting.ts'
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

const projection: Defaulter<VolumeProjection> = (source) =>
  withField(withField(source, 'clusterTrustBundle', undefined), 'podCertificate', undefined)

/** Memoized, because all Pods share one service account token volume. */
const projected = once(defaulter<NonNullable<Volume['projected']>>({}, { sources: defaultEach(projection) }))

const volume = defaulter<Volume>({}, { projected })

const stopSignal: Defaulter<Lifecycle> = (lifecycle) => withField(lifecycle, 'stopSignal', undefined)

const isEmpty = (value: object): boolean => Object.keys(value).length === 0

/** Removes a lifecycle that had only `stopSignal`. */
const container: Defaulter<Container> = (value) => {
  if (value.lifecycle?.stopSignal === undefined) return value
  const lifecycle = stopSignal(value.lifecycle)
  return withField(value, 'lifecycle', isEmpty(lifecycle) ? undefined : lifecycle)
}

const specWithoutDisabled: Defaulter<PodSpec> = composeDefaulters<PodSpec>(
  defaulter(
    {},
    {
      volumes: defaultEach(volume),
      containers: defaultEach(container),
      initContainers: defaultEach(container),
      ephemeralContainers: defaultEach(container as Defaulter<EphemeralContainer>),
    },
  ),
  (spec) => withField(spec, 'schedulingGroup', undefined),
)

const containerStatus = defaulter<ContainerStatus>(
  {},
  { volumeMounts: defaultEach((mount) => withField(mount, 'volumeStatus', undefined)) },
)

const status = composeDefaulters<PodStatus>(
  defaulter(
    {},
    {
      containerStatuses: defaultEach(containerStatus),
      initContainerStatuses: defaultEach(containerStatus),
      ephemeralContainerStatuses: defaultEach(containerStatus),
    },
  ),
  (podStatus) => withField(podStatus, 'nodeAllocatableResourceClaimStatuses', undefined),
)

export const podWithoutDisabled = defaulter<Pod>({}, { spec: specWithoutDisabled, status })

export const templateWithoutDisabled = once(defaulter<PodTemplateSpec>({}, { spec: specWithoutDisabled }))

interface Workload {
  readonly spec?: { readonly template?: PodTemplateSpec }
}

export function workloadWithoutDisabled<T extends Workload>(object: T): T {
  const template = object.spec?.template
  const cleaned = template && templateWithoutDisabled(template)
  return cleaned === template ? object : { ...object, spec: { ...object.spec, template: cleaned } }
}
