/**
 * Sample values for key names that most charts share, such as `tolerations`. A list or a map has two entries, because one entry
 * would hide a missing separator. Names and ports contain `id`, which is unique to the key, so that several samples can be set
 * together.
 */
import { ARCH_LABEL, HOSTNAME_LABEL, OS_LABEL, ZONE_LABEL } from '../../../api/well-known-names.ts'
import type { JsonValue } from '../../../std/json-value.ts'

/** The forms that charts use for a name, the commonest first. */
type Sample = readonly [name: RegExp, forms: (id: number) => readonly JsonValue[]]

/** Makes two items, each with a unique name and port. */
const two = <Item>(id: number, make: (name: string, port: number) => Item): readonly Item[] =>
  ['a', 'b'].map((letter, index) => make(`extra-${id}${letter}`, 20_000 + ((2 * id + index) % 9000)))

const names = (id: number) => two(id, (name) => name)
const namedItems = (id: number) => two(id, (name) => ({ name }))
const hosts = (id: number) => two(id, (name) => `${name}.example.com`)
const variable = (name: string) => name.toUpperCase().replace('-', '_')
const pairs = (id: number, key: (name: string) => string) => Object.fromEntries(two(id, (name) => [key(name), name]))
const labels = (id: number) => pairs(id, (name) => `example.com/${name}`)
const selector = (id: number) => ({ matchLabels: labels(id) })
const AMOUNTS = { cpu: '100m', memory: '128Mi' }
const LINUX = { key: OS_LABEL, operator: 'In', values: ['linux'] }
const NODE_AFFINITY = {
  preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [LINUX] } }],
}
const backend = (name: string) => ({ service: { name, port: { number: 80 } } })
const ingressPath = (name: string) => ({ path: `/${name}`, pathType: 'Prefix', backend: backend(name) })
const container = (name: string) => ({ name, image: 'busybox:1.37', command: ['sleep', '86400'] })

const POD_SAMPLES: readonly Sample[] = [
  [
    /^(env|envs|envVars|environment)$/,
    (id) => [two(id, (name) => ({ name: variable(name), value: name })), pairs(id, variable)],
  ],
  [/^envFrom$/, (id) => [two(id, (name) => ({ configMapRef: { name, optional: true } }))]],
  [/^(args|flags|arguments)$/, (id) => [two(id, (name) => `--${name}=1`), pairs(id, (name) => name)]],
  [/^command$/, () => [['sleep', '86400']]],
  [/^volumes$/, (id) => [two(id, (name) => ({ name, emptyDir: {} }))]],
  [/^volumeMounts$/, (id) => [two(id, (name) => ({ name, mountPath: `/mnt/${name}` }))]],
  [/^initContainers$/, (id) => [two(id, (name) => ({ ...container(name), command: ['true'] }))]],
  [/^(containers|sidecars)$/, (id) => [two(id, container)]],
  [/^containerPorts$/, (id) => [two(id, (name, containerPort) => ({ name, containerPort }))]],
  [/^pullSecrets$/, (id) => [namedItems(id), names(id)]],
  [/^tolerations$/, (id) => [two(id, (key) => ({ key, operator: 'Exists', effect: 'NoSchedule' }))]],
  [/^nodeSelector$/, () => [{ [OS_LABEL]: 'linux', [ARCH_LABEL]: 'amd64' }]],
  [/^nodeAffinity$/, () => [NODE_AFFINITY]],
  [/^affinity$/, () => [{ nodeAffinity: NODE_AFFINITY }]],
  [
    /^topologySpreadConstraints$/,
    (id) => [
      [HOSTNAME_LABEL, ZONE_LABEL].map((topologyKey) => ({
        maxSkew: 1,
        topologyKey,
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: selector(id),
      })),
    ],
  ],
  [/^hostAliases$/, (id) => [hosts(id).map((host, index) => ({ ip: `192.0.2.${index + 1}`, hostnames: [host] }))]],
  [/^dnsConfig$/, (id) => [{ nameservers: ['192.0.2.53'], searches: hosts(id) }]],
  [/^resources$/, () => [{ requests: AMOUNTS, limits: { memory: '512Mi' } }]],
  [/^(requests|minAllowed)$/, () => [AMOUNTS]],
  [/^(limits|maxAllowed)$/, () => [{ cpu: '4', memory: '8Gi' }]],
  [/^securityContext$/, () => [{ runAsUser: 1001, runAsGroup: 1001 }]],
  [/^seLinuxOptions$/, () => [{ level: 's0:c123,c456' }]],
  [/^sysctls$/, () => [[{ name: 'net.ipv4.tcp_syncookies', value: '1' }]]],
  [/^supplementalGroups$/, () => [[1001, 1002]]],
  [/^(liveness|readiness|startup)Probe$/, () => [{ exec: { command: ['true'] }, periodSeconds: 10 }]],
  [/^(lifecycle|lifecycleHooks)$/, () => [{ preStop: { exec: { command: ['sleep', '1'] } } }]],
  [/^httpHeaders$/, (id) => [two(id, (name) => ({ name, value: name }))]],
  [/^emptyDir$/, () => [{ sizeLimit: '1Gi' }]],
  [/^strategy$/, () => [{ type: 'RollingUpdate' }]],
  [/^rollingUpdate$/, () => [{ maxUnavailable: 1 }]],
  [/^priorityClassName$/, () => ['system-cluster-critical']],
  [/^schedulerName$/, () => ['default-scheduler']],
  [/^pullPolicy$/, () => ['Always']],
  [/^dnsPolicy$/, () => ['ClusterFirst']],
  [/^(mountPath|path|dir|directory|file)$/, (id) => [`/extra-${id}`]],
  [/^(size|sizeLimit|storage|memory)$/, () => ['1Gi']],
  [/^cpu$/, () => ['100m']],
  [/^medium$/, () => ['Memory']],
  [/^accessModes$/, () => [['ReadWriteOnce']]],
  [/^registry$/, () => ['registry.example.com']],
  [/^repository$/, () => ['example/app']],
  [/^tag$/, () => ['1.2.3', 'v99.0.0']],
  [/^digest$/, () => [`sha256:${'ab'.repeat(32)}`]],
  [/^sha$/, () => ['ab'.repeat(32), `sha256:${'ab'.repeat(32)}`]],
]

const NETWORK_SAMPLES: readonly Sample[] = [
  [
    /^ports$/,
    (id) => [two(id, (name, port) => ({ name, port })), two(id, (name, containerPort) => ({ name, containerPort }))],
  ],
  [/^nodePort$/, (id) => [30_000 + (id % 2700)]],
  [/^port$/, (id) => [10_000 + (id % 9000)]],
  [/^(sourceRanges|cidrs)$/, () => [['192.0.2.0/24', '198.51.100.0/24']]],
  [/^externalIPs$/, () => [['192.0.2.10', '192.0.2.11']]],
  [/^clusterIP$/, (id) => [`10.96.${1 + (Math.floor(id / 250) % 15)}.${1 + (id % 250)}`]],
  [/^(ip|loadBalancerIP)$/, () => ['192.0.2.20']],
  [/^loadBalancerClass$/, () => ['example.com/balancer']],
  [/^ipFamilies$/, () => [['IPv4']]],
  [/^ipFamilyPolicy$/, () => ['PreferDualStack']],
  [/^trafficDistribution$/, () => ['PreferSameZone']],
  [/^sessionAffinityConfig$/, () => [{ clientIP: { timeoutSeconds: 300 } }]],
  [
    /^(hosts|hostnames|dnsNames|domains)$/,
    (id) => [hosts(id), hosts(id).map((host) => ({ host, paths: [{ path: '/', pathType: 'Prefix' }] }))],
  ],
  [/^(host|hostname|domain|serverName)$/, (id) => [hosts(id)[0]!]],
  [/^(url|uri|endpoint)$/, (id) => [`https://${hosts(id)[0]}`]],
  [/^tls$/, (id) => [two(id, (name) => ({ secretName: name, hosts: [`${name}.example.com`] }))]],
  [/^paths$/, (id) => [two(id, ingressPath), two(id, (name) => `/${name}`)]],
  [/^parentRefs$/, (id) => [two(id, (name) => ({ name, namespace: 'gateway' }))]],
  [/^matches$/, (id) => [two(id, (name) => ({ headers: [{ name, value: name }] }))]],
  [
    /^filters$/,
    (id) => [
      [{ type: 'RequestHeaderModifier', requestHeaderModifier: { add: two(id, (name) => ({ name, value: name })) } }],
    ],
  ],
  [/^(ingress|egress)$/, (id) => [two(id, (_, port) => ({ ports: [{ port }] }))]],
  [/^scheme$/, () => ['http', 'HTTP']],
]

const OTHER_SAMPLES: readonly Sample[] = [
  [/^(labels|annotations)$/, (id) => [labels(id)]],
  [/^(namespace|object|pod|label)Selector$/, (id) => [selector(id), labels(id)]],
  [
    /^(objects|manifests|deploy)$/,
    (id) => [two(id, (name) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }))],
  ],
  [
    /^(relabelings|relabellings)$/,
    (id) => [two(id, (name) => ({ action: 'replace', targetLabel: variable(name), replacement: name }))],
  ],
  [/^(targetLabels|namespaces)$/, (id) => [names(id)]],
  [/^tlsConfig$/, () => [{ insecureSkipVerify: true }]],
  [/^controlledResources$/, () => [['cpu', 'memory']]],
  [/^behavior$/, () => [{ scaleDown: { stabilizationWindowSeconds: 60 } }]],
  [/^interval$/, () => ['30s', 30]],
  [/^timeout$/, () => ['10s', 10]],
  [/^duration$/, () => ['2160h']],
  [/^renewBefore$/, () => ['360h']],
  [/^(minAvailable|maxUnavailable|maxSurge)$/, () => [1, '50%']],
  [/^maxReplicas$/, () => [5]],
  [/^(replicas|replicaCount)$/, () => [2]],
  [/^(targetCPU|targetMemory|percentage)$/, () => [80]],
  [/^(seconds|limit)$/, () => [30]],
  [/^(runAsUser|runAsGroup|fsGroup)$/, () => [1001]],
  [/^(password|token)$/, (id) => [`example-password-${id}`]],
  [
    /^(name|namespace|nameOverride|fullnameOverride|secret|configMap|configmap|claim|class|cm|username|user|database|key|subPath|label)$/,
    (id) => [`extra-${id}`],
  ],
]

/** These names mean too many things to be trusted, unless the type of the target field is known. */
const FIELD_SAMPLES: readonly Sample[] = [
  [
    /^rules$/,
    (id) => [
      ['configmaps', 'pods'].map((resource) => ({ apiGroups: [''], resources: [resource], verbs: ['get'] })),
      two(id, (name) => ({ alert: variable(name), expr: 'up == 0' })),
    ],
  ],
  [/^groups$/, (id) => [two(id, (name) => ({ name, rules: [{ alert: variable(name), expr: 'up == 0' }] }))]],
  [
    /^metrics$/,
    (id) => [
      two(id, (name) => ({
        type: 'Pods',
        pods: { metric: { name }, target: { type: 'AverageValue', averageValue: 1 } },
      })),
    ],
  ],
  [/^items$/, (id) => [two(id, (name) => ({ key: name, path: name }))]],
  [/^dataSource(Ref)?$/, (id) => [{ kind: 'PersistentVolumeClaim', name: `extra-${id}` }]],
  [/^hostPath$/, (id) => [{ path: `/extra-${id}` }]],
  [/^selector$/, (id) => [selector(id)]],
]

const SAMPLES = [...POD_SAMPLES, ...NETWORK_SAMPLES, ...OTHER_SAMPLES]

/** The camelCase suffixes of a name, the longest first: `extraVolumeMounts`, `volumeMounts` and `mounts`. */
function endingsOf(name: string): readonly string[] {
  const words = name.split(/(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})/).slice(-5)
  return words.map((word, index) => word.toLowerCase() + words.slice(index + 1).join(''))
}

/** The forms for a field of the API. The caller picks those that fit its type. */
export const fieldSamplesFor = (name: string, id: number): readonly JsonValue[] => [
  ...(FIELD_SAMPLES.find(([pattern]) => pattern.test(name))?.[1](id) ?? []),
  ...samplesFor(name, id),
]

/** The forms for the longest known ending of a name, or none. */
export function samplesFor(name: string, id: number): readonly JsonValue[] {
  for (const ending of endingsOf(name)) {
    const shape = SAMPLES.find(([pattern]) => pattern.test(ending))
    if (shape) return shape[1](id)
  }
  return []
}
