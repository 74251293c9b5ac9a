/** The values of the fields that the API's schema declares as plain strings. Each pattern matches the `field` of a `FieldSchema`. */
import { allServed } from '../../api/schema-table.ts'
import { CAPABILITY_NAMES } from '../../node/kubelet/kuberuntime/capabilities.ts'
import { lazy } from '../../std/cache.ts'
import { closestName } from '../../std/did-you-mean.ts'
import { isMisspelling } from '../../std/similar-name.ts'

type ValueTable = readonly (readonly [field: RegExp, values: string])[]

const valuesIn = (table: ValueTable, field: string): readonly string[] | undefined =>
  table.find(([pattern]) => pattern.test(field))?.[1].split(' ')

/** Kubernetes accepts or writes no other values. */
const CLOSED_VALUES: ValueTable = [
  [/Condition\.status$/, 'True False Unknown'],
  [/\.Event\.type$/, 'Normal Warning'],
  [/\.LabelSelectorRequirement\.operator$/, 'In NotIn Exists DoesNotExist'],
  [/\.Container\.restartPolicy$/, 'Always Never OnFailure'],
  [/\.ContainerResizePolicy\.restartPolicy$/, 'NotRequired RestartContainer'],
  [/\.Subject\.kind$/, 'User Group ServiceAccount'],
  [/\.RoleRef\.kind$/, 'Role ClusterRole'],
  [/\.Metric(Spec|Status)\.type$/, 'Resource ContainerResource Pods Object External'],
  [/\.MetricTarget\.type$/, 'Utilization Value AverageValue'],
  [/\.HPAScalingRules\.selectPolicy$/, 'Max Min Disabled'],
  [/\.HPAScalingPolicy\.type$/, 'Pods Percent'],
  [/RetentionPolicy\.when(Deleted|Scaled)$/, 'Retain Delete'],
]

export const closedValuesOf = (field: string): readonly string[] | undefined => valuesIn(CLOSED_VALUES, field)

/** These are easily looked for in the wrong field: a Deployment has no condition `Ready`, and no container waits as `OOMKilled`. */
const STATUS_VALUES: ValueTable = [
  [
    /\.PodCondition\.type$/,
    'Ready ContainersReady Initialized PodScheduled PodReadyToStartContainers DisruptionTarget',
  ],
  [/\.DeploymentCondition\.type$/, 'Available Progressing ReplicaFailure'],
  [/\.ReplicaSetCondition\.type$/, 'ReplicaFailure'],
  [/\.JobCondition\.type$/, 'Complete Failed FailureTarget SuccessCriteriaMet Suspended'],
  [/\.NodeCondition\.type$/, 'Ready MemoryPressure DiskPressure PIDPressure NetworkUnavailable'],
  [/AutoscalerCondition\.type$/, 'AbleToScale ScalingActive ScalingLimited'],
  [
    /\.ContainerStateWaiting\.reason$/,
    'CrashLoopBackOff ImagePullBackOff ErrImagePull ErrImageNeverPull InvalidImageName ContainerCreating PodInitializing CreateContainerConfigError CreateContainerError RunContainerError ContainerStatusUnknown',
  ],
  [/\.ContainerStateTerminated\.reason$/, 'OOMKilled Completed Error StartError ContainerStatusUnknown'],
  [/\.PodStatus\.reason$/, 'Evicted DeadlineExceeded NodeLost NodeAffinity'],
  [/\.PodCondition\.reason$/, 'Unschedulable SchedulingGated ContainersNotReady PodCompleted Error'],
  [
    /\.DeploymentCondition\.reason$/,
    'ProgressDeadlineExceeded NewReplicaSetAvailable MinimumReplicasAvailable MinimumReplicasUnavailable',
  ],
  [/\.JobCondition\.reason$/, 'BackoffLimitExceeded DeadlineExceeded PodFailurePolicy'],
]

const CONTAINER_RESOURCES = /\.ResourceRequirements\.(limits|requests)$/

/** For a map, these are its keys. */
const openValues = lazy(
  (): ValueTable => [
    [/^custom\..*\.conditions\.status$/, 'True False Unknown'],
    [
      /(^custom\..*\.conditions|Condition)\.type$/,
      'Ready Available Progressing Degraded Accepted Programmed Established DisruptionAllowed Upgraded Processing',
    ],
    [
      /\.Event\.reason$/,
      'BackOff Unhealthy Pulling Killing Evicted Preempted Failed FailedScheduling FailedMount FailedCreate',
    ],
    [/\.Capabilities\.(add|drop)$/, ['ALL', ...CAPABILITY_NAMES].join(' ')],
    [CONTAINER_RESOURCES, 'cpu memory ephemeral-storage'],
    [
      /\.(VolumeResourceRequirements\.\w+|\w+\.capacity|NodeStatus\.allocatable|ResourceMetric\w+\.name|LimitRangeItem\.(m|default)\w*)$/,
      'cpu memory storage ephemeral-storage pods',
    ],
    [
      /\.ResourceQuota\w+\.(hard|used)$/,
      'cpu memory pods requests.cpu requests.memory requests.storage limits.cpu limits.memory',
    ],
    [/\.LimitRangeItem\.type$/, 'Container Pod PersistentVolumeClaim'],
    [/\.EmptyDirVolumeSource\.medium$/, 'Memory HugePages'],
    [/\.ServiceSpec\.clusterIP$/, 'None'],
    [/\.NodeAddress\.type$/, 'Hostname InternalIP ExternalIP InternalDNS ExternalDNS'],
    [/\.Secret\.type$/, 'Opaque kubernetes.io/tls kubernetes.io/dockerconfigjson kubernetes.io/service-account-token'],
    [/\.PolicyRule\.verbs$/, 'get list watch create update patch delete deletecollection bind escalate impersonate'],
    [/\.PolicyRule\.resources$/, 'secrets configmaps pods pods/exec pods/log deployments serviceaccounts'],
    [
      /^(?!custom\.).*\.kind$/,
      allServed()
        .map(({ kind }) => kind)
        .join(' '),
    ],
  ],
)

/** `Unavailable` is no typo of `Available`. A comparison does not ignore the prefix `CAP_`, as the container runtime does. */
export const nearMissOf = (value: string, known: readonly string[]): string | undefined =>
  known.find(
    (name) =>
      value === `CAP_${name}` || (isMisspelling(value, name) && value.toLowerCase() !== `un${name.toLowerCase()}`),
  )

/** A value that a field can have, but that is probably a mistake. */
export interface SuspectValue {
  readonly field: string
  readonly value: string
  readonly usualValues: readonly string[]
  readonly suggestion: string | undefined
}

/** Anyone may define further values, so only one that resembles a well-known value, or belongs to another field, is suspect. */
export function suspectValue(field: string, value: unknown): SuspectValue | undefined {
  const statusValues = valuesIn(STATUS_VALUES, field)
  const usualValues = statusValues ?? valuesIn(openValues(), field)
  if (typeof value !== 'string' || !usualValues || usualValues.includes(value)) return undefined
  const suspect = { field, value, usualValues, suggestion: nearMissOf(value, usualValues) }
  // The name of an extended resource has a domain.
  if (CONTAINER_RESOURCES.test(field) && !/\/|^hugepages-/.test(value))
    return { ...suspect, suggestion: closestName(value, usualValues) }
  const isOfOtherField = statusValues && STATUS_VALUES.some(([, values]) => values.split(' ').includes(value))
  return suspect.suggestion || isOfOtherField ? suspect : undefined
}
