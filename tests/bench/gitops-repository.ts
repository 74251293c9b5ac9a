/**
 * A generated Flux repository in which every environment deploys the same services. Three in five have a kustomize base and an overlay
 * for each environment, and the others are releases of one shared chart. Each service calls the one before it.
 */
import { chartFiles } from './releases.ts'

export interface RepositorySize {
  /** In all environments together, without the two of each that deploy the others. */
  readonly applications: number
  readonly environments: number
  /** The named templates of the chart that nothing includes. By default as many as in a large library chart. */
  readonly unusedHelpers?: number
}

export const FULL_SIZE: RepositorySize = { applications: 1000, environments: 20 }

type Files = Readonly<Record<string, string>>

const SERVICES_PER_TEAM = 10

const isRelease = (service: number): boolean => [1, 3].includes(service % 5)
const teamOf = (service: number): string => `team-${Math.floor(service / SERVICES_PER_TEAM)}`
const imageOf = (service: number): string => `registry.example.com/shop/service-${service}`
const upstreamOf = (service: number): string =>
  service === 0 ? 'https://api.example.com' : `http://service-${service - 1}.${teamOf(service - 1)}.svc`

const baseDeployment = (service: number): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: service-${service}
spec:
  selector:
    matchLabels:
      app: service-${service}
  template:
    metadata:
      labels:
        app: service-${service}
    spec:
      serviceAccountName: service-${service}
      containers:
      - name: main
        image: ${imageOf(service)}
        envFrom:
        - configMapRef:
            name: service-${service}
        ports:
        - name: http
          containerPort: 8080
        readinessProbe:
          httpGet:
            path: /ready
            port: http
        resources:
          requests:
            cpu: 50m
            memory: 64Mi
`

const baseService = (service: number): string => `apiVersion: v1
kind: Service
metadata:
  name: service-${service}
spec:
  selector:
    app: service-${service}
  ports:
  - name: http
    port: 80
    targetPort: http
`

const baseBudget = (service: number): string => `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: service-${service}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: service-${service}
`

const baseKustomization = (service: number): string => `resources:
- deployment.yaml
- service.yaml
- account.yaml
- budget.yaml
configMapGenerator:
- name: service-${service}
  literals:
  - UPSTREAM_URL=${upstreamOf(service)}
`

const baseFiles = (service: number): Files => ({
  'kustomization.yaml': baseKustomization(service),
  'deployment.yaml': baseDeployment(service),
  'service.yaml': baseService(service),
  'account.yaml': `apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: service-${service}\n`,
  'budget.yaml': baseBudget(service),
})

const overlayFiles = (service: number, environment: number): Files => ({
  'kustomization.yaml': `namespace: ${teamOf(service)}
resources:
- ../../base
images:
- name: ${imageOf(service)}
  newTag: 1.${environment}.0
patches:
- path: resources.yaml
configMapGenerator:
- name: service-${service}
  behavior: merge
  literals:
  - ENVIRONMENT=env-${environment}
`,
  'resources.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: service-${service}
spec:
  replicas: ${2 + (environment % 2)}
  template:
    spec:
      containers:
      - name: main
        resources:
          limits:
            memory: ${128 + 16 * environment}Mi
`,
})

const fluxKustomization = (name: string, path: string): string => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: ${name}
  namespace: flux-system
spec:
  interval: 10m
  prune: true
  path: ./${path}
  sourceRef:
    kind: GitRepository
    name: flux-system
`

const helmRelease = (service: number, environment: number): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: service-${service}
  namespace: ${teamOf(service)}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./charts/shop
      sourceRef:
        kind: GitRepository
        name: flux-system
        namespace: flux-system
  values:
    replicas: ${2 + (environment % 2)}
    image:
      repository: ${imageOf(service)}
      tag: 1.${environment}.0
    settings:
      ENVIRONMENT: env-${environment}
      UPSTREAM_URL: ${upstreamOf(service)}
`

const GIT_REPOSITORY = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata:
  name: flux-system
  namespace: flux-system
spec:
  interval: 1m
  url: https://git.example.com/shop/deploy.git
`

const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

function environmentFiles(services: readonly number[], environment: number): Files {
  const cluster = `clusters/env-${environment}`
  const releases = `releases/env-${environment}`
  const files: Record<string, string> = {
    [`${cluster}/source.yaml`]: GIT_REPOSITORY,
    [`${cluster}/releases.yaml`]: fluxKustomization('releases', releases),
  }
  for (const team of new Set(services.map(teamOf)))
    files[`${releases}/${team}.yaml`] = `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${team}\n`
  for (const service of services) {
    if (isRelease(service)) {
      files[`${releases}/service-${service}.yaml`] = helmRelease(service, environment)
      continue
    }
    const overlay = `apps/service-${service}/overlays/env-${environment}`
    files[`${cluster}/service-${service}.yaml`] = fluxKustomization(`service-${service}`, overlay)
    Object.assign(files, inFolder(overlay, overlayFiles(service, environment)))
  }
  return files
}

/** The files of the repository, by their paths. */
export function gitopsRepository({ applications, environments, unusedHelpers }: RepositorySize = FULL_SIZE): Files {
  const services = Array.from({ length: Math.ceil(applications / environments) }, (_, service) => service)
  const files = { 'README.md': '# Deployments\n', ...inFolder('charts/shop', chartFiles(unusedHelpers)) }
  for (const service of services.filter((one) => !isRelease(one)))
    Object.assign(files, inFolder(`apps/service-${service}/base`, baseFiles(service)))
  for (let environment = 0; environment < environments; environment++)
    Object.assign(files, environmentFiles(services, environment))
  return files
}

/** Replaces the first `from` in a file. `{n}` in `to` stands for a number, which makes each change a new one. */
export interface Edit {
  readonly file: string
  readonly from: string
  readonly to: string
}

/** A new image for one application in one environment. */
export const IMAGE_EDIT: Edit = {
  file: 'apps/service-0/overlays/env-0/kustomization.yaml',
  from: 'newTag: 1.0.0',
  to: 'newTag: 1.0.{n}',
}
