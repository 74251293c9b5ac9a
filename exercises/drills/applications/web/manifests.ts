/** The manifests of the healthy web application: nginx in front of an API, which reads from PostgreSQL. */

import { APP_VERSION_LABEL, HOSTNAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import { type Component, has } from '../../application.ts'
import { claimOn, localStorageClass, localVolume } from '../../data.ts'
import type { Container, Deployment, Manifest, Manifests, PodSpec, PodTemplate, Service } from '../../manifest-types.ts'
import { deployment, manifest, resources } from '../../objects.ts'
import { clientManifests, inApplyOrder, namespaceManifest, statefulSet } from '../common-manifests.ts'
import type { WebApplication } from './application.ts'
import { egressPolicies, featureManifests, ingressPolicy } from './policies.ts'

function template(
  { name, container, image, port, tier }: Component,
  fields: Container,
  spec: Partial<PodSpec>,
): PodTemplate {
  const ports = [{ name: tier === 'db' ? 'postgres' : 'http', containerPort: port }]
  return {
    metadata: { labels: { app: name, tier } },
    spec: { containers: [{ name: container, image, ports, ...fields }], ...spec },
  }
}

function spreadDeployment(
  { namespace }: WebApplication,
  part: Component,
  fields: Container,
  spec: Partial<PodSpec>,
): Deployment {
  const labelSelector = { matchLabels: { app: part.name } }
  const topologySpreadConstraints: PodSpec['topologySpreadConstraints'] = [
    { maxSkew: 1, topologyKey: HOSTNAME_LABEL, whenUnsatisfiable: 'ScheduleAnyway', labelSelector },
  ]
  const workload = deployment(
    namespace,
    part.name,
    template(part, fields, { ...spec, topologySpreadConstraints }),
    part.replicas,
  )
  workload.metadata.labels = { app: part.name, [APP_VERSION_LABEL]: part.image.split(':')[1]! }
  return workload
}

function service({ namespace }: WebApplication, { name, servicePort, tier }: Component): Service {
  const portName = tier === 'db' ? 'postgres' : 'http'
  const ports = [{ name: portName, port: servicePort, targetPort: portName }]
  return manifest('v1', 'Service', namespace, name, { spec: { selector: { app: name }, ports } })
}

const nginxConfig = ({ front, api }: WebApplication): string => `server {
  listen ${front.port};
  location /healthz {
    return 200 "ok\\n";
  }
  location /api/ {
    proxy_pass http://${api.name}:${api.servicePort};
    proxy_connect_timeout 5s;
  }
}
`

const httpProbe = (path: string, periodSeconds: number): NonNullable<Container['readinessProbe']> => ({
  httpGet: { path, port: 'http' },
  periodSeconds,
})

function frontManifests(app: WebApplication): Manifests['front'] {
  const name = `${app.front.name}-nginx`
  const container = {
    resources: resources('50m', '32Mi', '64Mi'),
    readinessProbe: httpProbe('/healthz', 5),
    volumeMounts: [{ name: 'config', mountPath: '/etc/nginx/conf.d' }],
  }
  return {
    config: manifest('v1', 'ConfigMap', app.namespace, name, { data: { 'default.conf': nginxConfig(app) } }),
    service: service(app, app.front),
    policy: ingressPolicy(app, app.front),
    workload: spreadDeployment(app, app.front, container, { volumes: [{ name: 'config', configMap: { name } }] }),
  }
}

const apiConfig = ({ database, api }: WebApplication): string => `database: ${database.name}
table: ${database.table}
cacheDir: /var/cache/api
cacheSizeMB: 64
warmupSeconds: 2
flagsConfigMap: ${api.name}-flags
`

const fromSecret = ({ db }: WebApplication, name: string, key: string): NonNullable<Container['env']>[number] => ({
  name,
  valueFrom: { secretKeyRef: { name: `${db.name}-credentials`, key } },
})

function apiWorkload(app: WebApplication): Deployment {
  const { api, db } = app
  const container: Container = {
    env: [
      { name: 'PORT', value: String(api.port) },
      { name: 'DB_HOST', value: db.name },
      { name: 'DB_PORT', value: String(db.servicePort) },
      fromSecret(app, 'DB_USER', 'username'),
      fromSecret(app, 'DB_PASSWORD', 'password'),
    ],
    resources: resources('100m', '96Mi', '192Mi'),
    readinessProbe: { ...httpProbe('/readyz', 5), initialDelaySeconds: 3 },
    livenessProbe: { ...httpProbe('/healthz', 10), initialDelaySeconds: 5 },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
    volumeMounts: [
      { name: 'config', mountPath: '/etc/api' },
      { name: 'cache', mountPath: '/var/cache/api' },
    ],
  }
  return spreadDeployment(app, api, container, {
    serviceAccountName: api.name,
    securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
    volumes: [
      { name: 'config', configMap: { name: `${api.name}-config` } },
      { name: 'cache', emptyDir: {} },
    ],
  })
}

const RBAC = 'rbac.authorization.k8s.io'

function apiManifests(app: WebApplication): Manifests['api'] {
  const { namespace, api } = app
  const { name } = api
  const rules = [{ apiGroups: [''], resources: ['configmaps'], resourceNames: [`${name}-flags`], verbs: ['get'] }]
  return {
    account: manifest('v1', 'ServiceAccount', namespace, name, {}),
    role: manifest(`${RBAC}/v1`, 'Role', namespace, name, { rules }),
    binding: manifest(`${RBAC}/v1`, 'RoleBinding', namespace, name, {
      roleRef: { apiGroup: RBAC, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    }),
    config: manifest('v1', 'ConfigMap', namespace, `${name}-config`, { data: { 'config.yaml': apiConfig(app) } }),
    flags: manifest('v1', 'ConfigMap', namespace, `${name}-flags`, { data: { maintenance: 'false' } }),
    service: service(app, api),
    policy: ingressPolicy(app, api),
    workload: apiWorkload(app),
  }
}

function dbWorkload(app: WebApplication): Manifests['db']['workload'] {
  const { db } = app
  const container: Container = {
    env: [fromSecret(app, 'POSTGRES_USER', 'username'), fromSecret(app, 'POSTGRES_PASSWORD', 'password')],
    resources: resources('200m', '256Mi', '512Mi'),
    readinessProbe: { tcpSocket: { port: 'postgres' }, periodSeconds: 5 },
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/postgresql/data' }],
  }
  const placement: Partial<PodSpec> = {
    nodeSelector: { dedicated: 'database' },
    tolerations: [{ key: 'dedicated', operator: 'Equal', value: 'database', effect: 'NoSchedule' }],
  }
  return statefulSet(app, db, template(db, container, has(app, 'node-pool') ? placement : {}))
}

function dbManifests(app: WebApplication): Manifests['db'] {
  const { namespace, db, database, dbNode } = app
  const volumeName = `${db.name}-data`
  return {
    secret: manifest('v1', 'Secret', namespace, `${db.name}-credentials`, {
      stringData: { username: database.user, password: database.password },
    }),
    storageClass: localStorageClass(),
    volume: localVolume(volumeName, dbNode),
    claim: claimOn(volumeName, namespace, `data-${db.name}-0`),
    service: service(app, db),
    policy: ingressPolicy(app, db),
    workload: dbWorkload(app),
  }
}

function otherManifests(app: WebApplication): Manifest[] {
  const pool = manifest('v1', 'Node', undefined, app.dbNode, {
    spec: { taints: [{ key: 'dedicated', value: 'database', effect: 'NoSchedule' }] },
  })
  pool.metadata.labels = { dedicated: 'database' }
  return [...(has(app, 'node-pool') ? [pool] : []), ...clientManifests(app, 'nicolaka/netshoot:v0.13')]
}

/** Returns a fresh copy, in which no two fields share an object. */
export function manifestsOf(app: WebApplication): Manifests {
  const egress = has(app, 'egress') ? egressPolicies(app) : undefined
  return {
    namespace: namespaceManifest(app),
    front: { ...frontManifests(app), ...(egress && { egress: egress.front }) },
    api: { ...apiManifests(app), ...(egress && { egress: egress.api }) },
    db: dbManifests(app),
    ...(egress && { dnsEgress: egress.dns }),
    ...featureManifests(app),
    others: otherManifests(app),
    removed: [],
  }
}

/** The manifests in the order in which they are applied. */
export function listManifests({ front, api, db, others, removed, ...rest }: Manifests): readonly Manifest[] {
  const all: readonly Manifest[] = [...[rest, db, api, front].flatMap((group) => Object.values(group)), ...others]
  return inApplyOrder(all.filter((one) => !removed.includes(one)))
}
