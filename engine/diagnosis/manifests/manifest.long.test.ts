/** From the text of a manifest to its mistakes. */

import { describe, expect, test } from 'vitest'
import { provenChain } from '../../../tests/diagnosis/evidence.ts'
import { cluster } from '../../index.ts'
import { diagnose } from '../diagnose.ts'
import { answerOf } from '../text/answer.ts'

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
    - name: web
      image: nginx
      env:
        - name: MODE
          value: "fast"
      ports:
        - containerPort: 80
  restartPolicy: Never
`
const SERVICE =
  'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector:\n    app: web\n  ports:\n  - port: 80\n'
const BUDGET =
  'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata:\n  name: web\nspec:\n  selector:\n    app: web\n'
const CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: caches.example.com
spec:
  group: example.com
  scope: Namespaced
  names: { plural: caches, kind: Cache }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { size: { type: integer } } }
`
const CACHE = 'apiVersion: example.com/v1\nkind: Cache\nmetadata:\n  name: a\nspec:\n  size: 1\n'

const WORLD = cluster().world()

const mistakesIn = (text, world = WORLD) =>
  diagnose(world, { type: 'manifest', text }).map(([{ cause }]) => ({ line: cause.line, ...cause.mistake }))

const ENV = '        - name: MODE\n          value: "fast"'

test.each([
  ['      image', '    image', 10, { type: 'indentation', belongsUnder: 'spec.containers[0]', rightSpaces: 6 }],
  ['      image', '        image', 10, { type: 'indentation', spaces: 8, rightSpaces: 6 }],
  ['      ports:\n        -', '  ports:\n    -', 14, { type: 'indentation', readUnder: 'spec', lastLine: 15 }],
  ['  restartPolicy', 'restartPolicy', 16, { type: 'indentation', readUnder: '', belongsUnder: 'spec' }],
  ['    app: web', '  app: web', 6, { type: 'indentation', belongsUnder: 'metadata.labels' }],
  ['  name: web\n  labels:\n    app: web', '  labels:\n    app: web\n    name: web', 6, { belongsUnder: 'metadata' }],
  ['apiVersion', '  apiVersion', 1, { type: 'indentation', rightSpaces: 0 }],
  ['      image', '\timage', 10, { type: 'tab' }],
  ['  name: web', '\u00a0\u00a0name: web', 4, { type: 'unusual-space' }],
  ['image: ', 'image：', 10, { type: 'full-width-colon' }],
  ['    - name: web', '      name: web', 9, { type: 'missing-dash', list: 'spec.containers' }],
  ['containerPort: 80', 'containerPort: 80\n          containerPort: 443', 16, { type: 'missing-dash' }],
  ['          value', '        - value', 13, { type: 'extra-dash', belongsUnder: 'spec.containers[0].env[0]' }],
  ['      image', '    - image', 10, { type: 'extra-dash', belongsUnder: 'spec.containers[0]' }],
  ['    app: web', '    - app: web', 6, { type: 'extra-dash', belongsUnder: 'metadata.labels' }],
  ['- name: web', '-name: web', 9, { type: 'no-space-after-dash' }],
  ['image: ', 'image:', 10, { type: 'no-space-after-colon' }],
  ['- containerPort: 80', '- { containerPort:80 }', 15, { type: 'no-space-after-colon' }],
  ['app: web', 'app:web', 6, { type: 'no-space-after-colon' }],
  ['metadata:', 'metadata', 3, { type: 'missing-colon' }],
  ['image: ', 'image ', 10, { type: 'missing-colon' }],
  ['image: nginx', 'image: "nginx', 10, { type: 'unclosed-quote' }],
  ['"fast"', '"fast', 13, { type: 'unclosed-quote' }],
  ['image: nginx', 'image: nginx\n      args: ["a", "b"', 11, { type: 'unclosed-bracket' }],
  ['"fast"', 'note: fast', 13, { type: 'colon-in-value' }],
  ['"fast"', '*/5 * * * *', 13, { type: 'special-first-character' }],
  ['apiVersion', '```yaml\napiVersion', 1, { type: 'code-fence' }],
  ['nginx', '{{ .Values.image }}', 10, { type: 'template' }],
  ['Never\n', `Never\n${SERVICE}`, 17, { type: 'missing-separator' }],
  ['image: nginx', 'image: nginx\n      image: httpd', 11, { type: 'duplicate-key', earlierLine: 10 }],
  ['"fast"', '1.10', 13, { type: 'wrong-value', found: 'number', expected: 'string', value: '1.10' }],
  ['"fast"', 'yes', 13, { type: 'wrong-value', found: 'boolean', value: 'yes' }],
  ['80', '"80"', 15, { type: 'wrong-value', found: 'string', expected: 'integer' }],
  ['containerPort: 80', '80', 15, { type: 'wrong-value', expected: 'mapping', exampleKey: 'containerPort' }],
  ['image: nginx', 'image: nginx\n      command: sleep 5', 11, { type: 'wrong-value', expected: 'list' }],
  [ENV, '        MODE: fast', 11, { type: 'env-not-list' }],
  [ENV, '        - MODE=fast', 12, { type: 'env-not-list' }],
  [ENV, '        - MODE: fast', 12, { type: 'env-not-list' }],
  ['image:', 'imge:', 10, { type: 'misspelt-field', meant: 'image' }],
  ['containerPort', 'containerport', 15, { type: 'misspelt-field', meant: 'containerPort' }],
  ['apiVersion', 'apiversion', 1, { type: 'misspelt-field', meant: 'apiVersion' }],
  ['Never', 'never', 16, { type: 'misspelt-value', meant: 'Never' }],
  ['Never', 'Never\n  command: [sh]', 17, { type: 'misplaced-field', meant: 'spec.containers' }],
  ['    app: web', '    app: web\n  colour: red', 7, { type: 'unknown-field', parent: 'metadata' }],
  ['kind: Pod', 'kind: pod', 2, { type: 'misspelt-kind', meant: 'Pod' }],
  ['kind: Pod', 'kind: Container', 2, { type: 'unknown-kind', mayBeCustom: false }],
  ['v1', 'apps/v1', 1, { type: 'wrong-api-version', meant: 'v1' }],
  ['apiVersion: v1\n', '', 1, { type: 'missing-header', meant: 'v1' }],
])('%j written as %j', (right, wrong, line, mistake) => {
  const text = POD.replace(right, wrong)
  expect(mistakesIn(text)).toMatchObject([{ line, ...mistake }])
  const saved = cluster()
  saved.run(`cat > pod.yaml <<'END'\n${text.replace('\t', ' ')}END`)
  expect(provenChain(saved.world(), { type: 'manifest', text, path: 'pod.yaml' })).toHaveLength(1)
})

test('the answer names the file, the line and the container', () => {
  const text = POD.replace(/ {6}image[\s\S]*80\n/, '  image: nginx\n')
  const [chain] = diagnose(WORLD, { type: 'manifest', text, path: 'pod.yaml' })
  expect(answerOf(chain, 'en')).toMatchObject({
    cause: 'Line 10 of `pod.yaml`: `image` is indented as a field of `spec`; it belongs to the container above.',
    fix: 'Start line 10 with 6 spaces instead of 2.',
  })
})

test('the two forms of a selector are told apart', () => {
  expect(mistakesIn(BUDGET)).toMatchObject([{ type: 'selector-form', needsMatchLabels: true }])
  const nested = SERVICE.replace('    app', '    matchLabels:\n      app')
  expect(mistakesIn(nested)).toMatchObject([{ type: 'selector-form', needsMatchLabels: false }])
})

test('several mistakes are found, with the lines of the file, whatever ends them', () => {
  const text = `${SERVICE}---\n${POD.replace('  labels', '   labels').replace('value: ', 'value:').replace('ports', 'prots')}`
  for (const variant of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`])
    expect(mistakesIn(variant)).toMatchObject([
      { line: 15, type: 'indentation', lastLine: 15 },
      { line: 23, type: 'no-space-after-colon' },
      { line: 24, type: 'misspelt-field' },
    ])
})

test('the value of a Secret is not repeated', () => {
  const text =
    'apiVersion: v1\nkind: Secret\nmetadata:\n  name: a\ndata:\n  password: hunter2!\nstringData:\n  pin: 73914\n'
  const chains = diagnose(WORLD, { type: 'manifest', text, path: 'secret.yaml' })
  expect(chains).toHaveLength(2)
  expect(JSON.stringify(chains)).not.toMatch(/hunter2|73914|sed/)
})

test.each([
  ['a valid Pod', POD],
  ['comments alone', '# nothing yet\n'],
  ['a patch without required fields', POD.replace('      image: nginx\n', '')],
  [
    'a tab in a block scalar',
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  Makefile: |\n    all:\n    \techo\n',
  ],
  ['a kustomization', 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [a.yaml]\n'],
  ['a custom resource after its definition', `${CRD}---\n${CACHE}`],
])('%s has no mistake', (_name, text) => expect(mistakesIn(text)).toEqual([]))

describe('a custom resource', () => {
  const defined = cluster()
  defined.run(`kubectl apply -f - <<'END'\n${CRD}END`)
  defined.run('kubectl wait --for=condition=Established crd/caches.example.com')

  test('is read with the schema in the cluster', () => {
    expect(mistakesIn(CACHE, defined.world())).toEqual([])
    expect(mistakesIn(CACHE.replace('size', 'sise'), defined.world())).toMatchObject([{ meant: 'size' }])
    expect(mistakesIn(CACHE.replace(': 1', ': "1"'), defined.world())).toMatchObject([{ expected: 'integer' }])
  })

  test('needs its definition, even if a built-in kind has its name', () => {
    for (const text of [CACHE, CACHE.replace('Cache', 'Service')])
      expect(mistakesIn(text)).toMatchObject([{ type: 'unknown-kind', mayBeCustom: true }])
  })
})

test('a document that is too long to search gets the line and the message of the parser', () => {
  const labels = Array.from({ length: 30_000 }, (_, index) => `    label-${index}: x\n`).join('')
  const text = POD.replace('    app: web\n', labels).replace('      image', '     image')
  expect(mistakesIn(text)).toMatchObject([{ line: 30_009, type: 'unreadable' }])
})

test.each(['Secret', 'secret'])("does not repeat a value of a %s from the parser's message", (kind) => {
  const mistakes = mistakesIn(`apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: s\ndata:\n  a: !!int hunter2\n`)
  expect(mistakes).toMatchObject([{ type: 'unreadable', message: 'cannot decode !!str … as a !!int' }])
})
