/**
 * `ping` and `traceroute`. Each packet goes through the network model, so a broken link or a missing route shows up. A
 * ClusterIP does not reply, because it is a virtual address.
 *
 * Upstream: busybox 1.36, and iputils 20221126 in images that have it
 * Left out: IPv6, the effect of packet size on latency, the ICMP errors shown by -v.
 */

import { isProblem } from '../../../images/file-tree.ts'
import type { FetchFailure } from '../../../images/program.ts'
import type { Command, CommandHost, CommandOutput } from '../../../shell/command.ts'
import { type Arguments, readArguments } from '../../../shell/commands/arguments.ts'
import type { Draw } from '../../../std/draw.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import type { Echo } from '../../network/echo.ts'
import type { NodeHost } from '../node-host.ts'
import { busyboxUsage, hasLargeTools } from './kernel-view.ts'

/** Looks up a name in the container's /etc/hosts. */
function inHosts({ files }: NodeHost, name: string): string | undefined {
  const text = files().read('/etc/hosts')
  const lines = isProblem(text) ? [] : text.split('\n').map((line) => line.trim().split(/\s+/))
  return lines.find(([address, ...names]) => !address?.includes(':') && names.includes(name))?.[0]
}

/** Sends a packet to a name or an address. */
type Ask = (name: string, protocol: 'icmp' | 'udp') => Echo | FetchFailure

const askFrom =
  (host: NodeHost): Ask =>
  (name, protocol) => {
    const { turn, pod } = host.kernel()
    const from = { machine: turn.machine.name, pod: pod.pod.metadata.uid }
    return turn.at.outside?.().echo(from, inHosts(host, name) ?? name, protocol) ?? { error: 'unreachable' }
  }

const isFailure = (answer: Echo | FetchFailure): answer is FetchFailure => 'error' in answer

/** The round-trip time in microseconds. It is longer between machines, and for the first packet because of ARP. */
function roundTrip(draw: Draw, { isFar, address }: Echo, sequence: number, now: Millis): number {
  const drawn = draw('round trip', address, sequence, now)
  const usual = isFar ? 280 + drawn * 240 : 48 + drawn * 60
  return Math.round(sequence === 0 ? usual * 1.8 : usual)
}

const millis = (micros: number): string => (micros / 1000).toFixed(3)

interface Pinging {
  readonly address: string
  readonly begun: Millis
  readonly sent: number
  /** The round-trip times of the replies. */
  readonly times: readonly number[]
  readonly isOver: boolean
  /** The name did not resolve, and the error is reported after a delay. */
  readonly isUnknown?: boolean
}

interface Words {
  readonly first: (name: string, address: string, size: number) => string
  readonly answer: (size: number, address: string, sequence: number, ttl: number, time: number) => string
  readonly end: (name: string, pinging: Pinging, now: Millis) => string
  readonly unknown: (name: string) => string
  readonly unknownCode: number
}

const loss = ({ sent, times }: Pinging): string =>
  `${sent === 0 ? 0 : Math.floor(((sent - times.length) * 100) / sent)}% packet loss`

const mean = (times: readonly number[]): number => times.reduce((sum, time) => sum + time, 0) / times.length

const spread = (times: readonly number[]): string =>
  [Math.min(...times), Math.floor(mean(times)), Math.max(...times)].map(millis).join('/')

const deviation = (times: readonly number[]): number =>
  Math.sqrt(Math.max(0, mean(times.map((time) => time * time)) - mean(times) ** 2))

const BUSYBOX: Words = {
  first: (name, address, size) => `PING ${name} (${address}): ${size} data bytes\n`,
  answer: (size, address, sequence, ttl, time) =>
    `${size + 8} bytes from ${address}: seq=${sequence} ttl=${ttl} time=${millis(time)} ms\n`,
  end: (name, pinging) => {
    const { sent, times } = pinging
    const told = `${sent} packets transmitted, ${times.length} packets received, ${loss(pinging)}\n`
    const summary = times.length > 0 ? `round-trip min/avg/max = ${spread(times)} ms\n` : ''
    return `\n--- ${name} ping statistics ---\n${told}${summary}`
  },
  unknown: (name) => `ping: bad address '${name}'\n`,
  unknownCode: 1,
}

const IPUTILS: Words = {
  first: (name, address, size) => `PING ${name} (${address}) ${size}(${size + 28}) bytes of data.\n`,
  answer: (size, address, sequence, ttl, time) => {
    const shown = time < 1000 ? millis(time) : (time / 1000).toFixed(2)
    return `${size + 8} bytes from ${address}: icmp_seq=${sequence + 1} ttl=${ttl} time=${shown} ms\n`
  },
  end: (name, pinging, now) => {
    const { sent, times, begun } = pinging
    const told = `${sent} packets transmitted, ${times.length} received, ${loss(pinging)}, time ${now - begun}ms\n`
    const summary = times.length > 0 ? `rtt min/avg/max/mdev = ${spread(times)}/${millis(deviation(times))} ms\n` : '\n'
    return `\n--- ${name} ping statistics ---\n${told}${summary}`
  },
  unknown: (name) => `ping: ${name}: Try again\n`,
  unknownCode: 2,
}

/** How long ping waits after the last packet if it has received no reply. */
const LONGEST_WAIT: Millis = seconds(10)

const numberOf = ({ values }: Arguments, letter: string, otherwise: number): number =>
  values[letter] === undefined ? otherwise : Number(values[letter])

interface Ping {
  readonly ask: Ask
  readonly words: Words
  readonly name: string
  readonly wanted: Arguments
}

type Turned = readonly [Pinging | null, CommandOutput]

const finish = ({ words, name }: Ping, pinging: Pinging, now: Millis, said = ''): Turned => [
  null,
  { stdout: said + words.end(name, pinging, now), exit: pinging.times.length === 0 ? 1 : 0 },
]

/** Sends one packet. A reply always arrives before the next packet is due. */
function send(ping: Ping, before: Pinging, { draw, now }: CommandHost, said = ''): Turned {
  const { ask, words, wanted } = ping
  const size = numberOf(wanted, 's', 56)
  const answer = ask(before.address, 'icmp')
  const isAnswered = !isFailure(answer) && answer.isAnswered
  const time = isAnswered ? roundTrip(draw, answer, before.sent, now()) : 0
  const line = isAnswered ? words.answer(size, before.address, before.sent, answer.ttl, time) : ''
  const isLast = before.sent + 1 === numberOf(wanted, 'c', Number.POSITIVE_INFINITY)
  const times = isAnswered ? [...before.times, time] : before.times
  const next: Pinging = { ...before, sent: before.sent + 1, times, isOver: isLast }
  const out = said + (wanted.flags.has('q') ? '' : line)
  if (isLast && isAnswered) return finish(ping, next, now(), out)
  const patience = times.length > 0 ? seconds(1) : seconds(numberOf(wanted, 'W', LONGEST_WAIT / 1000))
  const wakeAt = now() + (isLast ? patience : seconds(numberOf(wanted, 'i', 1)))
  return [next, { ...(out && { stdout: out }), wakeAt }]
}

const UNKNOWN: Pinging = { address: '', begun: 0, sent: 0, times: [], isOver: false, isUnknown: true }

const notKnown = ({ words, name }: Ping): CommandOutput => ({ stderr: words.unknown(name), exit: words.unknownCode })

function begin(ping: Ping, command: CommandHost): Turned {
  const { ask, words, name, wanted } = ping
  const found = ask(name, 'icmp')
  if (isFailure(found)) return found.after ? [UNKNOWN, { wakeAt: command.now() + found.after }] : [null, notKnown(ping)]
  const { address } = found
  const pinging: Pinging = { address, begun: command.now(), sent: 0, times: [], isOver: false }
  return send(ping, pinging, command, words.first(name, address, numberOf(wanted, 's', 56)))
}

function goOn(ping: Ping, pinging: Pinging, command: CommandHost): Turned {
  if (pinging.isUnknown) return [null, notKnown(ping)]
  const deadline = pinging.begun + seconds(numberOf(ping.wanted, 'w', Number.POSITIVE_INFINITY))
  return pinging.isOver || command.now() >= deadline
    ? finish(ping, pinging, command.now())
    : send(ping, pinging, command)
}

/** Drops the leading newline, because the terminal has already printed one after `^C`. */
function interrupted(ping: Ping, pinging: Pinging | null | undefined, now: Millis): Turned {
  if (!pinging || pinging.isUnknown) return [null, { exit: 130 }]
  const [, { stdout = '', exit }] = finish(ping, pinging, now)
  return [null, { stdout: stdout.slice(1), exit: exit! }]
}

const PING_GRAMMAR = { flags: '46Aqnv', values: 'cstiIWwp' }

const pinging = (ask: Ask, words: Words): Command<Pinging | null> => ({
  run: (state, input, command) => {
    const wanted = readArguments(command.argv, PING_GRAMMAR)
    if (typeof wanted === 'string' || wanted.operands[0] === undefined) {
      const problem = typeof wanted === 'string' ? wanted.split('\n')[0]!.replace('ping: ', '') : undefined
      const { err, code = 1 } = busyboxUsage('ping', '[OPTIONS] HOST', problem)
      return [null, { stderr: err!, exit: code }]
    }
    const asked: Ping = { ask, words, name: wanted.operands[0], wanted }
    if (input.type === 'signal') return interrupted(asked, state, command.now())
    return state ? goOn(asked, state, command) : begin(asked, command)
  },
})

export const ping = (host: NodeHost): Command<Pinging | null> =>
  pinging(askFrom(host), hasLargeTools(host) ? IPUTILS : BUSYBOX)

/** ping on the user's workstation. */
export const pingOutside = (ask: Ask): Command<Pinging | null> =>
  pinging(ask, { ...IPUTILS, unknown: (name) => `ping: ${name}: Name or service not known\n` })

interface Tracing {
  /** The TTL of the probe that is timing out. */
  readonly ttl: number
}

const TRACEROUTE_GRAMMAR = { flags: '46FIlnrv', values: 'fmpqstwgiz' }

/** Formats one hop with three probes. Returns undefined if the hop does not reply. */
function distance(ttl: number, answer: Echo, isNumeric: boolean, command: CommandHost): string | undefined {
  const who = answer.routers[ttl - 1] ?? (answer.isAnswered ? answer.address : undefined)
  if (who === undefined) return undefined
  const times = [1, 2, 3].map((probe) => {
    const isNear = ttl === 1 && answer.routers.length > 0
    return `  ${millis(roundTrip(command.draw, { ...answer, isFar: !isNear && answer.isFar }, probe, command.now() + ttl))} ms`
  })
  return `${String(ttl).padStart(2)}  ${who}${isNumeric ? '' : ` (${who})`}${times.join('')}\n`
}

export const traceroute = (host: NodeHost): Command<Tracing | null> => ({
  run: (state, input, command) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    const wanted = readArguments(command.argv, TRACEROUTE_GRAMMAR)
    const name = typeof wanted === 'string' ? undefined : wanted.operands[0]
    if (typeof wanted === 'string' || name === undefined) {
      const { err, code = 1 } = busyboxUsage(
        'traceroute',
        '[-46FIlnrv] [-f 1ST_TTL] [-m MAXTTL] [-q PROBES] HOST [BYTES]',
      )
      return [null, { stderr: err!, exit: code }]
    }
    const answer = askFrom(host)(name, wanted.flags.has('I') ? 'icmp' : 'udp')
    if (isFailure(answer)) return [null, { stderr: `traceroute: bad address '${name}'\n`, exit: 1 }]
    const most = numberOf(wanted, 'm', 30)
    const title = `traceroute to ${name} (${answer.address}), ${most} hops max, 46 byte packets\n`
    let out = state ? `${String(state.ttl).padStart(2)}  *  *  *\n` : title
    for (let ttl = (state?.ttl ?? 0) + 1; ttl <= most; ttl++) {
      const line = distance(ttl, answer, wanted.flags.has('n'), command)
      if (line === undefined)
        return [{ ttl }, { stdout: out, wakeAt: command.now() + 3 * seconds(numberOf(wanted, 'w', 5)) }]
      out += line
      if (ttl > answer.routers.length) break
    }
    return [null, { stdout: out, exit: 0 }]
  },
})
