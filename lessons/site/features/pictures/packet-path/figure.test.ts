/** What a figure draws of a packet: the same places for every way, and one stage for each place and change. */
import { expect, test } from 'vitest'
import { beginHistory } from '#engine/cluster/history.ts'
import { cluster } from '#engine/index.ts'
import type { PictureOptions } from '../picture.ts'
import { pictureData } from './data.ts'
import { idOf, receiversOf } from './journey.ts'
import { kernelRulesOf } from './kernel-rules.ts'
import { connects, layoutOf } from './map-layout.ts'

const podOn = (node: string, name: string) =>
  `kubectl run ${name} --image=nginx:1.27 -l app=${name.split('-')[0]} --overrides='{"spec":{"nodeName":"${node}"}}'`

function drawerAfter(...commands: readonly string[]) {
  const it = cluster({ nodes: 2 })
  const pods = [podOn('node-1', 'client'), podOn('node-2', 'web-a'), podOn('node-2', 'web-b')]
  for (const line of [...pods, 'kubectl create service nodeport web --tcp=80 --node-port=30080', ...commands])
    expect(it.run(line), line).toMatchObject({ code: 0 })
  it.advance(15_000)
  return (options: PictureOptions) =>
    structuredClone(pictureData(it.world(), beginHistory('two-nodes', 1, it.world()), options)).data!.map!
}

test('a packet moves only along the wires that are drawn, in both directions', () => {
  const draw = drawerAfter()
  for (const options of [
    { focus: 'tunnel', from: 'client', to: 'web-a:80' },
    { focus: 'rules', from: 'client', to: 'web:80' },
    { focus: 'rules', from: 'outside', to: 'node-1:30080' },
  ]) {
    const map = draw({ ...options, direction: 'both' })
    const { wires } = layoutOf(map, 572)
    const places = map.moments.map(({ place }) => place)
    const jumps = places
      .slice(1)
      .filter(
        (place, index) =>
          idOf(place) !== idOf(places[index]!) && !wires.some((wire) => connects(wire, places[index]!, place)),
      )
    expect(jumps, options.from).toEqual([])
    expect(places.at(-1)).toEqual(places[0])
  }
})

test('a dropped packet leaves the layout as it is', () => {
  const draw = drawerAfter(`kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'`)
  const dropped = draw({ focus: 'rules', from: 'outside', to: 'node-1:30080' })
  const delivered = draw({ focus: 'rules', from: 'outside', to: 'node-2:30080' })
  expect(dropped.moments.at(-1)).toMatchObject({ event: 'stopped', place: { kind: 'device', name: 'node-1' } })
  expect(delivered.moments.at(-1)).toMatchObject({ event: 'delivered' })
  const rules = [dropped, delivered].map((map) => Object.fromEntries(kernelRulesOf(map, map.moments.length)))
  expect(rules).toEqual([
    { cluster: 0, local: 0, drop: 1 },
    { cluster: 0, local: 1, drop: 0 },
  ])
  expect(layoutOf(dropped, 572)).toEqual(layoutOf(delivered, 572))
})

test.each([
  ['None', 2],
  ['ClientIP', 1],
])('with sessionAffinity %s, twenty connections reach %i of two Pods', (affinity, count) => {
  const draw = drawerAfter(`kubectl patch service web -p '{"spec":{"sessionAffinity":"${affinity}"}}'`)
  const { moments } = draw({ focus: 'rules', from: 'client', to: 'web:80', requests: '20' })
  const receivers = receiversOf(moments, moments.length)
  expect(receivers).toHaveLength(20)
  expect(new Set(receivers).size).toBe(count)
})
