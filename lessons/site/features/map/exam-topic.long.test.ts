import { h } from 'preact'
import { render } from 'preact-render-to-string'
import { expect, test, vi } from 'vitest'
import { OffersWhy } from '../../session/why.ts'
import { useMapScene } from './acts/use-map-scene.ts'
import { ClusterMap } from './ClusterMap.tsx'

vi.mock('./use-map-data.ts')
vi.mock('./acts/use-map-scene.ts', () => ({ useMapScene: vi.fn(() => ({})) }))

test.each([
  [true, 'components'],
  [false, undefined],
])('the map asks for a topic only if help is offered (%s)', (value, topic) => {
  const map = h(ClusterMap, {
    language: 'en',
    map: 'nodes',
    mapTopic: 'components',
    controlPlane: false,
    pane: { current: null },
  })
  render(h(OffersWhy.Provider, { value }, map))
  expect(useMapScene).toHaveBeenLastCalledWith(false, topic, false)
})
