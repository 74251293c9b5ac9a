import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'

test('weigh is an unlisted alias of explain-scheduling', () => {
  const it = cluster({ nodes: 2 })
  it.run('kubectl run web --image=nginx')
  it.settle()
  const { out } = it.run('explain-scheduling web')
  expect(out).toMatch(/^Total +\d+ +\d+$/m)
  expect(it.run('weigh web').out).toBe(out)
  expect(it.run('help').out.match(/^(weigh|explain-scheduling) /gm)).toEqual(['explain-scheduling '])
})

test.each(['explain-scheduling missing', 'trace missing web:80'])('%s names the Pod that was not found', (line) => {
  expect(cluster({ nodes: 1 }).run(line).err).toContain('Pod default/missing not found')
})

test('explain-scheduling does not count a bound Pod against its own node', () => {
  const it = cluster({ nodes: 1 })
  it.run('kubectl create deployment big --image=nginx --replicas=0')
  const { cpu } = it.get('nodes', 'node-1')!.status!.allocatable!
  it.run(`kubectl set resources deployment big --requests=cpu=${Number(cpu) * 600}m`)
  it.run('kubectl scale deployment big --replicas=1')
  it.settle()
  const [pod] = it.list('pods', 'default')
  expect(pod!.spec.nodeName).toBe('node-1')
  expect(it.run(`explain-scheduling ${pod!.metadata.name}`).out).toMatch(/^Total +\d+$/m)
})
