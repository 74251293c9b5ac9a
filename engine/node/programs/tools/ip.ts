/**
 * The `ip` command: links, addresses, routes and neighbors of a Pod, or of the machine for a hostNetwork Pod.
 *
 * Upstream: busybox 1.36, and iproute2 6.1 in images that have it
 * Left out: tunnels, policy routing, statistics, and all modifications except `ip link set` on a Pod's veth. The
 * kubelet's probes do not notice a veth that is down.
 */

import type { Finished } from '../../../shell/command.ts'
import { macOf } from '../../../std/hardware.ts'
import { setSorted, sortedValues } from '../../../std/sorted.ts'
import { gatewayOf } from '../../network/flannel.ts'
import {
  addressLines,
  busyboxLinkLines,
  ipNeigh,
  type Link,
  linkLines,
  nameText,
  stateOf,
  textOf,
} from '../../network/ip-command.ts'
import { vethOf } from '../../network/machine-network.ts'
import { sourceFor } from '../../network/walk.ts'
import type { NodeHost } from '../node-host.ts'
import { ofDevice } from './bridge.ts'
import {
  busyboxUsage,
  hasLargeTools,
  isOnMachine,
  linksIn,
  mayUse,
  networkOf,
  routeLines,
  unchangeable,
} from './kernel-view.ts'

interface Asked {
  /** `-4`, `-o`, `-br` */
  readonly options: ReadonlySet<string>
  /** `address`, `link`, … */
  readonly object: string
  readonly verb: string
  readonly rest: readonly string[]
}

const OBJECTS = ['address', 'link', 'route', 'neighbour', 'rule', 'tunnel']
const VERBS = ['show', 'list', 'ls', 'lst', 'get', 'add', 'append', 'change', 'delete', 'flush', 'replace', 'set']

/** Expands an abbreviation: `ip a`, `ip r`. */
const whole = (words: readonly string[], word: string): string | undefined =>
  words.find((name) => name.startsWith(word))

function askedOf(argv: readonly string[]): Asked | undefined {
  const words = argv.slice(1)
  const first = words.findIndex((word) => !word.startsWith('-'))
  const object = first < 0 ? undefined : whole(OBJECTS, words[first]!)
  if (object === undefined) return undefined
  const verb = words[first + 1] === undefined ? undefined : whole(VERBS, words[first + 1]!)
  const rest = words.slice(first + (verb === undefined ? 1 : 2))
  return { options: new Set(words.slice(0, first)), object, verb: verb ?? 'show', rest }
}

/** `eth0`, `dev eth0` */
const deviceIn = (rest: readonly string[]): string | undefined =>
  rest.filter((word) => !['dev', 'up', 'scope', 'global', 'link'].includes(word))[0]

function chosen(host: NodeHost, { rest, object }: Asked): readonly Link[] | Finished {
  const device = deviceIn(rest)
  const links = linksIn(host).filter(({ name }) => device === undefined || name === device)
  if (links.length > 0) return links
  if (hasLargeTools(host)) return { err: `Device "${device}" does not exist.\n`, code: 1 }
  return { err: `ip: can't find device '${device}'\n`, code: object === 'link' ? 2 : 1 }
}

const isList = (found: readonly Link[] | Finished): found is readonly Link[] => Array.isArray(found)

/** Filters the addresses by `-4` or `-6`. */
function ofFamily({ options }: Asked, link: Link): Link {
  const family = options.has('-4') ? 'inet' : options.has('-6') ? 'inet6' : undefined
  return family ? { ...link, addresses: link.addresses.filter(([own]) => own === family) } : link
}

/** The `-o` format: one line per address. */
const oneLine = (link: Link): readonly string[] => {
  const lines = addressLines(link)
  return link.addresses.map((_address, i) => `${link.index}: ${link.name}${lines[2 * i]}\\${lines[2 * i + 1]}`)
}

const brief = (link: Link, what: string): string => `${nameText(link).padEnd(16)} ${stateOf(link).padEnd(14)} ${what} `

function addresses(host: NodeHost, asked: Asked, links: readonly Link[]): readonly string[] {
  const { options } = asked
  const shown = links.map((link) => ofFamily(asked, link))
  if (options.has('-br'))
    return shown.map((link) => brief(link, link.addresses.map(([, text]) => text.split(' ')[0]).join(' ')))
  if (options.has('-o')) return shown.flatMap(oneLine)
  const isOfFamily = options.has('-4') || options.has('-6')
  const heads = hasLargeTools(host) ? linkLines : busyboxLinkLines
  return shown.flatMap((link) => [...heads(link).slice(0, isOfFamily ? 1 : 2), ...addressLines(link)])
}

function interfaces(host: NodeHost, { options }: Asked, links: readonly Link[]): readonly string[] {
  if (options.has('-br')) return links.map((link) => brief(link, link.hardware))
  const heads = links.map((link) => (hasLargeTools(host) ? linkLines(link, 'mode DEFAULT ') : busyboxLinkLines(link)))
  return options.has('-o') ? heads.map((lines) => lines.join('\\')) : heads.flat()
}

/** Unlike busybox, iproute2 prints the protocol of a route. */
const routes = (host: NodeHost): readonly string[] =>
  routeLines(host).map((line) =>
    hasLargeTools(host)
      ? line.replace('scope link  src', 'proto kernel scope link src')
      : line.replace('proto kernel scope link src', 'scope link  src'),
  )

function routeTo(host: NodeHost, address = ''): string {
  const own =
    linksIn(host)
      .find(({ name }) => name === 'eth0')
      ?.addresses[0]?.[1].split('/')[0] ?? ''
  if (isOnMachine(host)) return `${address} dev eth0  src ${sourceFor(networkOf(host), address)} `
  if (!hasLargeTools(host)) return `${address} dev eth0  src ${own} `
  return `${address} via ${gatewayOf(networkOf(host).podCidr!)} dev eth0 src ${own} uid ${host.user.uid} \n    cache `
}

/** A Pod's neighbor table holds only its gateway. */
function neighbours(host: NodeHost, { rest }: Asked): readonly string[] {
  const network = networkOf(host)
  if (isOnMachine(host)) return ofDevice(ipNeigh(network), deviceIn(rest)).trimEnd().split('\n')
  const known = `${gatewayOf(network.podCidr!)} dev eth0 lladdr ${macOf(network.node, 'cni0')}`
  return [hasLargeTools(host) ? `${known} REACHABLE ` : `${known} ref 1 used 0/0/0 probes 1 REACHABLE`]
}

const RULES = ['0:\tfrom all lookup local ', '32766:\tfrom all lookup main ', '32767:\tfrom all lookup default ']

const CHANGES: ReadonlySet<string> = new Set(['add', 'append', 'change', 'delete', 'flush', 'replace', 'set'])

/** `ip link set veth… up|down`, the only supported modification. */
function switched(host: NodeHost, { object, verb, rest }: Asked): Finished | undefined {
  const { turn } = host.kernel()
  const [name, wish] = rest.filter((word) => word !== 'dev')
  const link = sortedValues(turn.machine.network.pods).find((one) => vethOf(one) === name)
  if (object !== 'link' || verb !== 'set' || !link || !isOnMachine(host) || !mayUse(host, 'NET_ADMIN')) return undefined
  if (wish !== 'up' && wish !== 'down') return undefined
  const { isDown: _isDown, ...up } = link
  const pods = setSorted(turn.machine.network.pods, link.uid, wish === 'up' ? up : { ...up, isDown: true as const })
  turn.machine = { ...turn.machine, network: { ...turn.machine.network, pods } }
  return {}
}

function changed(host: NodeHost, asked: Asked): Finished {
  const { object } = asked
  const done = switched(host, asked)
  if (done) return done
  if (hasLargeTools(host)) return unchangeable(host, 'RTNETLINK answers', 2)
  return unchangeable(host, object === 'link' ? 'ip: SIOCSIFFLAGS' : 'ip: RTNETLINK answers', 2)
}

export function ip(host: NodeHost, argv: readonly string[]): Finished {
  const asked = askedOf(argv)
  if (!asked && hasLargeTools(host))
    return { err: 'ip: kubefold models only ip address, link, route, neighbour, rule and tunnel\n', code: 1 }
  if (!asked) return busyboxUsage('ip', '[OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]')
  const { object, verb, rest } = asked
  if (CHANGES.has(verb)) return changed(host, asked)
  if (object === 'route') return { out: textOf(verb === 'get' ? [routeTo(host, rest[0])] : routes(host)) }
  if (object === 'neighbour') return { out: textOf(neighbours(host, asked)) }
  if (object === 'rule') return { out: textOf(RULES) }
  if (object === 'tunnel') return {}
  const links = chosen(host, asked)
  if (!isList(links)) return links
  return { out: textOf(object === 'link' ? interfaces(host, asked, links) : addresses(host, asked, links)) }
}
