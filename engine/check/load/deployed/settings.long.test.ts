/** The values, release names, namespaces and variables in a repository's commands take effect. */
import { expect, test } from 'vitest'
import { check } from '../../../index.ts'
import { deployment } from '../discovery/fixtures.ts'
import { broken, chart, kustomization, makefile } from './fixtures.ts'

const run = (files, { paths, ...options } = {}) => check({ files, paths }, { static: true, ...options })
const objectsOf = (files, options = {}) => run(files, options).objects.map(({ object }) => object)
const errorsOf = (report) => report.findings.filter(({ severity }) => severity === 'error')

/** Without this, a fault of a chart that nothing deploys, or of an edited file, is a question. */
const CONFIRMED = { 'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]' }

const TEMPLATE = deployment('{{ .Release.Name }}-web', 'acme/web:{{ required "a tag" .Values.tag }}')
  .replace('replicas: 1', 'replicas: {{ .Values.count }}')
  .replaceAll('{app: {{ .Release.Name }}-web}', '{app: web}')
const CHART = chart('web', TEMPLATE, 'count: 1\ntag: ""')

test('a chart is rendered once for each way in which it is installed', () => {
  const files = {
    ...CHART,
    'env/prod.yaml': 'count: -1\ntag: v1',
    'env/qa.yaml': 'tag: v2',
    Makefile: makefile(
      'helm upgrade --install live ./web -n shop -f env/prod.yaml',
      'helm upgrade --install qa ./web -n qa -f env/qa.yaml',
      'helm upgrade --install qa ./web -n qa -f env/qa.yaml --wait',
    ),
  }
  const report = run(files)
  expect(report.applications.map(({ name }) => name)).toEqual(['web (prod.yaml)', 'web (qa.yaml)'])
  expect(errorsOf(report)).toMatchObject([{ object: 'Deployment shop/live-web' }])
  expect(report.objects).toMatchObject([{ object: 'Deployment qa/qa-web' }])
  expect(report.coverage.leftOut).toEqual([])
})

test('a value that only the pipeline knows gets a dummy value, and is listed', () => {
  const report = run({ ...CHART, 'deploy.sh': 'helm upgrade --install live ./web --set tag=$COMMIT' })
  expect(report).toMatchObject({ exit: 0, objects: [{ object: 'Deployment default/live-web' }] })
  expect(report.assumptions.map(({ subject }) => subject)).toContain('tag')
})

test('a missing value is inconclusive if the command is known in full, and otherwise a gap', () => {
  expect(run({ ...CHART, 'deploy.sh': 'helm install live ./web' }).findings).toMatchObject([
    { ruleName: 'helm-render', inconclusive: true },
  ])
  const partial = run({ ...CHART, 'deploy.sh': 'helm install live ./web -f /tmp/generated.yaml' })
  expect(partial.findings.filter(({ severity, inconclusive }) => severity === 'error' || inconclusive)).toEqual([])
  expect(partial.coverage.leftOut).toHaveLength(1)
})

test('a flag that Helm would refuse is no usage error', () =>
  expect(
    objectsOf({ ...CHART, 'deploy.sh': 'helm install NAME ./web -n MY_SPACE --set tag=v1 --set "a[x]=1"' }),
  ).toEqual(['Deployment default/web-web']))

test("the user's flags and paths replace the commands", () => {
  const files = { ...CHART, 'deploy.sh': 'helm install live ./web -n shop --set tag=v1' }
  expect(objectsOf(files, { set: ['tag=v2'] })).toEqual(['Deployment default/web-web'])
  expect(objectsOf(files, { namespace: 'mine' })).toEqual(['Deployment mine/live-web'])
  expect(errorsOf(run(files, { paths: ['web'] }))).toEqual([])
})

test.each([
  [['kubectl apply -n shop -f k8s'], 'shop'],
  [['kubectl apply -n shop -k k8s'], 'shop'],
  [['kubectl apply -n qa -f k8s', 'kubectl apply -n prod -f k8s'], 'default'],
])('%j puts an object without a namespace into %s', (commands, namespace) => {
  const built = commands[0].includes('-k') && { 'k8s/kustomization.yaml': kustomization('- web.yaml') }
  const files = { 'k8s/web.yaml': deployment('web'), ...built, Makefile: makefile(...commands) }
  expect(objectsOf(files)).toEqual([`Deployment ${namespace}/web`])
})

test('envsubst gets the variables of the script', () => {
  const script = 'export STAGE=prod\nenvsubst < k8s/web.yaml | kubectl apply -f -'
  const manifest = deployment('web').replace('name: web', 'name: web-${STAGE}')
  expect(objectsOf({ 'k8s/web.yaml': manifest, 'deploy.sh': script })).toEqual(['Deployment default/web-prod'])
})

test.each([
  ['sample-app', 'deploy.sh', 'shop'],
  ['app', '.github/workflows/test-and-deploy.yml', 'shop'],
  ['app', 'e2e.sh', 'shop'],
])('in the repository %s, %s gives the namespace %s', (root, script, namespace) => {
  const files = {
    [`${root}/.git/HEAD`]: '',
    [`${root}/k8s/web.yaml`]: deployment('web'),
    [`${root}/${script}`]: `${script.endsWith('.yml') ? 'run: ' : ''}kubectl apply -n shop -f k8s`,
  }
  expect(objectsOf(files, { paths: [root] })).toEqual([`Deployment ${namespace}/web`])
})

test.each([
  ['kubectl apply -f k8s/web.yaml', 'default'],
  ['kubectl apply -f k8s/namespace.yaml', 'shop'],
])('beside a command with a namespace, %s leaves an object in %s', (command, namespace) => {
  const files = {
    'k8s/web.yaml': deployment('web'),
    'k8s/db.yaml': deployment('db'),
    'k8s/namespace.yaml': '{apiVersion: v1, kind: Namespace, metadata: {name: shop}}',
    Makefile: makefile('kubectl apply -n shop -f k8s/db.yaml', command),
  }
  expect(objectsOf(files)).toContain(`Deployment ${namespace}/web`)
})

const PLAIN = 'kubectl apply -f k8s/web.yaml'
const EDITED = 'sed "s/$TOKEN_NAME/$VALUE/" k8s/web.yaml | kubectl apply -f -'

test.each([
  ['replicas: 1', 'replicas: REPLICAS'],
  ['name: web', 'name: APP_NAME-web'],
  ['name: web', 'name: $(name)'],
  ['nginx:1.27', 'acme/web:$(tag)'],
])('in place of %s, %s is an error unless the pipeline edits the file', (field, token) => {
  const files = { 'k8s/web.yaml': deployment('web').replace(field, token) }
  expect(errorsOf(run({ ...files, 'deploy.sh': PLAIN }))).not.toEqual([])
  expect(errorsOf(run({ ...files, 'deploy.sh': EDITED, ...CONFIRMED }))).toEqual([])
})

test('a confirmed file that is edited keeps its errors, and its values in capitals', () => {
  const manifest = deployment('web', 'nginx:1.27', 'ports: [{containerPort: 53, protocol: UPD}]')
  expect(errorsOf(run({ 'k8s/web.yaml': manifest, 'deploy.sh': EDITED, ...CONFIRMED }))).toMatchObject([
    { message: expect.stringContaining('"UPD"') },
  ])
})

test('a reference that envsubst replaces needs no shell', () => {
  const container = 'command: [/web, "--port=${PORT}"]\n        env: [{name: PORT, value: "80"}]'
  const rulesWith = (script) =>
    run({ 'k8s/web.yaml': deployment('web', 'acme/web:1', container), 'deploy.sh': script }).findings.map(
      ({ ruleName }) => ruleName,
    )
  expect(rulesWith(PLAIN)).toContain('unexpanded-variable')
  expect(rulesWith('envsubst < k8s/web.yaml | kubectl apply -f -')).not.toContain('unexpanded-variable')
})

const POD = `apiVersion: v1
kind: Pod
metadata: {name: '{{ .Values.name | default "web" }}'}
spec:
  restartPolicy: {{ .Values.restart | default "Always" }}
  containers: [{name: web, image: 'acme/web:{{ .Values.tag }}'}]
{{ if eq .Values.password "changeme" }}{{ fail "change the password" }}{{ end }}`

test.each([
  ['web', 'tag: latest\npassword: a', 'tag=$COMMIT'],
  ['web', 'tag: v1\npassword: a', 'restart=$POLICY'],
  ['web', 'tag: v1\npassword: changeme', 'password=$PASSWORD'],
  ['.', 'tag: v1\npassword: a', 'name=$NAME'],
])('the chart in %s with %j is not blamed for --set %s', (folder, values, flag) => {
  const files = Object.entries(chart(folder, POD, values)).map(([path, text]) => [path.replace('./', ''), text])
  const report = run({ ...Object.fromEntries(files), 'deploy.sh': `helm install live ./${folder} --set ${flag}` })
  expect(report.exit).toBe(0)
  expect(report.findings.map(({ ruleName }) => ruleName)).not.toContain('latest-tag')
})

test('the releases of a chart beyond the limit are listed', () => {
  const script = 'for n in {1..22}; do helm install r$n ./web --set tag=v1; done'
  const { applications, assumptions } = run({ ...CHART, 'deploy.sh': script })
  expect(applications).toHaveLength(20)
  expect(assumptions.map(({ subject }) => subject)).toContain('2 further releases of web')
})

test.each([
  ['helm install redis bitnami/redis', false],
  ['helm install cache bitnami/redis', true],
  ['helm install redis bitnami/redis -n data', true],
])('after %s, the host redis-master is unknown: %s', (command, isUnknown) => {
  const files = {
    'k8s/web.yaml': deployment('web', 'acme/web:1', 'env: [{name: REDIS_URL, value: "redis://redis-master:6379"}]'),
    'k8s/other.yaml': '{apiVersion: v1, kind: Service, metadata: {name: redis-mastre}, spec: {ports: [{port: 6379}]}}',
    Makefile: makefile(command, 'kubectl apply -f k8s'),
  }
  expect(run(files).findings.some(({ ruleName }) => ruleName === 'unknown-service-address')).toBe(isUnknown)
})

test('the data of an edited Secret is not quoted as a placeholder', () => {
  const secret = '{apiVersion: v1, kind: Secret, metadata: {name: db}, data: {key: hunter_2-ABC}}'
  const report = run({ 'k8s/web.yaml': secret, 'deploy.sh': EDITED, ...CONFIRMED })
  expect(errorsOf(report)).toHaveLength(1)
  expect(JSON.stringify(report)).not.toContain('hunter')
})

test('a change that only adds a deploy script moves no object', () => {
  const revision = (folder) => ({ [`${folder}/k8s/web.yaml`]: deployment('web'), [`${folder}/.git/HEAD`]: '' })
  const files = { ...revision('old'), ...revision('new'), 'new/deploy.sh': 'kubectl apply -n shop -f k8s' }
  expect(objectsOf(files, { paths: ['new'] })).toEqual(['Deployment shop/web'])
  expect(run(files, { paths: ['new'], base: 'old' }).applications).toMatchObject([{ outcome: 'unchanged' }])
})

test('a release with an encrypted values file is a gap, and the others are checked', () => {
  const files = {
    ...chart('web', deployment('{{ .Values.app.name }}')),
    'env/prod.yaml': '\0GITCRYPT\0data',
    'env/qa.yaml': 'app: {name: qa}',
    Makefile: makefile('helm install web ./web -f env/prod.yaml', 'helm install web ./web -f env/qa.yaml'),
  }
  expect(run(files)).toMatchObject({
    exit: 0,
    objects: [{ object: 'Deployment default/qa' }],
    coverage: { leftOut: [{ reason: 'a values file is encrypted' }] },
  })
})

const UNSET_VALUES = [deployment('{{ .Values.app.name }}'), deployment('"{{ .Values.name }}"')]

test.each([
  ['it has no defaults', { 'charts/web/values.yaml': undefined }, 0],
  ['a Helmfile is beside it', { 'helmfile.yaml': 'releases: []' }, 0],
  ['a command passes a file that is not known', { 'deploy.sh': 'helm install web charts/web -f "$VALUES"' }, 0],
  ['a command passes nothing', { 'deploy.sh': 'helm install web charts/web' }, 1],
  ['nothing suggests other values', CONFIRMED, 1],
])('an unset value of a chart, if %s', (_, extra, exit) => {
  for (const template of UNSET_VALUES) {
    const all = { ...chart('charts/web', template), ...chart('charts/db', deployment('db')), ...extra }
    const report = run(Object.fromEntries(Object.entries(all).filter(([, text]) => text !== undefined)))
    expect([report.exit, report.coverage.leftOut.some(({ reason }) => /needs values/.test(reason))]).toEqual([
      exit,
      !exit,
    ])
  }
})

test('unknown values do not excuse an error that no value explains', () => {
  expect(errorsOf(run({ ...chart('web', broken('web')), 'helmfile.yaml': 'releases: []', ...CONFIRMED }))).toHaveLength(
    1,
  )
})

test.each([
  ['title', 0],
  ['titel', 1],
])('an empty field is a gap only if its line reads a blank default: %s', (key, exit) => {
  const files = {
    ...chart('web', deployment(`"{{ .Values.${key} }}"`), 'title: ""'),
    ...chart('db', deployment('db')),
    ...CONFIRMED,
  }
  expect(run(files).exit).toBe(exit)
})

test('a Helmfile counts however the path to the repository is written', () => {
  const inside = {
    ...chart('charts/web', UNSET_VALUES[0]),
    ...chart('charts/db', deployment('db')),
    'helmfile.yaml': 'releases: []',
  }
  const files = Object.fromEntries(Object.entries(inside).map(([path, text]) => [`shop/${path}`, text]))
  for (const path of ['shop', '../shop']) expect(run(files, { paths: [path] }).exit).toBe(0)
})

test('unknown values do not excuse a nil pointer outside .Values', () => {
  const files = { ...chart('web', deployment('{{ .worker.name }}')), 'helmfile.yaml': 'releases: []', ...CONFIRMED }
  expect(errorsOf(run(files))).toMatchObject([{ ruleName: 'helm-render' }])
})

test('the namespace of a chart that Helmfile installs is a guess', () => {
  const service =
    '{apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop}, spec: {selector: {app: web}, ports: [{port: 80}]}}'
  const files = chart('web', `${deployment('web')}---\n${service}`)
  const severities = (all, options) =>
    run(all, { static: false, ...options }).findings.flatMap(({ ruleName, severity }) =>
      ruleName === 'no-endpoints' ? severity : [],
    )
  expect([
    severities(files, { namespace: 'default' }),
    severities({ ...files, 'helmfile.yaml': 'releases: []' }),
  ]).toEqual([['error'], ['warning']])
})

test('such a chart is rendered in the namespace that its workloads name', () => {
  const pod = (name, namespace) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: ${namespace}}, spec: {containers: [{name: a, image: 'acme/a:1'}]}}`
  const configMapOf = (...pods) => {
    const template = [...pods, '{apiVersion: v1, kind: ConfigMap, metadata: {name: agent}}'].join('\n---\n')
    const { objects } = run({ ...chart('agent', template), 'helmfile.yaml': 'releases: []' })
    return objects.map(({ object }) => object).find((title) => title.startsWith('ConfigMap'))
  }
  expect(configMapOf(pod('a', 'monitoring'))).toBe('ConfigMap monitoring/agent')
  expect(configMapOf(pod('a', 'monitoring'), pod('b', 'logging'))).toBe('ConfigMap default/agent')
})
