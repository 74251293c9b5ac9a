/** Node pressure costs facts only while something changes. */
import { expect, test } from 'vitest'
import { cluster } from '../../engine/index.ts'

const measurementsDue = ({ world }: ReturnType<typeof cluster>): boolean =>
  JSON.stringify(world()).includes('resources/measured')

test('a node with room schedules no measurement', () => {
  const target = cluster({ nodes: 1 })
  target.run('kubectl run small --image=polinux/stress --command -- stress --vm 1 --vm-bytes 2500M')
  target.advance(20_000)
  target.run('ssh node-1 fallocate -l 20G /root/file')
  expect(target.run('ssh node-1 df -h /').out).toMatch(/ 6\d% /)
  expect(measurementsDue(target)).toBe(false)
})

test('a node that stays under pressure comes to rest, and notices when space is freed', () => {
  const target = cluster({ nodes: 1 })
  target.run('ssh node-1 fallocate -l 34G /root/file')
  expect(measurementsDue(target)).toBe(true)
  target.advance(900_000)
  expect(target.run('kubectl describe node node-1').out).toContain('node.kubernetes.io/disk-pressure')
  expect(measurementsDue(target)).toBe(false)
  target.run('ssh node-1 rm /root/file')
  target.advance(310_000)
  expect(target.run('kubectl describe node node-1').out).not.toContain('node.kubernetes.io/disk-pressure')
  expect(measurementsDue(target)).toBe(false)
})
