import { expect, test } from 'vitest'
import { PLACE, SECRETS } from '../../model/fixtures.ts'
import { maskSource } from './mask-source.ts'

const shown = (file, text) => maskSource(file, text, SECRETS).lines.join('\n')

test.each([
  ['image: web # note', 'image: web'],
  ['password: abc', 'password: ***'],
  ['password: true', 'password: true'],
  ['password: null', 'password: null'],
  ['password: ""', 'password: ""'],
  ['password: $(FROM_ENV)', 'password: $(FROM_ENV)'],
  ['password: [abc]', 'password: [***]'],
  ['password: {abc}', 'password: {***}'],
  ['password: | # note\n  abc\n  def', 'password: |\n  ***\n  ***'],
  ['password: !abc', 'password: ***'],
  ['password: &abc', 'password: ***'],
  ['a: &x abc\npassword: *x', 'a: &x ***\npassword: *x'],
  ['a: &x abc\nb: *x', 'a: &x abc\nb: *x'],
  ['a: &shared abc\nb: *shraed', 'a: &shared abc\nb: *shraed'],
  ['a: &one abc\nb: *other', 'a: *** abc\nb: ***'],
  ['a: !!str 1', 'a: !!str 1'],
  ['hunter2: a', '***: a'],
  ['a: "use hunter2 here"', 'a: "use *** here"'],
  ['a: "use\\thunter2"', 'a: ***'],
  ['a: "one\\ttwo"', 'a: "one\\ttwo"'],
  ['a: |\n\n  use hunter2\n  next', 'a: |\n\n  use ***\n  next'],
  ['a: >\n  use hunter2\n  next', 'a: >\n  ***\n  ***'],
  ['run: helm install --set a=b --set c=1', 'run: helm install --set a=*** --set c=1'],
  ['args: [--password, abc, def]', 'args: [--password, ***, def]'],
  ['args: [--password, --verbose]', 'args: [--password, --verbose]'],
  [
    'env: [{name: PASSWORD, value: abc}, {name: MODE, value: abc}]',
    'env: [{name: PASSWORD, value: ***}, {name: MODE, value: abc}]',
  ],
  ['last-applied-configuration: abc', 'last-applied-configuration: ***'],
  ['data: {a: b}', 'data: {a: ***}'],
  ['variables: {a: b}', 'variables: {a: ***}'],
  ['kind: ConfigMap\ndata: {a: b}', 'kind: ConfigMap\ndata: {a: b}'],
  ['spec: {values: {a: b, c: 1, d: [e]}}', 'spec: {values: {a: ***, c: 1, d: [***]}}'],
  ['patch: |\n  - {op: add, path: /a, value: b}', 'patch: |\n  - {op: add, path: /a, value: ***}'],
  ['patch: "a: b"', 'patch: ***'],
  ['values.yaml: |\n  a: b', 'values.yaml: |\n  a: ***'],
  [
    'spec: {source: {helm: {parameters: [{name: a, value: b}]}}}',
    'spec: {source: {helm: {parameters: [{name: a, value: ***}]}}}',
  ],
  [
    'spec:\n  source:\n    helm:\n      values: |\n        a: b',
    'spec:\n  source:\n    helm:\n      values: |\n        a: ***',
  ],
  ['a: [b', 'a: ***'],
  ['a: b\n---\nkind: Secret\ndata: {a: b}\n---\nc: 1', 'a: b\n---\n\n\n---\nc: 1'],
])('a manifest is quoted without credentials and comments (case %#)', (text, expected) => {
  expect(maskSource('app.yaml', `apiVersion: v1\n${text}`, SECRETS).lines.slice(1).join('\n')).toEqual(expected)
})

test.each([
  ['values.yaml', 'a: b\nc: 1\npassword: 1', 'a: ***\nc: 1\npassword: ***'],
  ['values.yaml', 'patch: |\n  a: b', 'patch: |\n  ***'],
  ['values.yaml', 'abc', '***'],
  ['kustomization.yaml', 'a: b', 'a: b'],
  ['app.env', 'A=b', ''],
  ['app.yaml', 'kind: Pod', 'kind: ***'],
  ['app.yaml', 'metadata: {name: a}', 'metadata: {name: ***}'],
  ['app.yaml', 'kind: Pod\nmetadata: {name: a}', 'kind: Pod\nmetadata: {name: a}'],
  ['base.json', 'kubefoldBaseline: 1\na: b', 'kubefoldBaseline: 1\na: b'],
  ['values.yaml', 'a: "{{ .b }}"', 'a: ***'],
])('a file of an unknown type is treated as chart values (case %#)', (file, text, expected) => {
  expect(shown(file, text)).toEqual(expected)
})

test.each([
  ['password: {{ .Values.a }}', 'password: {{ .Values.a }}'],
  ['password: "{{ .Values.a }}"', 'password: "{{ .Values.a }}"'],
  ['password: {{ default "abc" .Values.a }}', 'password: {{ default *** .Values.a }}'],
  ['password: {{ include "name" . }}', 'password: {{ include "name" . }}'],
  ['{{/* note */}}\na: 1', '\na: 1'],
  ['apiVersion: v1\na: |\n  hunter2 {{ .b }}', 'apiVersion: v1\na: |\n  ***'],
  ['apiVersion: v1\na: x-{{ .b }}', 'apiVersion: v1\na: x-{{ .b }}'],
])('a template action is quoted unless it holds a literal (case %#)', (text, expected) => {
  expect(shown('templates/app.yaml', text)).toEqual(expected)
})

test.each([
  ['{{ default "abc" .Values.a | qoute }}', '{{ default *** .Values.a | qoute }}'],
  ["{{ default 'abc' .Values.a }}", '{{ default *** .Values.a }}'],
  ['{{ default abc .Values.a }}', '{{ default *** .Values.a }}'],
  ['{{ $a := "abc" }}', '{{ $a := *** }}'],
  ['{{ printf "db://bob:abc@%s" .a }}', '{{ printf *** .a }}'],
  ['{{ printf "%s-%s" .a .b }}', '{{ printf "%s-%s" .a .b }}'],
  ['{{ required "set a" (index .Values "a") }}', '{{ required "set a" (index .Values "a") }}'],
])('a helper is quoted without its literals: %s', (text, expected) => {
  expect(shown('templates/_helpers.tpl', text)).toEqual(expected)
})

const doubted = (text) => maskSource('app.yaml', `apiVersion: v1\n${text}`, SECRETS, [1])

test.each([
  ['env: [{name: HOOK, value: abc, valu: x}]', 'env: [{name: HOOK, value: ***, valu: ***}]'],
  [
    'spec: {data: {image: abc}, values: {image: abc}, type: abc}',
    'spec: {data: {image: ***}, values: {image: ***}, type: ***}',
  ],
  ['literal: [hook=abc]', 'literal: [***]'],
  ['literal:\n- hook=a: b', 'literal:\n- ***: ***'],
  ['restart: always\nreplicas: -1\nmemory: 1Gi\nport: 8080', 'restart: always\nreplicas: -1\nmemory: 1Gi\nport: 8080'],
  [
    'spec: {values: {loadBalancerIP: 10.0.0.1, host: 10.0.0.1}}',
    'spec: {values: {loadBalancerIP: 10.0.0.1, host: ***}}',
  ],
  [
    'loadBalancerIp: "2001:db8::1"\npodCIDR: 10.0.0.0/8\nzip: 10.0.0.1\nip: cafe',
    'loadBalancerIp: "2001:db8::1"\npodCIDR: 10.0.0.0/8\nzip: ***\nip: ***',
  ],
  ['env: [HOOK=abc, ABCD==]', 'env: [HOOK=***, ***]'],
  ['spec: {version: 1.2.3, sourceRef: {kind: A, name: b}}', 'spec: {version: 1.2.3, sourceRef: {kind: A, name: b}}'],
  [
    'resources: [https://abc@a.example/b, ssh://git@a.example/b]',
    'resources: [https://***@a.example/b, ssh://git@a.example/b]',
  ],
  ['resources: [a.yaml]', 'resources: [a.yaml]'],
  ['postBuild: {substitute: [{name: A, value: b}]}', 'postBuild: {substitute: [{name: A, value: ***}]}'],
  ['pin: 8080\npassword: 123', 'pin: ***\npassword: ***'],
  ['restart: always\n a: b', 'restart: always\n a: ***'],
  ['a: b\n---\napiVersion: v1\na: b', 'a: ***\n---\napiVersion: v1\na: b'],
])('a document that was not understood keeps its keys, names and plain settings (case %#)', (text, expected) => {
  expect(doubted(text).lines.slice(1).join('\n')).toEqual(expected)
})

test.each([
  ['{policy: Alwys, hook: Alw, password: Alwys}', 'value: "Alwys"', '{policy: Alwys, hook: ***, password: ***}'],
  ['size: 70000', 'Invalid value: 70000: too large', 'size: 70000'],
  ['hook: postgres', 'the chart postgres has no value "hook"', 'hook: ***'],
  ['a: b\nhook: postgres', 'container "postgres" is invalid', 'a: ***\nhook: ***'],
  ['policy: >- # note\n  Alwys', 'value: "Alwys"', 'policy: >-\n  ***'],
])('a withheld value is shown if a message about its line quotes it: %j', (text, message, expected) => {
  const { lines } = doubted(`spec:\n${text.replace(/^/gm, ' ')}`).forFinding({ message, place: { ...PLACE, line: 3 } })
  expect(lines.slice(2).map((line) => line.slice(1).trimEnd())).toEqual(expected.split('\n'))
})

test('the data of a ConfigMap from which Flux reads values is treated as chart values', () => {
  const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: chart-values}\n'
  expect(shown('app.yaml', `${head}data: {a: b}`)).toEqual(`${head}data: {a: ***}`)
})

const notUnderstood = (file, text, secrets = SECRETS) => maskSource(file, text, secrets, [1]).lines.join('\n')

test.each([
  ['kustomization.yaml', 'namespace: shop'],
  ['kustomization.yaml', 'resources:\n- https://example.com/acme/web//deploy?ref=v1.2.0'],
  ['kustomization.yaml', 'configMapGenerator:\n- behavior: merge'],
  ['kustomization.yaml', 'secretGenerator:\n- type: Opaque'],
  ['app.yaml', 'apiVersion: v1\nspec: {ingressClassName: nginx, image: acme/web:1, redis: {image: acme/redis:7}}'],
  ['crds/a.yaml', 'apiVersion: v1\nkind: CustomResourceDefinition\nmetadata:\n  {{- with .Values.a }}'],
  ['Chart.yaml', 'name: shop\ndependencies:\n- {name: db, alias: main, condition: db.enabled}'],
  ['app.yaml', 'apiVersion: v1\ncontainers:\n- {command: [wget], volumeMounts: [{mountPath: /data}]}'],
  ['app.yaml', 'apiVersion: v1\nspec: {interval: 1m0s, ports: [{protocol: TCP}]}'],
])('a document that was not understood shows its structure (case %#)', (file, text) => {
  expect(notUnderstood(file, text)).toBe(text)
})

test.each([
  ['kustomization.yaml', 'resources:\n- https://example.com/web?token=sesame'],
  ['kustomization.yaml', 'resources:\n- https://example.com/web?ref=v1&key=sesame'],
  ['kustomization.yaml', 'resources:\n- https://sesame@example.com/web?ref=v1'],
  ['kustomization.yaml', 'helmCharts:\n- valuesInline: {namespace: sesame, volumeMounts: [{mountPath: sesame}]}'],
  ['values.yaml', 'name: sesame\ndependencies: [{name: sesame}]'],
  ['app.yaml', 'apiVersion: v1\nstringdata: {mountPath: sesame, namespace: sesame, key: sesame}'],
  ['app.yaml', 'apiVersion: v1\ncontainers:\n- command: [login, sesame]'],
  ['app.yaml', 'apiVersion: v1\ncontainers:\n- command: [login sesame]'],
])('what only looks like structure stays masked (case %#)', (file, text) => {
  expect(notUnderstood(file, text)).not.toContain('sesame')
})

test('indentation is shown although a file in a Secret contains the same', () => {
  const secrets = { ...SECRETS, mask: (text) => (text === ':\n        - ' ? '***' : text) }
  const text = 'apiVersion: v1\nargs:\n        - serve'
  expect(maskSource('app.yaml', text, secrets).lines.join('\n')).toBe(text)
})

test('the name of a dependency is shown although a password is the same word', () => {
  const secrets = { ...SECRETS, mask: (text) => text.replace('postgres', '***') }
  expect(notUnderstood('Chart.yaml', 'dependencies:\n- name: postgres', secrets)).toContain('name: postgres')
})

test('a Config shows its image rules, but not its variables', () => {
  const config = 'kind: Config\nimages: [{match: acme/web, listens: [8080]}]\nvariables: {A: abc}'
  expect(shown('kubefold.yaml', config)).toBe(config.replace('abc', '***'))
})

const checkWith = (item) => `apiVersion: kubefold/v1\nkind: Check\nspec:\n  expect:\n  - ${item}`

test.each([
  ["never: can('user:a', 'get', 'secrets')"],
  ['name: nobody reads the password'],
  ['always: object.spec.automountServiceAccountToken == false'],
  ['always: "object.spec.automountServiceAccountToken == false"'],
  ["always: a.data.token == b.data.token && a.metadata.name == 'web'"],
  ["always: a.data.password == 'abc'", 'always: a.data.password =***'],
  ["always: a.token == null || a.password == 'abc.def'", 'always: a.token == null || a.password =***'],
  ["always: a.data.password == base64.encode(b'abc')", 'always: a.data.password =***'],
  ["always: a.data.b == 'hunter2'", "always: a.data.b == '***'"],
  ["always: answers('http://me:abc@web/')", "always: answers('http://me:***@web/')"],
])('the expectation %s hides only secrets in a valid Check', (item, expected = item) => {
  expect(maskSource('check.yaml', checkWith(item), SECRETS).lines.at(-1)).toBe(`  - ${expected}`)
})

test.each([
  ['always: "object.spec.automountServiceAccountToken == false"'],
  ['always: pods.all(p, p.spec.containers.size() <= 2'],
  ["never: can('user:a', 'get', 'secrets')", 'never: can(…'],
  ["always: anwsers('http://web/')", 'always: anwsers(…'],
  [`always: "e.name != 'PASSWORD || e.value != 'abc'"`, 'always: "e.name != …"'],
  ["always: 'e.value != ''abc'''", "always: 'e.value != …'"],
  ['always: e.value != "abc"', 'always: e.value != …'],
  ["always: e.value != b'abc'", 'always: e.value != …'],
  ['always: e.value != abc', 'always: e.value != …'],
  ['always: int(e.value) != 4711', 'always: int(e.value) != …'],
  ['always: true // abc.def', 'always: true …'],
  ["always: | # abc\n      e.value in ['abc',\n      'def']", 'always: |\n      e.value in […\n      …'],
  ['name: nobody reads abc', 'name: …'],
])('in an invalid Check, the expectation %j is shown only up to its first literal', (item, expected = item) => {
  expect(maskSource('check.yaml', checkWith(item), SECRETS, [5]).lines.join('\n')).toBe(checkWith(expected))
})

test.each([
  [checkWith('alwys: abc'), '  - alwys: ***'],
  [checkWith('always: abc').replace('Check', 'Widget'), '  - always: ***'],
])('other text of %j is still withheld if it was not understood', (text, expected) => {
  expect(maskSource('check.yaml', text, SECRETS, [5]).lines.at(-1)).toBe(expected)
})
