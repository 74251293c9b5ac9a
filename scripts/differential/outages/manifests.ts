/** The manifests of an application, which both clusters get. */
import { HOSTNAME_LABEL, UNREACHABLE_TAINT } from '../../../engine/api/well-known-names.ts'
import type { Features, Outage, Placement, Probe } from './outage.ts'

/** What differs between the clusters. */
export interface Site {
  readonly name: string
  readonly image: string
  readonly nodes: readonly string[]
  /** By default, the cluster chooses them. */
  readonly clusterIP?: string
  readonly nodePort?: number
}

export const PORT = 80
const GRPC_PORT = 9000

/** The gaps outweigh the other scores of the scheduler, which depend on the neighbours in a real cluster. */
const NODE_WEIGHTS: readonly number[] = [100, 25, 1]

const onNodes = (values: readonly string[]): object => ({
  matchExpressions: [{ key: HOSTNAME_LABEL, operator: 'In', values }],
})

function schedulingOf({ type, nodes }: Placement, site: Site): object {
  const names = nodes.map((index) => site.nodes[index]!)
  const byNode = { topologyKey: HOSTNAME_LABEL, labelSelector: { matchLabels: { app: site.name } } }
  return {
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [onNodes(names)] },
        preferredDuringSchedulingIgnoredDuringExecution: names.map((name, rank) => ({
          weight: NODE_WEIGHTS[rank],
          preference: onNodes([name]),
        })),
      },
      ...(type === 'apart' && { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [byNode] } }),
    },
    ...(type === 'spread' && {
      topologySpreadConstraints: [
        { ...byNode, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Honor' },
      ],
    }),
  }
}

const probeOf = ({ type, ...timing }: Probe): object => ({
  ...(type === 'http' ? { httpGet: { path: '/healthz', port: PORT } } : { tcpSocket: { port: PORT } }),
  ...timing,
})

/** The test server's `TERM`. With `drain:N`, it serves for N seconds, and then finishes its requests. */
function termSetting(onSigterm: Features['onSigterm']): string {
  if (typeof onSigterm === 'object') return `drain:${onSigterm.drainAfter}`
  return onSigterm === 'drain' ? 'drain:0' : (onSigterm ?? 'exit')
}

function containerOf(features: Features, image: string): object {
  const { startDelay = 0, onSigterm, readiness, liveness, hasStartupProbe, preStop } = features
  return {
    name: 'web',
    image,
    ports: [{ containerPort: PORT }],
    env: [
      { name: 'START_DELAY', value: String(startDelay) },
      { name: 'GRPC_PORT', value: String(GRPC_PORT) },
      { name: 'TERM', value: termSetting(onSigterm) },
    ],
    resources: { requests: { cpu: '2m', memory: '8Mi' } },
    readinessProbe: readiness && probeOf(readiness),
    livenessProbe: liveness && { ...probeOf(liveness), initialDelaySeconds: hasStartupProbe ? 0 : startDelay + 2 },
    startupProbe: hasStartupProbe && probeOf({ type: 'http', periodSeconds: 2, failureThreshold: 30 }),
    lifecycle: preStop && {
      preStop:
        preStop.type === 'sleep'
          ? { sleep: { seconds: preStop.seconds } }
          : { exec: { command: ['sleep', String(preStop.seconds)] } },
    },
  }
}

function deploymentOf({ replicas, placement, features }: Outage, site: Site): object {
  const { strategy, minReadySeconds, gracePeriod, tolerationSeconds } = features
  const labels = { app: site.name }
  const toleration = { key: UNREACHABLE_TAINT, operator: 'Exists', effect: 'NoExecute' }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: site.name, labels },
    spec: {
      replicas,
      minReadySeconds,
      strategy: strategy && (strategy === 'Recreate' ? { type: strategy } : { rollingUpdate: strategy }),
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          ...schedulingOf(placement, site),
          automountServiceAccountToken: false,
          terminationGracePeriodSeconds: gracePeriod,
          tolerations: tolerationSeconds === undefined ? undefined : [{ ...toleration, tolerationSeconds }],
          containers: [containerOf(features, site.image)],
        },
      },
    },
  }
}

const serviceOf = (
  { isExternal, trafficPolicy, keepAlive }: Features,
  { name, clusterIP, nodePort }: Site,
): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, labels: { app: name } },
  spec: {
    type: isExternal ? 'NodePort' : 'ClusterIP',
    clusterIP,
    selector: { app: name },
    ports: [{ port: PORT, targetPort: keepAlive === 'grpc' ? GRPC_PORT : PORT, nodePort: isExternal && nodePort }],
    ...(trafficPolicy === 'Local' && { [isExternal ? 'externalTrafficPolicy' : 'internalTrafficPolicy']: 'Local' }),
    ...(trafficPolicy === 'PreferSameNode' && { trafficDistribution: trafficPolicy }),
  },
})

const budgetOf = ({ budget }: Features, { name }: Site): object | undefined =>
  budget && {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, labels: { app: name } },
    spec: { ...budget, selector: { matchLabels: { app: name } } },
  }

export const manifestsOf = (outage: Outage, site: Site) => ({
  deployment: deploymentOf(outage, site),
  service: serviceOf(outage.features, site),
  budget: budgetOf(outage.features, site),
})

/** A Pod that stays on its node whatever happens. */
export const clientPodOf = (name: string, image: string, nodeName: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { nodeName, tolerations: [{ operator: 'Exists' }], containers: [{ name: 'client', image }] },
})
