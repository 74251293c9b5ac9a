import fc from 'fast-check'
import { expect, it } from 'vitest'
import { sortedValues } from '../../../std/sorted.ts'
import { type MachineNetwork, machineNetwork } from '../machine-network.ts'
import { withFlannelStarted } from './flannel.ts'
import { cniAdd, cniDel, rangeExhaustedError } from './host-local.ts'

const UPLINK = { cidr: '172.18.0.0/16', gateway: '172.18.0.1' }
const small = (cidr: string) => withFlannelStarted(machineNetwork('node-1', '172.18.0.3', UPLINK), cidr)
const pod = (uid: string) => ({ uid, name: uid })

it('allocates the address after the last allocated one, even if an earlier one is free', () => {
  const [one, first] = cniAdd(small('10.244.0.0/24'), pod('a'))
  const [, second] = cniAdd(cniDel(one, 'a'), pod('b'))
  expect([first, second]).toEqual(['10.244.0.2', '10.244.0.3'])
})

it('is idempotent for the same Pod', () => {
  const [one, address] = cniAdd(small('10.244.0.0/24'), pod('a'))
  expect(cniAdd(one, pod('a'))).toEqual([one, address])
})

it('fails without a Pod CIDR, and when the range is exhausted', () => {
  expect(cniAdd(machineNetwork('node-1', '172.18.0.3', UPLINK), pod('a'))[1]).toBeUndefined()
  const full = Array.from({ length: 5 }, (_, i) => `p${i}`).reduce(
    (n, uid) => cniAdd(n, pod(uid))[0],
    small('10.244.0.0/29'),
  )
  expect(cniAdd(full, pod('late'))).toEqual([full, undefined])
  expect(rangeExhaustedError('10.244.0.0/29')).toBe('no IP addresses available in range set: 10.244.0.1-10.244.0.6')
})

it('never allocates an address twice, or the gateway address', () => {
  const step = fc.tuple(fc.boolean(), fc.integer({ min: 0, max: 9 }))
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      let network: MachineNetwork = small('10.244.0.0/29')
      for (const [adds, n] of steps) network = adds ? cniAdd(network, pod(`p${n}`))[0] : cniDel(network, `p${n}`)
      const addresses = sortedValues(network.pods).map(({ address }) => address)
      expect(new Set(addresses).size).toBe(addresses.length)
      expect(addresses.every((address) => /^10\.244\.0\.[2-6]$/.test(address))).toBe(true)
    }),
  )
})
