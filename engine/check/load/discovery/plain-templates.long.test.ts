import { expect, test } from 'vitest'
import { checkFiles } from '../../../../tests/helpers/check-files.ts'
import { allFindings } from '../../report/results/findings.ts'

const deployment = ({ name = 'web', image = 'example.com/web:__TAG__', container = '' } = {}) => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: web
          image: ${image}
          ${container}
`
const BOOLEAN = 'env:\n            - name: LOG_JSON\n              value: true'
const BROKEN = deployment({ container: BOOLEAN })
const OTHER = {
  'other/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: other}\n',
  'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]\n',
}

async function outcomeOf(files) {
  const report = await checkFiles({ ...OTHER, ...files }, '.', '--static')
  const findings = allFindings(report).filter(({ isAdvice }) => !isAdvice)
  return [
    ...findings.map(({ severity, rule, place }) => `${severity} ${rule} in ${place.file}`),
    ...report.skipped.map(({ file, reason }) => `${file} is ${reason}`),
  ]
}

test.each(['web.tmpl', 'web.yaml.tpl', 'web.yaml.template', 'web.yaml.in', 'web.yml.envsubst'])(
  'a fault in %s is an error',
  async (file) => expect(await outcomeOf({ [file]: BROKEN })).toEqual([`error invalid-manifest in ${file}`]),
)

test.each([
  { image: 'example.com/web:${TAG}' },
  { image: 'example.com/web:IMAGE_TAG' },
  { container: 'workingDir: "{{HOME}}"' },
  { name: '__NAME__' },
  { name: 'web-$ENVIRONMENT' },
  { container: 'ports: [{containerPort: HTTP_PORT}]' },
])('the placeholder in %j is no fault', async (fields) =>
  expect(await outcomeOf({ 'web.tmpl': deployment(fields) })).toEqual([]),
)

test('a placeholder for more than a scalar causes no error', async () =>
  expect(await outcomeOf({ 'web.tmpl': deployment({ container: 'resources: __RESOURCES__' }) })).toEqual([
    'warning invalid-manifest in web.tmpl',
  ]))

test('without a known placeholder, only a rejected text may be one', async () => {
  const image = 'example.com/web:1'
  expect(await outcomeOf({ 'web.tmpl': deployment({ image, container: BOOLEAN }) })).toEqual([
    'error invalid-manifest in web.tmpl',
  ])
  expect(await outcomeOf({ 'web.tmpl': deployment({ image, name: '~name~' }) })).toEqual([
    'warning invalid-manifest in web.tmpl',
  ])
})

test.each([
  deployment({ name: '"[[name]]"' }),
  deployment({ name: 'web-%(branch)s' }),
  deployment({ container: 'imagePullPolicy: PULLPOLICY' }),
  deployment({ image: '""' }),
  deployment().replaceAll('{app: web}', '{app: $app}').replace('matchLabels:', 'matchLabels:\n     '),
  'apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\ndata:\n  a: op://vault/db/password\n  b: ${B}\n',
])('a value that something else fills in causes no error (case %#)', async (text) =>
  expect(new Set(await outcomeOf({ 'web.tmpl': text }))).toEqual(new Set(['warning invalid-manifest in web.tmpl'])),
)

test('a placeholder does not excuse the misspelt field that holds it', async () =>
  expect(await outcomeOf({ 'web.tmpl': deployment({ container: 'workdir: __HOME__' }) })).toEqual([
    'error invalid-manifest in web.tmpl',
  ]))

test.each([
  ['web-staging.tmpl', deployment({ container: 'args: [staging]' })],
  ['web.yaml', deployment({ image: 'example.com/web:1.2' })],
])('%s beside a template of the same object is no duplicate', async (file, text) =>
  expect(await outcomeOf({ 'web.yaml.tpl': deployment(), [file]: text })).toEqual([]),
)

test('a pipeline that fills in the template deploys it', async () =>
  expect(
    await outcomeOf({
      'kubefold.yaml': 'apiVersion: kubefold/v1\nkind: Config\nconfirm: [.]',
      'k8s/web.tmpl': BROKEN,
      'deploy.sh': 'kubectl apply -f other/a.yaml\nsed "s/__TAG__/$1/g" k8s/web.tmpl | kubectl apply -f -\n',
    }),
  ).toEqual(['error invalid-manifest in k8s/web.tmpl']))

test.each([
  ['web.example.yaml.tpl', BROKEN],
  ['web.yaml.dist', BROKEN],
  ['logic.tmpl', `{{ if .Web }}\n${BROKEN}{{ end }}\n`],
  ['action.tmpl', deployment({ image: '"web:{{ .Tag }}"' })],
  ['expression.tftpl', deployment({ image: 'web:${var.tag}' })],
  ['lines.tmpl', deployment({ container: '${MORE_FIELDS}' })],
  ['comment.tmpl', deployment({ container: '#__MORE_FIELDS__' })],
  ['key.tmpl', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: flags}\ndata:\n  ${KEY}: a\n'],
  ['secret.yaml.template', 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata:\n  DB_USER: write it here\n'],
  ['app.yaml.tpl', 'apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: __NAME__}\n'],
])('%s must be rendered first', async (file, text) =>
  expect(await outcomeOf({ [file]: text })).toEqual([`${file} is a template of another tool`]),
)
