/**
 * The `bridge` command: shows the forwarding database (MAC address to port or remote machine) and the ports of cni0.
 *
 * Upstream: iproute2 6.1
 * Left out: vlan, mdb and all modifications.
 */

import type { Finished } from '../../../shell/command.ts'
import { bridgeFdb, bridgeLink } from '../../network/ip-command.ts'
import type { NodeHost } from '../node-host.ts'
import { isOnMachine, networkOf } from './kernel-view.ts'

/** Filters lines by device and removes the device name from them, as iproute2 does. */
export function ofDevice(lines: string, device: string | undefined): string {
  if (device === undefined) return lines
  const wanted = lines.split('\n').filter((line) => line.includes(` dev ${device} `))
  return wanted.map((line) => `${line.replace(` dev ${device}`, '')}\n`).join('')
}

export function bridge(host: NodeHost, [, object = '', ...words]: readonly string[]): Finished {
  const isShown = words.length === 0 || 'show'.startsWith(words[0]!) || 'list'.startsWith(words[0]!)
  if (!/^(fdb|link)$/.test(object) || !isShown)
    return { err: 'bridge: kubefold models only "bridge fdb show [dev NAME]" and "bridge link"\n', code: 1 }
  if (!isOnMachine(host)) return {}
  const network = networkOf(host)
  const at = words.indexOf('dev')
  return {
    out: object === 'link' ? bridgeLink(network) : ofDevice(bridgeFdb(network), at < 0 ? undefined : words[at + 1]),
  }
}
