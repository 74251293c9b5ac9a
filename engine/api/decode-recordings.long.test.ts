/** Compares decoding and discovery with recordings of a real API server. */
import { expect, test } from 'vitest'
import { readRecordings } from '../../tests/replay/archive.ts'
import { parseJson } from '../std/json.ts'
import { decodeBody } from './decode-body.ts'
import { aggregatedDiscovery, apiResourceList } from './discovery.ts'
import type { ServedKind } from './schema.ts'
import { allServed, splitGroupVersion } from './schema-table.ts'
import '../parts/index.ts'

interface Item {
  readonly id: string
  readonly path: string
  readonly request: unknown
  readonly status: number
  readonly stored?: unknown
  readonly body?: { readonly message: string }
}

function parsed(text: string): unknown {
  const result = parseJson(text)
  if ('problem' in result) throw new Error(result.problem)
  return result.value
}

const items = (): readonly Item[] =>
  [...readRecordings('objects', /^defaults/).values()]
    .flatMap((text) => text.split('\n'))
    .filter((line) => line !== '')
    .map((line) => parsed(line) as Item)

const PATH = /^\/(?:api\/(v1)|apis\/([^/]+\/[^/]+))(?:\/namespaces\/[^/]+)?\/([^/?]+)/

function kindAt(path: string): ServedKind {
  const [, core, groupVersion, plural] = PATH.exec(path)!
  const [version, group] = splitGroupVersion((core ?? groupVersion)!)
  return allServed().find((kind) => kind.group === group && kind.version === version && kind.plural === plural)!
}

test('stored objects decode cleanly, and undecodable ones fail with the same message', () => {
  let stored = 0
  let refused = 0
  for (const { id, path, request, status, stored: object, body } of items()) {
    const decoded = (value: unknown) => decodeBody({ value }, kindAt(path), 'Warn')
    if (status === 201) {
      expect(decoded(request), id).not.toHaveProperty('problem')
      expect(decoded(object), id).toHaveProperty('strictErrors', [])
      stored++
    } else if (status === 400) {
      expect(decoded(request), id).toEqual({ problem: body!.message })
      refused++
    }
  }
  expect(stored).toBeGreaterThan(500)
  expect(refused).toBeGreaterThan(30)
})

interface Step {
  readonly request: { readonly path: string }
  readonly response: { readonly body: unknown }
}

test('discovery is what a real server answers', () => {
  const files = readRecordings('api', /^discovery\//)
  const firstStepOf = (file: string): Step => JSON.parse(files.get(file)!).steps[0] as Step
  const lists = [...files.keys()].filter((file) => /\/apis?_.*v\d\.json$/.test(file))
  expect(lists.length).toBeGreaterThan(3)
  for (const file of lists) {
    const { request, response } = firstStepOf(file)
    const [version, group] = splitGroupVersion(request.path.replace(/^\/apis?\//, ''))
    expect(apiResourceList(group, version), file).toEqual(response.body)
  }
  expect(aggregatedDiscovery('/api')).toEqual(firstStepOf('discovery/aggregated_api.json').response.body)
})
