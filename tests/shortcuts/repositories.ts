/** Small repositories of every kind of source, and random edits to them. Each file lists its versions, of which the first is valid. */
import fc from 'fast-check'

export const RUNS = Number(process.env.SHORTCUTS_RUNS ?? 3)
export const SEED = Number(process.env.SHORTCUTS_SEED ?? 1)

/** `undefined` stands for an absent file. */
type Versions = readonly (string | undefined)[]
export type Part = Readonly<Record<string, Versions>>

const workload = (
  name: string,
  replicas: number | string,
  envFrom = '{secretRef: {name: db}}',
): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: default}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers:
      - name: main
        image: registry.example.com/${name}:1.0
        envFrom: [${envFrom}]
        env:
        - {name: PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}
`

const workloads = (name: string, envFrom?: string): Versions =>
  [1, 2, -1].map((count) => workload(name, count, envFrom))

const secret = (name: string, entry: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata: {name: ${name}, namespace: default}\nstringData: {${entry}}\n`

/** A finding of the chart quotes this text, so a Secret with that value changes the result of another application. */
const NOT_A_KEY = 'Not a valid key 4711'

const SECRETS = [
  secret('db', 'password: first-value-0815'),
  secret('db', 'other: first-value-0815'),
  secret('db', `password: ${NOT_A_KEY}`),
  secret('renamed', 'password: first-value-0815'),
]

const DOCUMENTS = ['first', 'second', NOT_A_KEY]

const CONFIGS = [
  'lints: {all: true}',
  'exclude: [plain/secrets]',
  'cluster: {nodes: [{count: 1, cpu: 1, memory: 1Gi}]}',
]

const COMMON: Part = {
  'README.md': DOCUMENTS,
  'docs/guide.md': DOCUMENTS,
  'kubefold.yaml': [undefined, ...CONFIGS.map((line) => `apiVersion: kubefold/v1\nkind: Config\n${line}\n`)],
}

const PLAIN: Part = {
  'plain/web/web.yaml': workloads('plain'),
  'plain/web/second.yaml': [undefined, ...workloads('second')],
  'plain/secrets/db.yaml': SECRETS,
}

const ENVIRONMENTS = ['staging', 'production']

const inEnvironments = (partOf: (environment: string) => Part): Part => Object.assign({}, ...ENVIRONMENTS.map(partOf))

const KUSTOMIZE: Part = {
  'shop/base/kustomization.yaml': ['README.md', 'page=index.html'].map(
    (file) =>
      `namespace: default\nresources: [web.yaml]\nconfigMapGenerator:\n- {name: shop, files: [${file}], envs: [shop.env]}\n`,
  ),
  'shop/base/web.yaml': workloads('shop', '{configMapRef: {name: shop}}'),
  'shop/base/README.md': DOCUMENTS,
  'shop/base/index.html': DOCUMENTS,
  'shop/base/shop.env': ['MODE=fast\n', 'MODE=slow\n', 'URL=http://absent.default.svc\n'],
  ...inEnvironments((environment) => ({
    [`shop/${environment}/kustomization.yaml`]: ['', 'patches: [{path: patch.yaml}]', 'namePrefix: new-'].map(
      (line) => `resources: [../base]\n${line}\n`,
    ),
    [`shop/${environment}/patch.yaml`]: [1, -1].map(
      (count) =>
        `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop, namespace: default}\nspec: {replicas: ${count}}\n`,
    ),
  })),
}

const CHART: Part = {
  'charts/api/Chart.yaml': ['1.0.0', '1.1.0'].map((version) => `apiVersion: v2\nname: api\nversion: ${version}\n`),
  'charts/api/values.yaml': ['replicas: 1\n', 'replicas: -1\n', 'replicas: 1\nunused: true\n'],
  'charts/api/values.schema.json': [undefined, '{"required": ["absent"]}'],
  'charts/api/.helmignore': [undefined, 'pages/\n'],
  'charts/api/README.md': DOCUMENTS,
  'charts/api/pages/one.md': DOCUMENTS,
  'charts/api/pages/two.md': [undefined, ...DOCUMENTS],
  'charts/api/templates/web.yaml': [workload('api', '{{ .Values.replicas }}'), workload('api', '{{ .Values.a.b }}')],
  'charts/api/templates/pages.yaml': [
    `apiVersion: v1
kind: ConfigMap
metadata: {name: pages, namespace: default}
data:
  {{ .Files.Get (print "README" "." "md") | quote }}: readme
  {{- range $path, $_ := .Files.Glob "pages/*" }}
  {{ base $path }}: {{ $.Files.Get $path | quote }}
  {{- end }}
`,
  ],
}

const DEPLOYED: Part = {
  ...KUSTOMIZE,
  ...CHART,
  ...inEnvironments((environment) => ({ [`shared/${environment}/secrets/db.yaml`]: SECRETS })),
}

export const REMOTE = 'https://git.example.com/shop/deploy.git'

const FLUX_SOURCE = `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "${REMOTE}"}
`

export const fluxKustomization = (
  name: string,
  path: string,
  more = '',
): string => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec:
  interval: 10m
  prune: true
  path: ./${path}
  sourceRef: {kind: GitRepository, name: flux-system}
  ${more}
`

const helmRelease = (values: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: api, namespace: default}
spec:
  interval: 10m
  chart:
    spec:
      chart: ./charts/api
      reconcileStrategy: Revision
      sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}
  values: {${values}}
`

const RELEASE_VALUES = ['', 'replicas: 2', 'replicas: -1', 'replica: 2']

const FLUX = inEnvironments((environment) => ({
  [`clusters/${environment}/source.yaml`]: [FLUX_SOURCE],
  [`clusters/${environment}/shop.yaml`]: ['', 'dependsOn: [{name: secrets}]', 'targetNamespace: other'].map((more) =>
    fluxKustomization('shop', `shop/${environment}`, more),
  ),
  [`clusters/${environment}/secrets.yaml`]: [environment, 'staging', 'absent'].map((folder) =>
    fluxKustomization('secrets', `shared/${folder}/secrets`),
  ),
  [`clusters/${environment}/api.yaml`]: RELEASE_VALUES.map(helmRelease),
}))

const argoSpec = (environment: string, source: string): string =>
  `{project: default, source: {repoURL: "${REMOTE}", ${source}}, destination: {name: ${environment}, namespace: default}, syncPolicy: {automated: {prune: true}}}`

export const argoApplication = (
  name: string,
  environment: string,
  source: string,
): string => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: ${name}-${environment}, namespace: argocd}
spec: ${argoSpec(environment, source)}
`

const applicationSet = (environment: string): string => `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: shared-${environment}, namespace: argocd}
spec:
  generators:
  - git: {repoURL: "${REMOTE}", revision: HEAD, directories: [{path: "shared/${environment}/*"}]}
  template:
    metadata: {name: "{{path.basename}}-${environment}"}
    spec: ${argoSpec(environment, 'path: "{{path}}"')}
`

const ARGO_CD = inEnvironments((environment) => ({
  [`argocd/${environment}/shop.yaml`]: [environment, 'base', 'absent'].map((folder) =>
    argoApplication('shop', environment, `path: shop/${folder}`),
  ),
  [`argocd/${environment}/api.yaml`]: [
    argoApplication('api', environment, `path: charts/api, helm: {valueFiles: [/values/${environment}.yaml]}`),
  ],
  [`argocd/${environment}/shared.yaml`]: [applicationSet(environment)],
  [`values/${environment}.yaml`]: RELEASE_VALUES,
  // A folder is an application, even if it holds only a document.
  [`shared/${environment}/extra/NOTES.md`]: [undefined, ...DOCUMENTS],
}))

export const LAYOUTS = {
  plain: { ...COMMON, ...PLAIN },
  kustomize: { ...COMMON, ...KUSTOMIZE },
  chart: { ...COMMON, ...PLAIN, ...CHART },
  flux: { ...COMMON, ...DEPLOYED, ...FLUX },
  argocd: { ...COMMON, ...DEPLOYED, ...ARGO_CD },
} satisfies Record<string, Part>

type Layout = keyof typeof LAYOUTS

/** A number selects a version of the file. `comment` moves its lines, and `truncate` leaves it half-written. */
export type Edit = readonly [path: string, action: number | 'delete' | 'rename' | 'comment' | 'truncate']

/** The files that an edit writes or removes. `text` is what its file holds now. */
export function editedFiles(
  part: Part,
  [path, action]: Edit,
  text: string | undefined,
): Record<string, string | undefined> {
  const versions = part[path]!
  if (typeof action === 'number') return { [path]: versions[action % versions.length] }
  if (action === 'comment') return { [path]: text && `# A comment.\n${text}` }
  if (action === 'truncate') return { [path]: text?.slice(0, text.length / 2) }
  if (action === 'rename') return { [path]: undefined, [path.replace(/[^/]+$/, 'renamed-$&')]: text }
  return { [path]: undefined }
}

export interface History {
  readonly layout: Layout
  readonly flags: readonly string[]
  /** They make the first commit. */
  readonly initial: readonly Edit[]
  /** The repository is checked after each step. */
  readonly steps: readonly (readonly Edit[])[]
  /** Whether a step is committed after its check, and so becomes the base of the next. */
  readonly commits: boolean
}

const versionNumbers = fc.integer({ min: 1, max: 3 })

export const editsOf = (part: Part): fc.Arbitrary<Edit> =>
  fc.tuple(
    fc.constantFrom(...Object.keys(part)),
    fc.oneof(versionNumbers, fc.constantFrom(0, 'delete', 'rename', 'comment', 'truncate')),
  )

function historyOf(layout: Layout): fc.Arbitrary<History> {
  const path = fc.constantFrom(...Object.keys(LAYOUTS[layout]))
  const edit = editsOf(LAYOUTS[layout])
  const depth = fc.constantFrom(['--static'], ['--static', '--lint=all', '--strict'], [])
  return fc.record({
    layout: fc.constant(layout),
    flags: fc.tuple(depth, fc.subarray(['--base=HEAD'])).map((lists) => lists.flat()),
    initial: fc.array(fc.tuple(path, versionNumbers), { maxLength: 5 }),
    steps: fc.array(fc.array(edit, { minLength: 1, maxLength: 2 }), { minLength: 2, maxLength: 4 }),
    commits: fc.boolean(),
  })
}

export const histories = fc.oneof(...(Object.keys(LAYOUTS) as Layout[]).map(historyOf))
