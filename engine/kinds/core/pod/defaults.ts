/**
 * Defaults for Pods and Pod templates. Some apply only to Pods: requests from limits, host ports and
 * `enableServiceLinks`.
 *
 * Upstream: pkg/apis/core/v1/defaults.go
 */

import { roundedAmounts } from '../../../api/amounts.ts'
import { every, type Fill, filling, type Inner, inTurn, once, withField } from '../../../api/filling.ts'
import type {
  Container,
  DownwardAPIVolumeFile,
  EnvVar,
  EphemeralContainer,
  FileKeySelector,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  ObjectFieldSelector,
  PersistentVolumeClaimTemplate,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Probe,
  ResourceFieldSelector,
  ResourceRequirements,
  Volume,
  VolumeProjection,
} from '../../../api/types.generated.ts'
import { defaultClaimSpec } from '../persistentvolumeclaim/defaults.ts'
import { pullPolicyOf } from './image-name.ts'
import { withResourcesOfAll } from './resources-of-all.ts'

const FILE_MODE = 0o644

const httpGet = filling<HTTPGetAction>({ path: '/', scheme: 'HTTP' })

/** Rounds container and Pod-level resource quantities. */
export const resourceAmounts = filling<ResourceRequirements>({}, { limits: roundedAmounts, requests: roundedAmounts })

const probe = filling<Probe>(
  { timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 },
  { httpGet, grpc: filling({ service: '' }) },
)

const handler = filling<LifecycleHandler>({}, { httpGet })

const lifecycle = filling<Lifecycle>({}, { postStart: handler, preStop: handler })

const fieldRef = filling<ObjectFieldSelector>({ apiVersion: 'v1' })
const resourceFieldRef = filling<ResourceFieldSelector>({ divisor: '0' })
const fileKeyRef = filling<FileKeySelector>({ optional: false })

const envVar = filling<EnvVar>({}, { valueFrom: filling({}, { fieldRef, resourceFieldRef, fileKeyRef }) })

/** Upstream defaults every kind of container alike, ephemeral ones included. */
const container = once(
  filling<Container>(
    {
      imagePullPolicy: ({ image }) => pullPolicyOf(image ?? ''),
      resources: {},
      terminationMessagePath: '/dev/termination-log',
      terminationMessagePolicy: 'File',
    },
    {
      resources: resourceAmounts,
      ports: every(filling({ protocol: 'TCP' })),
      env: every(envVar),
      livenessProbe: probe,
      readinessProbe: probe,
      startupProbe: probe,
      lifecycle,
    },
  ),
)

const downwardItems = every<DownwardAPIVolumeFile>(filling({}, { fieldRef, resourceFieldRef }))

const projection = filling<VolumeProjection>(
  {},
  {
    downwardAPI: filling({}, { items: downwardItems }),
    serviceAccountToken: filling({ expirationSeconds: 3600 }),
  },
)

const claimTemplate = filling<PersistentVolumeClaimTemplate>({}, { spec: defaultClaimSpec })

/** Defaults for the volume sources that Pods and PersistentVolumes share. */
export const STORAGE = {
  hostPath: filling({ type: '' }),
  iscsi: filling({ iscsiInterface: 'default' }),
  rbd: filling({ pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }),
  azureDisk: filling({ cachingMode: 'ReadWrite', fsType: 'ext4', kind: 'Shared', readOnly: false }),
  scaleIO: filling({ fsType: 'xfs', storageMode: 'ThinProvisioned' }),
} satisfies Inner<Volume>

const volumeSource = filling<Volume>(
  {},
  {
    ...STORAGE,
    secret: filling({ defaultMode: FILE_MODE }),
    configMap: filling({ defaultMode: FILE_MODE }),
    downwardAPI: filling({ defaultMode: FILE_MODE }, { items: downwardItems }),
    projected: filling({ defaultMode: FILE_MODE }, { sources: every(projection) }),
    image: filling({ pullPolicy: ({ reference }) => pullPolicyOf(reference ?? '') }),
    ephemeral: filling({}, { volumeClaimTemplate: claimTemplate }),
  },
)

/** A volume without a source is an emptyDir. */
const volume: Fill<Volume> = (value) => {
  for (const name in value) if (name !== 'name') return volumeSource(value)
  return { ...value, emptyDir: {} }
}

/** Keeps the deprecated `serviceAccount` field in sync with `serviceAccountName`. */
const serviceAccount: Fill<PodSpec> = (spec) => {
  const name = spec.serviceAccountName || spec.serviceAccount
  if (!name) return spec
  return withField(withField(spec, 'serviceAccountName', name), 'serviceAccount', name)
}

/** The defaults shared by Pods and templates. */
export const defaultPodSpec: Fill<PodSpec> = once(
  inTurn(
    serviceAccount,
    filling<PodSpec>(
      {
        restartPolicy: 'Always',
        terminationGracePeriodSeconds: 30,
        dnsPolicy: 'ClusterFirst',
        securityContext: {},
        schedulerName: 'default-scheduler',
      },
      {
        containers: every(container),
        initContainers: every(container),
        ephemeralContainers: every<EphemeralContainer>(container as Fill<EphemeralContainer>),
        volumes: every(volume),
        overhead: roundedAmounts,
        resources: resourceAmounts,
      },
    ),
  ),
)

/** A template always gets `metadata`. */
export const defaultPodTemplate: Fill<PodTemplateSpec> = filling<PodTemplateSpec>(
  { metadata: {} },
  { spec: defaultPodSpec },
)

/** A missing request defaults to the limit. */
const requestsFromLimits: Fill<ResourceRequirements> = (resources) => {
  const { limits, requests } = resources
  if (!limits) return resources
  const missing = Object.keys(limits).filter((name) => requests?.[name] === undefined)
  if (missing.length === 0) return resources
  return { ...resources, requests: { ...limits, ...requests } }
}

const podContainer = once(filling<Container>({}, { resources: requestsFromLimits }))

/** With `hostNetwork`, `hostPort` defaults to `containerPort`. */
const hostPort = once(
  filling<Container>(
    {},
    {
      ports: every(filling({ hostPort: ({ containerPort }) => containerPort || undefined })),
    },
  ),
)

const hostPorts = filling<PodSpec>({}, { containers: every(hostPort), initContainers: every(hostPort) })

/** Defaults Pod-level resources from the containers. Also runs after the containers have changed. */
export const withWhole = (spec: PodSpec): PodSpec => (spec.resources ? withResourcesOfAll(spec) : spec)

const podOnly = inTurn<PodSpec>(
  filling<PodSpec>(
    { enableServiceLinks: true },
    { containers: every(podContainer), initContainers: every(podContainer) },
  ),
  (spec) => (spec.hostNetwork ? hostPorts(spec) : spec),
  withWhole,
)

const defaultSpecOfPod = once(inTurn(defaultPodSpec, podOnly))

export const defaultPod: Fill<Pod> = filling<Pod>({}, { spec: defaultSpecOfPod })
