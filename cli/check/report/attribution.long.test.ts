/** A report names the file, the line and the container that a statement is about. */
import { expect, test } from 'vitest'
import { broken, chart, makefile } from '../../../engine/check/load/deployed/fixtures.ts'
import { allAssumptions, allFindings } from '../../../engine/check/report/results/findings.ts'
import { excerptOf } from '../../../engine/check/report/text/code-frame.ts'
import { applicationLabel } from '../../../engine/check/report/wording/application-label.ts'
import { lineReader } from '../../../engine/check/report/wording/source-lines.ts'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { deployment } from '../../../tests/helpers/check-fixtures.ts'
import { reportText } from './text.ts'

const CONFIRMED = { 'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]' }
const textOf = async (files) =>
  reportText(await checkFiles({ ...files, ...CONFIRMED }, '.', '--static'), { color: false })
const findingOf = async (rule, files, ...flags) =>
  allFindings(await checkFiles(files, '.', ...flags)).find((finding) => finding.rule === rule)
const settings = (value) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\ndata: {a: ${value}}\n`

test('a finding is not said to be in the file that only sets its application apart', async () => {
  const text = await textOf({ 'k8s/a.yaml': settings('a'), 'k8s/b.yaml': settings('b'), 'k8s/web.yaml': broken('web') })
  expect(text).toContain('k8s (variant with a.yaml)')
  expect(text).not.toMatch(/(?:✗|in) k8s\/[ab]\.yaml:? \d/)
})

test('a dot in the name of an Argo CD Application does not make it a variant', () => {
  const name = 'Application argocd/example.com'
  expect(applicationLabel({ type: 'manifests', name, path: 'apps/web', deployedBy: name })).toBe(name)
})

test('a command for staging is no evidence for or against the files for production', async () => {
  const { applications } = await checkFiles(
    {
      'k8s/settings-prod.yaml': settings('a'),
      'k8s/settings-staging.yaml': settings('b'),
      'k8s/web-prod.yaml': deployment({ name: 'live' }),
      'k8s/web-staging.yaml': deployment({ name: 'next' }),
      Makefile: makefile('kubectl apply -f k8s/web-staging.yaml'),
    },
    '.',
    '--static',
  )
  expect(applications.map(({ name, evidence }) => [name, evidence?.type])).toEqual([
    ['k8s/settings-prod.yaml', undefined],
    ['k8s/settings-staging.yaml', 'command'],
  ])
})

test('a value of a --set flag is reported at that flag in the script', async () => {
  const script = 'helm install live ./web \\\n  --set a=1 \\\n  --set branch=main\n'
  const files = { ...chart('web', settings('"{{ .Values.a }}"')), 'deploy.sh': script }
  expect((await findingOf('unread-value', files, '--static')).place).toEqual({ file: 'deploy.sh', line: 3, column: 9 })
})

test('a key that belongs at the top level is not suggested as if it were another name', async () => {
  const files = chart('web', settings('"{{ .Values.size }}{{ .Values.disk.type }}"'), 'disk: {type: ssd}')
  const { fix } = await findingOf('unread-value', files, '--static', '--set', 'disk.size=1')
  expect(fix).toBe('Did you mean the top-level key "size"?')
})

test('a template in crds/ is explained', async () => {
  const definition =
    'kind: CustomResourceDefinition\nmetadata:\n  annotations:\n    {{- toYaml .Values.a }}\n  name: a\n'
  const files = { ...chart('web', settings('a')), 'web/crds/a.yaml': definition }
  expect((await findingOf('invalid-yaml', files, '--static')).fix).toMatch(/^Helm never renders the files in crds\//)
})

const SERVICE = 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  selector: {app: web}\n  ports:\n'

test.each([
  ['unknown-port-name', '  - name: metrics\n    port: 80\n    targetPort: metrics\n', 9],
  ['undeclared-target-port', '  - name: a\n    port: 9121\n    targetPort: 9121\n', 9],
  ['undeclared-target-port', '  - name: a\n    port: 9121\n', 8],
])('%s points at the field that sets the target port (case %#)', async (rule, ports, line) => {
  const files = { 'a.yaml': SERVICE + ports, 'b.yaml': deployment({ container: 'ports: [{containerPort: 80}]' }) }
  expect((await findingOf(rule, files)).place).toMatchObject({ file: 'a.yaml', line })
})

const PROBE = 'livenessProbe: {httpGet: {port: 3000}}, readinessProbe: {httpGet: {port: 3000}}'
const CREDENTIAL = 'env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: db, key: url}}}]'

test.each([
  ['nginx:1.16.0', `${PROBE}, ${CREDENTIAL}`, false],
  ['nginx:1.16.0', PROBE, true],
  ['nginx:1.27', `${PROBE}, ${CREDENTIAL}`, true],
])('only the image of helm create with credentials is a placeholder: %s (case %#)', async (image, container, fails) => {
  const report = await checkFiles(chart('web', deployment({ image, container })), 'web')
  expect(allFindings(report).some(({ rule }) => rule === 'not-ready')).toBe(fails)
  expect(allAssumptions(report).some(({ message }) => message.includes('helm create'))).toBe(!fails)
})

test('a model that is replaced in one container is not said to be replaced in all', async () => {
  const container = `command: [rake], ${CREDENTIAL}`
  const report = await checkFiles({ 'a.yaml': deployment({ image: 'nginx:1.27', container }) }, '.')
  expect(
    allAssumptions(report)
      .map(({ message }) => message)
      .join(),
  ).toContain('only in container "main"')
})

test('the errors of the verdict are related to the fewer blocks', async () => {
  const names = [...'abcdefghijkl']
  const files = Object.fromEntries(names.map((name) => [`${name}/web.yaml`, broken(name)]))
  const text = await textOf({ ...files, 'z/a.yaml': settings('[]') })
  expect(text).toContain('The 13 errors have 2 causes.')
  expect(text).toContain('Failed: 13 errors')
})

test('workloads of one name are named once', async () => {
  const daemons = deployment().replace('kind: Deployment', 'kind: DaemonSet').replace('  replicas: 2\n', '')
  const monitor = `apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {name: web}
spec: {selector: {matchLabels: {app: web}}, podMetricsEndpoints: [{port: metrics}]}`
  const files = { 'a.yaml': [deployment(), daemons, monitor].join('---\n') }
  expect((await findingOf('unknown-monitor-port', files, '--static')).message).toContain('Pods of "web" declare')
})

test('lines of which masking leaves nothing are not quoted', () => {
  const finding = { rule: 'unread-value', message: '', place: { file: 'deploy.sh', line: 2, column: 9 } }
  const script = 'helm install live ./web \\\n  --set branch=main\n'
  expect(
    excerptOf(
      finding,
      lineReader(() => script, { findings: [finding] }),
    ),
  ).toBeUndefined()
})

const WORKLOAD = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  FIELD
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "example.com/web:1"}]}
`

test.each([
  [
    'a misplaced key whose value is filled in',
    'priorityClassName: {{ .Values.class }}',
    'class: important',
    /templates.*:5$/,
  ],
  [
    'a misplaced key whose block is filled in',
    'tolerations: {{ toJson .Values.more }}',
    'more: [{key: a}]',
    /templates.*:5$/,
  ],
  [
    'a wrong key that the values have',
    'strategy: {{ toJson .Values.strategy }}',
    'strategy: {typo: Recreate}',
    /values.yaml:1$/,
  ],
  ['a wrong value of a correct key', 'replicas: {{ .Values.replicas }}', 'replicas: -1', /values.yaml:1$/],
])('in a chart, %s is reported where it can be corrected', async (_title, field, values, expected) => {
  const files = { ...chart('web', WORKLOAD.replace('FIELD', field), values), ...CONFIRMED }
  const { place } = await findingOf('invalid-manifest', files, '--static')
  expect(`${place.file}:${place.line}`).toMatch(expected)
})
