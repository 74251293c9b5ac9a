/** The layout of a drawing with a panel of records, and with actors. */
import { describe, expect, test } from 'vitest'
import { layoutOf } from './layout.ts'
import type { Area, Box, Drawing } from './model.ts'
import { bottomOf } from './routes.ts'

const actor = (name: string, status = 'waits'): Box => ({
  id: name,
  kind: 'scheduler',
  name,
  status,
  actor: { icon: '', state: 'idle' },
})
const CARD: Box = { id: 'card', kind: 'Deployment', name: 'Deployment web', status: 'wants 1' }
const POD: Box = { id: 'pod', kind: 'Pod', name: 'web A', status: 'Ready' }
const GRID = { rows: 1, columns: 4, lines: 2 }

function divided(message: string, links: Drawing['links'] = []): Drawing {
  const node: Area = {
    id: 'node',
    kind: 'Node',
    name: 'node-1',
    boxes: [POD],
    grid: GRID,
    resident: actor('kubelet', message),
  }
  return { knowledge: [[CARD, actor('Controller', message)]], rows: [[node]], links }
}

describe.each([326, 540, 900])('at %i pixels', (width) => {
  const { places, panelBottom, height } = layoutOf(divided('waits'), width)
  const at = (id: string) => places.get(id)!

  test('the records are in the panel, and what runs is below it', () => {
    expect(Math.max(bottomOf(at('card')), bottomOf(at('Controller')))).toBeLessThan(panelBottom!)
    expect(at('node').y).toBeGreaterThan(panelBottom!)
  })

  test('a kubelet stands inside its node, below the Pods', () => {
    expect(at('kubelet').y).toBeGreaterThan(bottomOf(at('pod')))
    expect(bottomOf(at('kubelet'))).toBeLessThan(bottomOf(at('node')))
    expect(at('kubelet').x).toBeGreaterThan(at('node').x)
    expect(at('kubelet').x + at('kubelet').width).toBeLessThan(at('node').x + at('node').width)
  })

  test('nothing moves when an actor speaks and points', () => {
    const links = [{ id: 'act', from: 'Controller', to: 'card', type: 'act' as const }]
    const speaking = layoutOf(divided('had 3, wants 5: creates web D and web E', links), width)
    const corners = (all: typeof places) => [...all.values()].map(({ x, y }) => [x, y])
    expect([speaking.height, corners(speaking.places)]).toEqual([height, corners(places)])
  })
})

test.each<[string, Box | Area, string]>([
  ['its name would be cut off', CARD, 'EndpointSlice controller'],
  ['it would squeeze four Pods', { id: 'card', kind: 'Area', name: 'Waiting', boxes: [POD], grid: GRID }, 'Scheduler'],
])('on a phone, an actor moves to a row of its own if %s', (_why, item, name) => {
  const isBelow = (width: number): boolean => {
    const { places } = layoutOf({ rows: [[item, actor(name)]], links: [] }, width)
    return places.get(name)!.y > bottomOf(places.get('card')!)
  }
  expect([isBelow(342), isBelow(540)]).toEqual([true, false])
})
