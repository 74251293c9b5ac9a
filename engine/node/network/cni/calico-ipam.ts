/**
 * Calico's IP address management. A node claims blocks of an IPPool as it needs them, and ignores `spec.podCIDR`.
 *
 * Upstream: projectcalico/calico, libcalico-go/lib/ipam
 * Left out: borrowing addresses from other nodes' blocks; releasing empty blocks; IPAMBlock and IPAMHandle objects.
 */

import type { KubeObject } from '../../../api/object.ts'
import type { ApiRequest } from '../../../client/controller.ts'
import { draw } from '../../../std/draw.ts'
import { formatIpv4, nth, parseCidr } from '../../../std/ipv4.ts'
import type { NodeContext } from '../../node-context.ts'
import { podAt } from '../machine-network.ts'
import { addressOf, cidrContains } from './calico.ts'
import type { CalicoNetwork, CalicoPool } from './cni-state.ts'

export const CALICO_API = 'crd.projectcalico.org/v1'
export const IP_POOLS = 'ippools.crd.projectcalico.org'

export type TunnelMode = 'Always' | 'CrossSubnet' | 'Never'

export interface IpPoolSpec {
  readonly cidr: string
  readonly blockSize?: number
  readonly ipipMode?: TunnelMode
  readonly vxlanMode?: TunnelMode
  readonly natOutgoing?: boolean
  readonly disabled?: boolean
}

export interface IpPool extends KubeObject {
  readonly spec: IpPoolSpec
}

export const DEFAULT_BLOCK_SIZE = 26

export function poolSettings({
  cidr,
  ipipMode = 'Never',
  vxlanMode = 'Never',
  natOutgoing = false,
}: IpPoolSpec): CalicoPool {
  const tunnel = vxlanMode !== 'Never' ? 'vxlan' : ipipMode !== 'Never' ? 'ipip' : undefined
  return { cidr, natOutgoing, encapsulates: [ipipMode, vxlanMode].includes('Always'), ...(tunnel && { tunnel }) }
}

/** Skips objects without a CIDR, which a CRD with a looser schema would admit. */
export const validPools = (objects: readonly KubeObject[]): readonly IpPool[] =>
  (objects as readonly Partial<IpPool>[]).filter((pool): pool is IpPool => /^[\d.]+\/\d+$/.test(pool.spec?.cidr ?? ''))

export function updateCalico(ctx: NodeContext, change: Partial<CalicoNetwork>): void {
  const { network } = ctx.machine
  ctx.machine = { ...ctx.machine, network: { ...network, calico: { blocks: [], ...network.calico, ...change } } }
}

/** Sends a request as calico-node's ServiceAccount. */
export function requestAsCalico(ctx: NodeContext, request: ApiRequest): void {
  const serviceAccount = ctx.machine.network.calico?.serviceAccount
  if (serviceAccount) ctx.effects.push({ kind: 'request', request: { ...request, serviceAccount } })
}

export const blocksIn = ({ machine }: NodeContext, { cidr }: IpPoolSpec): readonly string[] =>
  machine.network.calico!.blocks.filter((block) => cidrContains(cidr, addressOf(block)))

/** Writes the BlockAffinity object that assigns an address block to this node. */
export function recordAffinity(ctx: NodeContext, cidr: string): void {
  const node = ctx.machine.name
  const name = `${node}-${cidr.replace(/[./]/g, '-')}`
  const spec = { cidr, deleted: 'false', node, state: 'confirmed' }
  const body = { apiVersion: CALICO_API, kind: 'BlockAffinity', metadata: { name }, spec }
  requestAsCalico(ctx, { verb: 'create', resource: 'blockaffinities.crd.projectcalico.org', name, body })
}

/** Claims a free block. The search starts at a hash of the node's name, so that nodes rarely compete. */
export function claimBlock(ctx: NodeContext, pool: IpPoolSpec): string | undefined {
  const { blocks } = ctx.machine.network.calico!
  const taken = [...blocks, ...(ctx.env.cluster!().network(ctx.machine).calico!.claimed ?? [])]
  const { base, length } = parseCidr(pool.cidr)
  const size = pool.blockSize ?? DEFAULT_BLOCK_SIZE
  const count = Math.floor(2 ** (size - length))
  const first = Math.floor(draw(0, 'calico block', ctx.machine.name) * count)
  for (let step = 0; step < count; step++) {
    const block = `${formatIpv4(base + ((first + step) % count) * 2 ** (32 - size))}/${size}`
    if (taken.some((other) => cidrContains(other, addressOf(block)) || cidrContains(block, addressOf(other)))) continue
    updateCalico(ctx, { blocks: [...blocks, block] })
    recordAffinity(ctx, block)
    return block
  }
  return undefined
}

/** The addresses that Pods can get. The first one in each pool is reserved for the tunnel device. */
const addressesIn = (ctx: NodeContext, pool: IpPoolSpec): readonly string[] =>
  blocksIn(ctx, pool)
    .flatMap((block) => {
      const range = parseCidr(block)
      return Array.from({ length: 2 ** (32 - range.length) }, (_, ordinal) => nth(range, ordinal))
    })
    .slice(1)

/** The next free address in the node's blocks. Released addresses are reused last. */
function freeAddress(ctx: NodeContext, pools: readonly IpPoolSpec[]): string | undefined {
  const { network } = ctx.machine
  const all = pools.flatMap((pool) => addressesIn(ctx, pool))
  const next = all.indexOf(network.calico!.lastReserved ?? '') + 1
  return [...all.slice(next), ...all.slice(0, next)].find((address) => !podAt(network, address))
}

/** Allocates an address, and claims blocks if the node's own are full. Undefined if the pools are exhausted. */
export function allocateAddress(ctx: NodeContext, pools: readonly IpPoolSpec[]): string | undefined {
  let address = freeAddress(ctx, pools)
  while (!address && pools.some((pool) => claimBlock(ctx, pool))) address = freeAddress(ctx, pools)
  if (address) updateCalico(ctx, { lastReserved: address })
  return address
}
