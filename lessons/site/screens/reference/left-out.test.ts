import { expect, it } from 'vitest'
import { leftOut, leftOutIn } from './left-out.ts'

it('takes the whole paragraph and nothing else', () => {
  expect(leftOutIn('/**\n * What for.\n *\n * Upstream: x\n * Left out: one thing;\n * another.\n */\n')).toBe(
    'one thing; another.',
  )
  expect(leftOutIn('/** What for. */')).toBeUndefined()
})

it('groups files by the first topic that matches', () => {
  const topics = leftOut({
    '../engine/node/proxy/x.ts': '/** A.\n * Left out: c.\n */',
    '../engine/node/kubelet/y.ts': '/** B.\n * Left out: d. */',
  })
  expect(topics.flatMap(({ topic, files }) => files.map(({ path }) => [topic.text.en[0], path]))).toEqual([
    ['Networking', 'node/proxy/x.ts'],
    ['Nodes and the control plane', 'node/kubelet/y.ts'],
  ])
})
