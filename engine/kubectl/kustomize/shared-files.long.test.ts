/** Builds share parsed files and transformer configurations, with the same output and limits as without. */

import { expect, test } from 'vitest'
import { memoryClient } from '../../../tests/fuzz/memory-client.ts'
import { withoutOptimizations } from '../../std/cache.ts'
import { kubectl } from '../kubectl.ts'
import { emptyOutput } from '../session.ts'
import { buildObjects } from './build.ts'
import { parseKustomizationYaml } from './kustomization.ts'
import { parseSharedResources } from './loader.ts'

const widget = (spec) => JSON.stringify({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' }, spec })

const BASE = {
  'base/kustomization.yaml': 'resources: [widget.yaml]\nconfigMapGenerator: [{name: settings}]',
  'base/widget.yaml': widget({ config: 'settings', sizes: [1] }),
}

const OVERLAYS = [
  {
    'k/kustomization.yaml': 'resources: [../base]\nconfigurations: [references.yaml]',
    'k/references.yaml': 'nameReference: [{kind: ConfigMap, fieldSpecs: [{kind: Widget, path: spec/config}]}]',
  },
  ...[widget({ sizes: [2] }), '- {op: add, path: /spec/sizes/-, value: 3}'].map((patch) => ({
    'k/kustomization.yaml': 'resources: [../base]\npatches: [{path: patch.yaml, target: {kind: Widget}}]',
    'k/patch.yaml': patch,
  })),
  { 'k/kustomization.yaml': 'bases: [../base]' },
  { 'k/kustomization.yaml': 'resources: [a.yaml]', 'k/a.yaml': '[' },
  { 'k/kustomization.yaml': 'resources: [b.yaml]', 'k/b.yaml': '[' },
]

function build(files) {
  const { out, err } = kubectl(['kustomize', 'k'], memoryClient({ ...BASE, ...files }))
  return { out, err }
}

test('the output, warnings and errors of a build do not depend on earlier builds', () => {
  const expected = withoutOptimizations(() => OVERLAYS.map(build))
  expect(expected[0].out).toContain('config: settings-')
  expect(OVERLAYS.map(build)).toEqual(expected)
  expect(OVERLAYS.map(build)).toEqual(expected)
})

test('builds share the objects of a file, but one that loads it twice has two copies to charge to its budget', () => {
  const client = memoryClient({
    ...BASE,
    'k/kustomization.yaml': 'resources: [../base, ../copy]',
    'copy/kustomization.yaml': 'resources: [../base]\nnameSuffix: -copy',
  })
  const specsOf = (path) => buildObjects({ client, output: emptyOutput() }, path).flatMap(({ spec }) => spec ?? [])
  expect(specsOf('copy')[0]).toBe(specsOf('base')[0])
  expect(new Set(specsOf('k')).size).toBe(2)
})

test('a short text that aliases make large is not kept', () => {
  const text = `kind: Widget\nmetadata: {name: w}\none: &a [${'0,'.repeat(5000)}]\nmany: [${'*a, '.repeat(60)}]\n`
  const resources = parseSharedResources(text, '')
  expect(resources.length).toBe(1)
  expect(parseSharedResources(text, '') === resources).toBe(false)
  expect(Object.is(parseKustomizationYaml(text), parseKustomizationYaml(text))).toBe(false)
})
