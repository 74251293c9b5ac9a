import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { deployment } from '../../load/discovery/fixtures.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { REMOTE_ROOT } from '../../model/files/remote-source.ts'
import {
  BUDGET,
  PRE_STOP,
  PROBE,
  patchOf,
  REPLICAS,
  SPREAD,
  set,
  textsOf,
  transcriptOf,
  workloadOf,
} from './fixtures.ts'
import { buildOf } from './kustomize-build.ts'
import { mergeFileChanges } from './merge.ts'
import { patchFor } from './patch-for.ts'

const BASE = {
  'base/kustomization.yaml': 'resources:\n- deployment.yaml\n',
  'base/deployment.yaml': deployment('web').trimEnd().concat('\n'),
}

const overlay = (fields = '', more = {}) => ({
  ...BASE,
  'prod/kustomization.yaml': `resources:\n  - ../base\n${fields}`,
  ...more,
})

const TRANSFORMED = 'namePrefix: prod-\nnameSuffix: -v2\nnamespace: shop\ncommonLabels:\n  env: prod\n'

const ALL = [REPLICAS, PROBE, PRE_STOP, SPREAD, BUDGET]

test('a base in the checked paths is edited, without the names and labels of the overlay', () => {
  expect(transcriptOf(patchOf(overlay(TRANSFORMED), ALL, ['prod'], ['.']))).toMatchInlineSnapshot(`
    "--- base/deployment.yaml
    +++ base/deployment.yaml
    @@ -3,11 +3,25 @@
     metadata:
       name: web
     spec:
    -  replicas: 1
    +  replicas: 3
       selector: {matchLabels: {app: web}}
       template:
         metadata: {labels: {app: web}}
         spec:
    +      topologySpreadConstraints:
    +      - maxSkew: 1
    +        topologyKey: kubernetes.io/hostname
    +        whenUnsatisfiable: ScheduleAnyway
    +        labelSelector:
    +          matchLabels:
    +            app: web
           containers:
           - name: main
             image: nginx:1.27
    +        readinessProbe:
    +          tcpSocket:
    +            port: 80
    +        lifecycle:
    +          preStop:
    +            sleep:
    +              seconds: 5
    --- /dev/null
    +++ base/pdb.yaml
    @@ -0,0 +1,9 @@
    +apiVersion: policy/v1
    +kind: PodDisruptionBudget
    +metadata:
    +  name: web
    +spec:
    +  maxUnavailable: 1
    +  selector:
    +    matchLabels:
    +      app: web
    --- base/kustomization.yaml
    +++ base/kustomization.yaml
    @@ -1,2 +1,3 @@
     resources:
     - deployment.yaml
    +- pdb.yaml
    "
  `)
})

test('a base outside the checked paths is patched in the overlay', () => {
  expect(transcriptOf(patchOf(overlay(TRANSFORMED), ALL, ['prod']))).toMatchInlineSnapshot(`
    "--- prod/kustomization.yaml
    +++ prod/kustomization.yaml
    @@ -1,7 +1,13 @@
     resources:
       - ../base
    +  - web-pdb.yaml
    +replicas:
    +  - name: web
    +    count: 3
     namePrefix: prod-
     nameSuffix: -v2
     namespace: shop
     commonLabels:
       env: prod
    +patches:
    +  - path: web-deployment-patch.yaml
    --- /dev/null
    +++ prod/web-deployment-patch.yaml
    @@ -0,0 +1,24 @@
    +apiVersion: apps/v1
    +kind: Deployment
    +metadata:
    +  name: web
    +spec:
    +  template:
    +    spec:
    +      topologySpreadConstraints:
    +        - maxSkew: 1
    +          topologyKey: kubernetes.io/hostname
    +          whenUnsatisfiable: ScheduleAnyway
    +          labelSelector:
    +            matchLabels:
    +              app: web
    +              env: prod
    +      containers:
    +        - name: main
    +          readinessProbe:
    +            tcpSocket:
    +              port: 80
    +          lifecycle:
    +            preStop:
    +              sleep:
    +                seconds: 5
    --- /dev/null
    +++ prod/web-pdb.yaml
    @@ -0,0 +1,9 @@
    +apiVersion: policy/v1
    +kind: PodDisruptionBudget
    +metadata:
    +  name: web
    +spec:
    +  maxUnavailable: 1
    +  selector:
    +    matchLabels:
    +      app: web
    "
  `)
})

const MERGE_PATCH = 'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: 1 # Few.\n'
const JSON_PATCH = '- op: replace\n  path: /spec/replicas\n  value: 1\n'
const TARGET = '  target: {kind: Deployment}\n'
const inline = (text) => `patches:\n- patch: |-\n${text.replace(/^(?=.)/gm, '    ')}`

test.each([
  ['a replicas entry', 'replicas:\n- name: web\n  count: 1\n', {}, 'prod/kustomization.yaml'],
  ['a patch file', 'patches:\n- path: p.yaml\n', { 'prod/p.yaml': MERGE_PATCH }, 'prod/p.yaml'],
  ['patchesStrategicMerge', 'patchesStrategicMerge: [p.yaml]\n', { 'prod/p.yaml': MERGE_PATCH }, 'prod/p.yaml'],
  ['a JSON patch', `patches:\n- path: p.yaml\n${TARGET}`, { 'prod/p.yaml': JSON_PATCH }, 'prod/p.yaml'],
  ['an inline patch', inline(MERGE_PATCH), {}, 'prod/kustomization.yaml'],
  ['an inline JSON patch', inline(JSON_PATCH) + TARGET, {}, 'prod/kustomization.yaml'],
  [
    'a component',
    'components: [../ha]\n',
    {
      'ha/kustomization.yaml': `apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n${inline(MERGE_PATCH)}`,
    },
    'ha/kustomization.yaml',
  ],
])('%s that overrides the field is edited', (_, fields, more, path) => {
  const repository = overlay(fields, more)
  expect(textsOf(patchOf(repository, [REPLICAS], ['prod'], ['.']))).toEqual({
    [path]: repository[path].replace(': 1', ': 3'),
  })
})

test('a patch for a later container keeps the order of the containers', () => {
  const repository = overlay('', {
    'base/deployment.yaml': `${BASE['base/deployment.yaml']}      - {name: proxy, image: envoy}\n`,
  })
  const probe = set('spec.template.spec.containers[1].readinessProbe', { tcpSocket: { port: 80 } })
  expect(transcriptOf(patchOf(repository, [probe], ['prod']))).toMatchInlineSnapshot(`
    "--- /dev/null
    +++ prod/web-deployment-patch.yaml
    @@ -0,0 +1,5 @@
    +- op: add
    +  path: /spec/template/spec/containers/1/readinessProbe
    +  value:
    +    tcpSocket:
    +      port: 80
    --- prod/kustomization.yaml
    +++ prod/kustomization.yaml
    @@ -1,2 +1,7 @@
     resources:
       - ../base
    +patches:
    +  - path: web-deployment-patch.yaml
    +    target:
    +      kind: Deployment
    +      name: web
    "
  `)
})

test('a change that two overlays need is made once', () => {
  const repository = overlay(TRANSFORMED, { 'test/kustomization.yaml': 'resources: [../base]\nnamePrefix: test-\n' })
  const prod = patchOf(repository, ALL, ['prod'], ['.'])
  const other = patchOf(repository, [PROBE, BUDGET], ['test'], ['.'])
  expect(mergeFileChanges(memoryFiles(repository, '/repo'), [...prod.files, ...other.files]).files).toEqual(prod.files)
})

test('a field that a replacement sets gets a rendered diff', () => {
  const replacement =
    'replacements:\n- source: {kind: Deployment, fieldPath: metadata.name}\n  targets: [{select: {kind: Deployment}, fieldPaths: [spec.strategy.type], options: {create: true}}]\n'
  expect(patchOf(overlay(replacement), [set('spec.strategy.type', 'RollingUpdate')], ['prod'], ['.'])).toMatchObject({
    type: 'rendered',
    reason: 'no edit of the kustomization prod builds the changed objects',
  })
})

test('the diff of a kustomization that generates a Secret shows the change, and no other line', () => {
  const repository = overlay('secretGenerator:\n- {name: a, literals: [password=hunter22]}\n')
  expect(transcriptOf(patchOf(repository, [REPLICAS], ['prod']))).toMatchInlineSnapshot(`
    "--- prod/kustomization.yaml
    +++ prod/kustomization.yaml
    @@ -1,4 +1,7 @@
     ***
     ***
    +replicas:
    +  - name: web
    +    count: 3
     ***
     ***
    "
  `)
})

const flux = (spec) => `apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: flux-system, namespace: flux-system}
spec: {interval: 1m, url: "https://git.example/shop", ref: {branch: main}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: web, namespace: flux-system}
spec: {interval: 1m, prune: true, sourceRef: {kind: GitRepository, name: flux-system}, path: ./base, targetNamespace: shop, ${spec}}
`

test.each([
  ['a kustomization', BASE, ['base/deployment.yaml', 'base/pdb.yaml', 'base/kustomization.yaml']],
  ['plain files', { 'base/deployment.yaml': deployment('web') }, ['base/deployment.yaml']],
])('what Flux deploys from %s is edited', (_, source, paths) => {
  const texts = textsOf(patchOf({ ...source, 'cluster/web.yaml': flux('') }, [REPLICAS, BUDGET]))
  expect(Object.keys(texts)).toEqual(paths)
  expect(Object.values(texts).join()).not.toContain('namespace')
})

test('a field that Flux overrides is not edited in the source', () => {
  const repository = { ...BASE, 'cluster/web.yaml': flux(`patches: [{patch: ${JSON.stringify(MERGE_PATCH)}}]`) }
  expect(patchOf(repository, [REPLICAS])).toMatchObject({
    reason: 'Kustomization flux-system/web may override spec.replicas',
  })
})

const argo = (fields) => `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: web, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: shop}
  source: {repoURL: "https://git.example/shop", targetRevision: HEAD, path: base, ${fields}}
`

test('what Argo CD deploys is edited without the prefix that it adds', () => {
  const texts = textsOf(patchOf({ ...BASE, 'apps/web.yaml': argo('kustomize: {namePrefix: a-}') }, [REPLICAS, BUDGET]))
  expect(texts['base/deployment.yaml']).toContain('replicas: 3')
  expect(texts['base/pdb.yaml']).toContain('metadata:\n  name: web\nspec:')
})

test('a replica count that Argo CD overrides is not edited in the source', () => {
  const repository = { ...BASE, 'apps/web.yaml': argo('kustomize: {replicas: [{name: web, count: 1}]}') }
  expect(patchOf(repository, [REPLICAS])).toMatchObject({ reason: 'Application argocd/web may override spec.replicas' })
})

test('a remote base is patched in the overlay', () => {
  const download = `${REMOTE_ROOT}/shop`
  const contents = Object.entries(BASE).map(([path, text]) => [`${download}/${path}`, text])
  const repository = {
    ...Object.fromEntries(contents),
    'kustomization.yaml': 'resources:\n- https://git.example/a/shop.git//base?ref=v1\n',
  }
  const files = { ...memoryFiles(repository, '/repo'), locate: () => ({ state: 'present', path: download }) }
  const { manifests } = buildOf({ files, editable: undefined, changes: [] }, '.')
  const changes = ALL.map((change) => change(workloadOf({ manifests })))
  const patch = patchFor(files, { type: 'kustomize', path: '.', manifests, checkedPaths: ['.'] }, changes)
  expect(Object.keys(textsOf(patch))).toEqual(['kustomization.yaml', 'web-deployment-patch.yaml', 'web-pdb.yaml'])
})
