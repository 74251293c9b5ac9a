import { expect, test } from 'vitest'
import { cluster } from '../../index.ts'
import { isFault } from '../causes/lookup.ts'
import { diagnose } from '../diagnose.ts'
import { rootOf } from '../model/chain.ts'

test('a Service whose rules are still being written has no fault', () => {
  const k = cluster()
  k.run('kubectl run client --image=busybox:1.37 -- sleep 99999')
  k.run('kubectl create deployment web --image=nginx:1.27 --port=80')
  k.advance('40s')
  k.run('kubectl expose deployment web')
  const from = { resource: 'pods', kind: 'Pod', namespace: 'default', name: 'client' }
  const chains = () => diagnose(k.world(), { type: 'request', url: 'http://web', from })
  k.advance('300ms')
  expect(chains().map((chain) => rootOf(chain).cause.type)).toEqual(['service-rules-updating'])
  expect(chains().some(isFault)).toBe(false)
  k.advance('2s')
  expect(chains()).toEqual([])
})
