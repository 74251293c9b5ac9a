import { describe, expect, it } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { placeText } from '../../model/findings/finding.ts'
import { readManifests } from '../files/read-manifests.ts'
import { loadOverlay } from './overlay.ts'
import '../../../parts/extras.ts'

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  template:
    spec:
      containers:
        - name: web
          image: web:1
`
const [DEPLOYER] = readManifests(
  `images:
  - name: web
    newTag: "3"
patches:
  - target: {kind: Deployment}
    patch: |
      kind: Deployment
      metadata:
        name: web
      spec:
        paused: true
`,
  'deployer.yaml',
).manifests
const overlay = { fields: DEPLOYER.object, placeOf: DEPLOYER.placeOf }
const IMAGE = 'spec.template.spec.containers.0.image'
const lines = ({ manifests: [web] }, ...fields) =>
  fields.map((field) => placeText(web.placeOf(field.split('.'))).replace(/:\d+$/, ''))

describe('a kustomization in memory', () => {
  it("merges fields into the folder's own, and keeps the lines of both", () => {
    const files = memoryFiles({
      'app/web.yaml': WEB,
      'app/kustomization.yaml': '# web\nresources: [web.yaml]\nimages: [{name: web, newName: old}]\nnamespace: shop\n',
    })
    const loaded = loadOverlay(files, { ...overlay, base: 'app' })
    expect(loaded.manifests[0].object.spec.template.spec.containers[0].image).toBe('web:3')
    expect(lines(loaded, 'spec.replicas', 'metadata.namespace', IMAGE, 'spec.paused')).toEqual([
      'app/web.yaml:6',
      'app/kustomization.yaml:4',
      'deployer.yaml:2',
      'deployer.yaml:11',
    ])
  })

  it('generates one for a folder that has none, and reports a missing entry at the deployer', () => {
    const files = memoryFiles({ 'app/web.yaml': WEB })
    const load = (fields) => loadOverlay(files, { base: 'app', fields, placeOf: () => DEPLOYER.place })
    expect(lines(load({ resources: ['web.yaml'] }), 'spec.replicas')).toEqual(['app/web.yaml:6'])
    expect(load({ components: ['../gone'] }).findings).toMatchObject([{ severity: 'error', place: DEPLOYER.place }])
  })

  it('transforms rendered manifests', () => {
    const loaded = loadOverlay(memoryFiles({}), { ...overlay, base: readManifests(WEB, 'chart.yaml').manifests })
    expect(lines(loaded, 'spec.replicas', 'spec.paused')).toEqual(['chart.yaml:6', 'deployer.yaml:11'])
  })
})

describe("the deployer's fields beside those of the folder", () => {
  const kustomization =
    'resources: [web.yaml]\nimages:\n- {name: db, newTag: a}\n- {name: web, newTag: a}\ncommonAnnotations: {a: b}\npatches:\n- target: {kind: Deployment}\n  patch: "- {op: add, path: /spec/replicas, value: 2}"'
  const files = memoryFiles({ 'app/web.yaml': WEB, 'app/kustomization.yaml': kustomization })
  const placeOf = (path) => ({ file: `deployer ${path.join('.')}`, line: 1, column: 1 })
  const build = (fields) => loadOverlay(files, { base: 'app', fields, placeOf })

  it.each([
    [{ images: [{ name: 'db', newTag: 'b' }] }, IMAGE, 'app/kustomization.yaml:4'],
    [{ images: [{ name: 'web', newTag: 'b' }] }, IMAGE, 'deployer images.0.name:1'],
    [{ namespace: 'shop', images: undefined }, 'metadata.namespace', 'deployer namespace:1'],
    [{ patches: overlay.fields.patches }, 'spec.replicas', 'app/kustomization.yaml:8'],
  ])('with %j, %s is located at %s', (fields, field, expected) => {
    expect(lines(build(fields), field)).toEqual([expected])
  })

  it('merges maps', () => {
    expect(build({ commonAnnotations: { c: 'd' } }).manifests[0].object.metadata.annotations).toEqual({
      a: 'b',
      c: 'd',
    })
  })
})
