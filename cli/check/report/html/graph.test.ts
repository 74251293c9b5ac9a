import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test } from 'vitest'
import { graphFigure } from './graph.ts'

test.each([true, undefined])('a call with isBlocked: %s has its own line', (isBlocked) => {
  const nodes = [
    { object: 'Deployment a/web', kind: 'Deployment', presence: 'declared', isWorkload: true },
    { object: 'Service a/db', kind: 'Service', presence: 'declared' },
  ]
  const edges = [{ from: nodes[0].object, to: nodes[1].object, relation: 'calls', isBlocked }]
  const html = render(h('div', null, graphFigure('a', { nodes, edges })))
  expect(html).toContain(isBlocked ? 'data-type="blocked"' : 'data-type="open"')
  expect(html.includes('NetworkPolicy')).toBe(isBlocked === true)
})
