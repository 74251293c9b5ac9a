import { strToU8 } from 'fflate'
import { expect, test } from 'vitest'
import { deployment } from '../../load/discovery/fixtures.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { NO_SECRETS } from '../../load/secrets/secrets.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { diffOf } from './diff.ts'
import { withChangedFiles } from './draft.ts'
import { BUDGET, PRE_STOP, PROBE, patchOf, REPLICAS, SPREAD, set, textsOf, transcriptOf } from './fixtures.ts'
import { mergeFileChanges } from './merge.ts'
import { patchFor } from './patch-for.ts'

const COMMENTED = `# The shop.
apiVersion: apps/v1
kind: Deployment
metadata:
    name: web
spec:
    # Never change this.
    selector:
        matchLabels:
            app: 'web'

    strategy:
        type: "Recreate" # For now.
    template:
        metadata:
            labels: {app: web}
        spec:
            containers:
                - name: main
                  image: nginx:1.27
                  livenessProbe:
                      tcpSocket: {port: 80}
                      # periodSeconds: 5
                  args:
                      - |
                          run
---
apiVersion: v1
kind: Service
metadata: {name: web}
`

test('new text follows the layout, and goes where a person would put it', () => {
  const strategy = set('spec.strategy', { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0 } })
  const patch = patchOf({ 'web.yaml': COMMENTED }, [REPLICAS, strategy, PROBE, PRE_STOP, SPREAD, BUDGET])
  expect(textsOf(patch)['web.yaml']).toMatchInlineSnapshot(`
    "# The shop.
    apiVersion: apps/v1
    kind: Deployment
    metadata:
        name: web
    spec:
        replicas: 3
        # Never change this.
        selector:
            matchLabels:
                app: 'web'

        strategy:
            type: "RollingUpdate" # For now.
            rollingUpdate:
                maxUnavailable: 0
        template:
            metadata:
                labels: {app: web}
            spec:
                topologySpreadConstraints:
                    - maxSkew: 1
                      topologyKey: kubernetes.io/hostname
                      whenUnsatisfiable: ScheduleAnyway
                      labelSelector:
                          matchLabels:
                              app: web
                containers:
                    - name: main
                      image: nginx:1.27
                      livenessProbe:
                          tcpSocket: {port: 80}
                          # periodSeconds: 5
                      readinessProbe:
                          tcpSocket:
                              port: 80
                      lifecycle:
                          preStop:
                              sleep:
                                  seconds: 5
                      args:
                          - |
                              run
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata:
        name: web
    spec:
        maxUnavailable: 1
        selector:
            matchLabels:
                app: web
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    "
  `)
})

test('a JSON file stays JSON', () => {
  const text = `${JSON.stringify(readManifests(deployment('web'), '').manifests[0]!.object, undefined, '\t')}\n`
  expect(transcriptOf(patchOf({ 'web.json': text }, [REPLICAS, PROBE]))).toMatchInlineSnapshot(`
    "--- web.json
    +++ web.json
    @@ -5,7 +5,7 @@
     		"name": "web"
     	},
     	"spec": {
    -		"replicas": 1,
    +		"replicas": 3,
     		"selector": {
     			"matchLabels": {
     				"app": "web"
    @@ -21,7 +21,12 @@
     				"containers": [
     					{
     						"name": "main",
    -						"image": "nginx:1.27"
    +						"image": "nginx:1.27",
    +						"readinessProbe": {
    +							"tcpSocket": {
    +								"port": 80
    +							}
    +						}
     					}
     				]
     			}
    "
  `)
})

test('a folder with one object in each file gets a new file', () => {
  const repository = {
    'web-deployment.yaml': deployment('web'),
    'web-service.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n',
  }
  expect(transcriptOf(patchOf(repository, [BUDGET]))).toMatchInlineSnapshot(`
    "--- /dev/null
    +++ web-pdb.yaml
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
  expect(Object.keys(textsOf(patchOf(repository, [BUDGET], Object.keys(repository))))).toEqual(['web-deployment.yaml'])
})

test('a new object has a namespace only if its workload has one in the file', () => {
  const text = deployment('web').replace('  name: web', '  name: web\n  namespace: shop')
  expect(textsOf(patchOf({ 'a.yaml': text }, [BUDGET]))['a.yaml']!.match(/namespace: shop/g)).toHaveLength(2)
  expect(textsOf(patchOf({ 'a.yaml': deployment('web') }, [BUDGET]))['a.yaml']).not.toContain('namespace')
})

const VARIABLE = ['$', '{COUNT}'].join('')

test.each([
  ['replicas: &n 1\n  minReadySeconds: *n', 'spec.replicas has a YAML anchor that other fields share in a.yaml'],
  ['minReadySeconds: &n 1\n  replicas: *n', 'spec.replicas is a YAML alias in a.yaml'],
  ['<<: {replicas: 1}', 'spec.replicas comes from a YAML merge key in a.yaml'],
  [`replicas: ${VARIABLE}`, 'spec.replicas in a.yaml has a variable'],
])('%j is not edited', (field, reason) => {
  const patch = patchOf({ 'a.yaml': deployment('web').replace('replicas: 1', field) }, [REPLICAS])
  expect(patch).toMatchObject({
    type: 'rendered',
    reason,
    objects: [{ after: expect.stringContaining('replicas: 3') }],
  })
})

test('an anchor that nothing uses, and a variable in another field, stay', () => {
  const text = deployment('web', `nginx:${VARIABLE}`).replace('replicas: 1', 'replicas: &n 1')
  expect(textsOf(patchOf({ 'a.yaml': text }, [REPLICAS]))).toEqual({ 'a.yaml': text.replace('&n 1', '&n 3') })
})

test('standard input and a dump get a rendered diff', () => {
  const { manifests } = readManifests(deployment('web'), '<stdin>')
  expect(patchFor(memoryFiles({}), { manifests }, [REPLICAS(manifests[0]!)])).toMatchObject({
    reason: 'the manifests come from standard input',
  })
  const dump = deployment('web').replace(
    '  name: web',
    '  name: web\n  uid: a\n  resourceVersion: "1"\n  creationTimestamp: "2026-01-01T00:00:00Z"',
  )
  expect(patchOf({ 'a.yaml': dump }, [REPLICAS])).toMatchObject({ reason: 'a.yaml is a dump of a cluster' })
})

test('the manifests of a Check are edited in its own file', () => {
  const text = `apiVersion: kubefold.dev/v1\nkind: Check\nmetadata: {name: a}\n---\n${deployment('web')}`
  const manifests = readManifests(text, 'check.yaml').manifests.slice(1)
  const patch = patchFor(memoryFiles({ 'check.yaml': text }), { manifests }, [REPLICAS(manifests[0]!)])
  expect(textsOf(patch)).toEqual({ 'check.yaml': text.replace('replicas: 1', 'replicas: 3') })
})

test.each([
  ['UTF-8 with a byte order mark', (text) => Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16BE', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ['UTF-16 without a byte order mark', (text) => Buffer.from(text, 'utf16le')],
] as [string, (text: string) => Buffer][])('%s is kept', (_, encode) => {
  const text = `# 商店 🛒\n${deployment('web')}`
  const repository = { 'a.yaml': encode(text) }
  const patch = patchOf(repository, [REPLICAS])
  const changed = withChangedFiles(memoryFiles(repository, '/repo'), patch.type === 'files' ? patch.files : [])
  expect(Buffer.from(changed.read('a.yaml'))).toEqual(encode(text.replace('replicas: 1', 'replicas: 3')))
})

test('a file in another encoding is not edited, because its other bytes would change', () => {
  const bytes = new Uint8Array([0x23, 0xe9, 0x0a, ...strToU8(deployment('web'))])
  expect(patchOf({ 'a.yaml': bytes }, [REPLICAS])).toMatchObject({ reason: 'a.yaml is not valid UTF-8 or UTF-16' })
})

test('a file with the line breaks of classic Mac OS is not edited', () => {
  expect(patchOf({ 'a.yaml': deployment('web').replaceAll('\n', '\r') }, [REPLICAS])).toMatchObject({
    reason: 'a.yaml has a line that ends with a carriage return alone',
  })
})

test('no diff shows a secret', () => {
  const workload = deployment('web', 'nginx:1.27', 'env: [{name: DB_PASSWORD, value: hunter2-one}]')
  const text = `${workload}---\nkind: Secret\nstringData: {a: hunter2-two}\napiVersion: v1\nmetadata: {name: a}\n`
  const edited = transcriptOf(patchOf({ 'a.yaml': text }, [PROBE, BUDGET]))
  const rendered = JSON.stringify(patchOf({ 'a.yaml': text }, [PROBE], ['.'], ['other']))
  for (const shown of [edited, rendered]) {
    expect(shown).toContain('DB_PASSWORD')
    expect(shown).toContain('readinessProbe')
    expect(shown).not.toContain('hunter2')
  }
})

test('a changed line that holds a Secret too is not shown', () => {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a' }, data: { a: 'aHVudGVyMg==' } }
  const items = [readManifests(deployment('web'), '').manifests[0]!.object, secret]
  const patch = patchOf({ 'a.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }, [REPLICAS])
  expect(transcriptOf(patch)).toBe('--- a.json\n+++ a.json\n@@ -1 +1 @@\n-***\n+***\n')
})

test('a comment in a diff is blank, and does not look like a masked secret', () => {
  const text = deployment('web').replace('spec:', '# Small.\nspec:')
  expect(transcriptOf(patchOf({ 'a.yaml': text }, [REPLICAS]))).toContain('\n \n spec:\n-  replicas: 1\n')
})

function merged(...fixes) {
  const repository = { 'a.yaml': deployment('web') }
  const changes = fixes.flatMap((fix) => patchOf(repository, fix).files)
  return mergeFileChanges(memoryFiles(repository, '/repo'), changes)
}

test('the fixes of one file are merged, and an equal change is made once', () => {
  const [file] = merged([REPLICAS, BUDGET], [PROBE, REPLICAS], [BUDGET]).files
  expect(diffOf(file, NO_SECRETS)).toEqual(
    transcriptOf(patchOf({ 'a.yaml': deployment('web') }, [REPLICAS, PROBE, BUDGET])),
  )
})

test('two values for one field are a conflict', () => {
  expect(merged([REPLICAS], [set('spec.replicas', 2)])).toEqual({
    type: 'conflict',
    path: 'a.yaml',
    reason: 'another fix gives spec.replicas a different value',
  })
})

const SOPS = 'sops:\n  mac: ENC[AES256_GCM,data:abc,type:str]\n  version: 3.8.1\n'

test('a file that SOPS has encrypted is not edited, be it a resource or a patch', () => {
  for (const change of [REPLICAS, BUDGET])
    expect(patchOf({ 'a.yaml': deployment('web') + SOPS }, [change])).toMatchObject({
      reason: 'a.yaml is encrypted with SOPS',
    })
  const repository = {
    'kustomization.yaml': 'resources: [a.yaml]\npatches:\n- path: patch.yaml\n',
    'a.yaml': deployment('web'),
    'patch.yaml': `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 2\n${SOPS}`,
  }
  expect(Object.keys(textsOf(patchOf(repository, [REPLICAS])))).toEqual(['kustomization.yaml'])
})

test.each([
  ['{ # One.\n    # Two.\n    }', 'spec.strategy.type', 'Recreate', '# One.\n    # Two.\n    type: Recreate'],
  ['# One.\n\n    # Two.\n    null', 'spec.strategy.type', 'Recreate', '# One.\n\n    # Two.\n    type: Recreate'],
  ['# One.\n    # Two.\n    type: Recreate', 'spec.strategy.type', undefined, '{} # One.\n    # Two.'],
])('the comments in `strategy: %j` stay', (before, path, value, after) => {
  const textWith = (strategy) => deployment('web').replace('replicas: 1', `strategy: ${strategy}`)
  expect(textsOf(patchOf({ 'a.yaml': textWith(before) }, [set(path, value)]))).toEqual({ 'a.yaml': textWith(after) })
})

test('no diff shows the Authorization header of a probe', () => {
  const probe = set('spec.template.spec.containers[0].readinessProbe', {
    httpGet: { port: 80, httpHeaders: [{ name: 'Authorization', value: 'Bearer hunter2' }] },
  })
  expect(transcriptOf(patchOf({ 'a.yaml': deployment('web') }, [probe]))).toContain('value: ***')
})
