/** In any layout, an edit gives exactly the wanted objects and keeps the other lines. */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { Document, isCollection, isScalar, visit } from 'yaml'
import { deployment } from '../../load/discovery/fixtures.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { objectsIn } from './edit-file.ts'
import { withEdit } from './field-edits.ts'
import { BUDGET, PRE_STOP, PROBE, REPLICAS, SPREAD, set, textsOf, workloadOf } from './fixtures.ts'
import { patchFor } from './patch-for.ts'

const [BASE] = objectsIn({ path: '', text: deployment('web', 'nginx:1.27', 'args: ["a\\nb\\n"]') })
const SERVICE = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' } }

const workloads = fc
  .record({
    replicas: fc.constantFrom(undefined, 1, null),
    strategy: fc.constantFrom(
      undefined,
      null,
      {},
      { type: 'Recreate' },
      { rollingUpdate: { maxSurge: '25%', maxUnavailable: 1 } },
    ),
    lifecycle: fc.constantFrom(undefined, {}, { postStart: { exec: { command: ['true'] } } }),
    spread: fc.constantFrom(undefined, []),
  })
  .map(({ replicas, strategy, lifecycle, spread }) =>
    [
      set('spec.replicas', replicas),
      set('spec.strategy', strategy),
      set('spec.template.spec.containers[0].lifecycle', lifecycle),
      set('spec.template.spec.topologySpreadConstraints', spread),
    ].reduce((object, change) => withEdit(object, change(undefined)), BASE),
  )

const layouts = fc.record({
  form: fc.constantFrom('yaml', 'yaml', 'yaml', 'yaml-list', 'json', 'json-list'),
  indent: fc.integer({ min: 2, max: 5 }),
  indentSeq: fc.boolean(),
  lineWidth: fc.constantFrom(0, 40),
  lineBreak: fc.constantFrom('\n', '\r\n'),
  hasFinalLineBreak: fc.boolean(),
  isFirst: fc.boolean(),
  dice: fc.array(fc.nat(11), { minLength: 23, maxLength: 23 }),
})

function decorate(node, key, roll, count) {
  if (key === 'key' && roll === 2) node.commentBefore = ` above ${count}`
  if (key === 'key' && roll === 3) node.spaceBefore = true
  if (key === 'value' && roll === 4) node.comment = ` beside ${count}`
  if (typeof node.value === 'string' && roll > 9) node.type = roll === 10 ? 'QUOTE_SINGLE' : 'QUOTE_DOUBLE'
}

function yamlText(value, { dice, indent, indentSeq, lineWidth }) {
  const document = new Document(value, { aliasDuplicateObjects: false })
  let count = 0
  visit(document, {
    Node(key, node, ancestors) {
      const roll = dice[count++ % dice.length]
      if (isCollection(node) && roll < 2 && ancestors.length > 1) node.flow = true
      if (isScalar(node)) decorate(node, key, roll, count)
    },
  })
  return document.toString({ indent, indentSeq, lineWidth, nullStr: dice[0] < 6 ? 'null' : '~' })
}

function fileText(workload, layout) {
  const { form, indent, lineBreak, hasFinalLineBreak, isFirst } = layout
  const objects = isFirst ? [workload, SERVICE] : [SERVICE, workload]
  const documents = form.endsWith('list') ? [{ apiVersion: 'v1', kind: 'List', items: objects }] : objects
  const text = form.startsWith('json')
    ? documents.map((value) => `${JSON.stringify(value, undefined, layout.indentSeq ? indent : 0)}\n`).join('')
    : documents.map((value) => yamlText(value, layout)).join('--- # next\n')
  return (hasFinalLineBreak ? text : text.trimEnd()).replaceAll('\n', lineBreak)
}

const isSubsequence = (part, whole) => {
  let index = 0
  for (const item of whole) if (item === part[index]) index++
  return index >= part.length
}

const STRATEGY = set('spec.strategy', { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 0 } })

/** The lines that hold a value which a change replaces, or a collection in flow style that it extends. */
const MAY_CHANGE = /replicas|strategy|Recreate|maxSurge|maxUnavailable|[[\]{}]/

test('an edit gives the wanted objects, and keeps all other text', () => {
  const changeSets = fc.shuffledSubarray([REPLICAS, STRATEGY, PRE_STOP, PROBE, SPREAD, BUDGET], { minLength: 1 })
  const property = fc.property(workloads, layouts, changeSets, (object, layout, builders) => {
    const text = fileText(object, layout)
    const { manifests, findings } = readManifests(text, 'a.yaml')
    fc.pre(findings.length === 0)
    const workload = workloadOf({ manifests })
    const changes = builders.map((builder) => builder(workload))
    const after = textsOf(patchFor(memoryFiles({ 'a.yaml': text }), { manifests }, changes))['a.yaml']
    const changed = changes.filter(({ type }) => type === 'set').reduce(withEdit, workload.object)
    const added = changes
      .filter(({ type }) => type === 'add')
      .map(({ object }) => ({ ...object, metadata: { name: 'web' } }))
    const wanted = manifests.flatMap((one) => (one === workload ? [changed, ...added] : [one.object]))
    expect(objectsIn({ path: 'a.yaml', text: after })).toEqual(wanted)
    // The last entry of a flow collection gains a comma.
    const linesOf = (source) => source.split(layout.lineBreak).map((line) => line.replace(/,( #|$)/, '$1'))
    expect(
      isSubsequence(
        linesOf(text).filter((line) => !MAY_CHANGE.test(line)),
        linesOf(after),
      ),
      after,
    ).toBe(true)
    if (!builders.includes(STRATEGY)) expect(after.match(/# .*/g)).toEqual(text.match(/# .*/g))
    if (text.includes('\n')) expect(after.replaceAll(layout.lineBreak, '')).not.toMatch(/[\r\n]/)
    expect(after.endsWith('\n')).toBe(layout.hasFinalLineBreak)
  })
  fc.assert(property, { numRuns: Number(process.env.LAYOUTS_RUNS ?? 100) })
})
