import { expect, test } from 'vitest'
import { pipelineOf, summaryOf } from './fixtures.ts'

const skaffold = (fields) => `apiVersion: skaffold/v4beta6\nkind: Config\n${fields}`

test.each([
  ['bin/ship', '#!/usr/bin/env bash\nkubectl apply -f k8s', 'k8s'],
  ['bin/ship', '#!/usr/bin/env python3\nkubectl apply -f k8s', ''],
  ['README.md', '```sh\nkubectl apply -f k8s\n```', ''],
  ['package.json', '{"scripts": {"deploy": "npm run build && kubectl apply -f k8s"}}', 'k8s'],
  [
    'justfile',
    'ns := "shop"\n\nship e="dev": build\n  @kubectl apply -k overlays/{{ e }} -n {{ns}}',
    'overlays/dev -n shop; overlays/prod -n shop guess',
  ],
  [
    'Jenkinsfile',
    'environment { NS = "shop" }\n// sh "kubectl apply -f a"\nsh """\n  kubectl apply -f k8s -n ${env.NS}\n"""',
    'k8s -n shop',
  ],
  ['Jenkinsfile', "dir('overlays/dev') { sh(script: 'kubectl apply -k .') }", 'overlays/dev'],
  ['deploy.ps1', '$ns = "shop"\nif ($a) {\n  kubectl apply -f .\\k8s\\web.yaml `\n -n $ns\n}', 'k8s/web.yaml -n shop'],
  ['scripts/ship.py', 'run(["kubectl", "apply", "-f", "k8s", "-n", ns])\nprint("kubectl apply -f a")', 'k8s'],
  ['scripts/ship.py', 'command = ["helm", "install", "api", "charts/api"]', 'charts/api as api -f ?'],
  [
    'deploy.ps1',
    'if ($a) {\n $e = "dev"\n} else {\n $e = "prod"\n}\nkubectl apply -k overlays/$e',
    'overlays/dev guess; overlays/prod guess',
  ],
  ['Jenkinsfile', "sh 'helm install api charts/api ' + flags", 'charts/api as api -f ?'],
  ['scripts/ship.js', 'execSync(`kubectl apply -k overlays/${stage}`)', 'overlays/dev guess; overlays/prod guess'],
  [
    'infra/main.tf',
    'resource "helm_release" "a" {\n  set {\n    name = "b"\n  }\n  name = "api"\n  chart = "${path.module}/../charts/api"\n}\n' +
      'resource "kubernetes_secret_v1" "b" {\n  metadata {\n    name = "db"\n    namespace = var.ns\n  }\n}',
    'charts/api as api -f ?; Secret db',
  ],
  ['skaffold.yaml', skaffold(''), 'k8s/db.yaml,k8s/web.yaml -R'],
  [
    'skaffold.yaml',
    skaffold('manifests: {rawYaml: [k8s/web.yaml]}\ndeploy: {kubectl: {defaultNamespace: shop}}'),
    'k8s/web.yaml -n shop -R',
  ],
  [
    'skaffold.yaml',
    skaffold(
      'deploy: {kustomize: {paths: [overlays/dev]}}\nprofiles:\n- patches: [{path: /deploy/kustomize/paths/0, value: overlays/prod}]',
    ),
    'overlays/dev; overlays/prod',
  ],
  [
    'skaffold.yaml',
    skaffold(
      'deploy: {helm: {releases: [{name: api, chartPath: charts/api, setValues: {a: {b: 1}}, setValueTemplates: {tag: "{{.TAG}}"}}]}}',
    ),
    'charts/api as api a.b=1 tag=?',
  ],
  [
    'Tiltfile',
    "k8s_yaml(['k8s/web.yaml', kustomize('overlays/dev')])\n# k8s_yaml('k8s/db.yaml')",
    'overlays/dev; k8s/web.yaml',
  ],
  ['Tiltfile', "yaml = helm('charts/api', name='api', set=['a=1'])\nk8s_yaml(yaml)", 'charts/api as api a=1'],
  ['Tiltfile', "for n in ['web', 'db']:\n  k8s_yaml('k8s/' + n + '.yaml')", 'k8s/web.yaml; k8s/db.yaml'],
  ['Tiltfile', "k8s_yaml(local('helm template ui charts/ui'))", 'charts/ui as ui'],
  [
    'Tiltfile',
    "helm_resource('api', 'charts/api', namespace='shop', flags=['--set', 'a=1'])",
    'charts/api as api -n shop a=1',
  ],
  [
    'Tiltfile',
    "namespace_create('shop')\nk8s_yaml(secret_from_dict('db', namespace='shop'))",
    'Namespace shop; Secret shop/db',
  ],
])('%s: %j', (path, text, expected) => expect(summaryOf({ [path]: text })).toBe(expected))

const lines = (count, line) => Array.from({ length: count }, (_, at) => line(at)).join('\n')
const APPLY = 'kubectl apply -f k8s'

test.each([
  ['a variable that doubles', 'a.sh', `A=a\n${lines(60, () => 'A=$A$A')}\n${APPLY}`],
  ['a file that doubles', 'a.sh', `echo a > f\n${lines(60, () => 'cat f f > f')}\n${APPLY}`],
  ['nested loops', 'a.sh', `${lines(12, () => 'for a in {1..9}; do')}\n:\n${lines(12, () => 'done')}\n${APPLY}`],
  ['functions that multiply', 'a.sh', `${lines(30, (at) => `f${at}() { ${`f${at + 1}; `.repeat(9)}}`)}\nf0\n${APPLY}`],
  ['nested wrappers', 'a.sh', `${'xargs '.repeat(400)}true\n${APPLY}`],
  [
    'Make variables that double',
    'Makefile',
    `${lines(20, (at) => `V${at} = ${`$(V${at + 1})`.repeat(9)}`)}\na:\n\t${APPLY} $(V0)`,
  ],
  [
    'CI variables that double',
    '.gitlab-ci.yml',
    `env:\n${lines(60, (at) => `  V${at + 1}: $V${at}$V${at}`)}\nscript: ${APPLY}`,
  ],
  ['Tilt variables that double', 'Tiltfile', `${lines(60, () => 'a = [a, a]')}\nk8s_yaml('k8s')`],
])('a file that reaches a limit may deploy anything: %s', (_, path, text) =>
  expect(pipelineOf({ [path]: text }).commands).toMatchObject([{ type: 'manifests', hasUnknownPath: true }]),
)

test.each([
  ['a.sh', `f() { f; }; f; . ./a.sh; ./a.sh; while true; do ${APPLY}; done`],
  ['a.sh', `${lines(200, (at) => `if a; then V${at}=1; fi`)}\n${APPLY}`],
  ['Makefile', `include Makefile\na: b\n\t$(MAKE) a\nb: a\n\t${APPLY}`],
  ['.gitlab-ci.yml', `a: {extends: a, script: ${APPLY}}`],
])('recursion and many branches stay within the limit: %s', (path, text) =>
  expect(summaryOf({ [path]: text })).toBe('k8s'),
)

const INSTALL = 'helm install api charts/api --set dsn=app/'

test.each([
  [{ 'a.sh': `DB_PASSWORD=hunter2\n${INSTALL}$DB_PASSWORD` }],
  [{ 'a.sh': `${INSTALL}\${DB_PASSWORD:-hunter2}` }],
  [{ Makefile: `DB_PASSWORD = hunter2\na:\n\t${INSTALL}$(DB_PASSWORD)` }],
  [{ '.github/workflows/a.yml': `env: {DB_PASSWORD: hunter2}\nrun: ${INSTALL}\${{ env.DB_PASSWORD }}` }],
  [{ justfile: `password := "hunter2"\na:\n  ${INSTALL}{{password}}` }],
  [{ Tiltfile: `token = 'hunter2'\nlocal('${INSTALL}' + token)` }],
  [{ '.gitignore': '.env', '.env': 'DB=hunter2', 'a.sh': `. ./.env\n${INSTALL}$DB` }],
  [{ '.gitignore': '.env', '.env': 'DB=hunter2', Makefile: `include .env\na:\n\t${INSTALL}$(DB)` }],
])('a credential does not reach a value through a variable: %j', (contents) =>
  expect(summaryOf(contents)).toBe('charts/api as api dsn=?'),
)
