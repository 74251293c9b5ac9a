/**
 * `systemctl`: queries and controls the kubelet and containerd units. A control command schedules a fact and waits for
 * it to take effect.
 *
 * Upstream: systemd 252
 * Left out: other units, resource accounting, masking.
 */

import type { Command, CommandOutput } from '../../shell/command.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { own } from '../../std/own.ts'
import { type Millis, timestamp } from '../../std/time.ts'
import type { MachineFact } from '../fact.ts'
import { scheduleAfter } from '../node-context.ts'
import type { NodeHost } from '../programs/node-host.ts'
import { CONTAINERD_UNIT, fileOn, KUBELET_DROP_IN, KUBELET_UNIT } from './files.ts'
import { formatJournalLine, journalOf, lastPid, TITLES } from './journalctl.ts'
import { isUp, RESTART_DELAY, type Service, type ServiceName, servicesOf } from './unit-state.ts'

type QueryOutput = CommandOutput & { readonly exit: number }

interface Options {
  readonly verb: string
  readonly units: readonly string[]
  /** The number of journal lines to show. */
  readonly lines: number
  readonly now: boolean
}

function parseOptions(argv: readonly string[]): Options {
  const at = argv.findIndex((arg) => arg === '-n' || arg === '--lines')
  const args = at < 0 ? argv : argv.toSpliced(at, 2)
  const joined = /^(?:-n|--lines=)(\d+)$/.exec(argv.find((arg) => /^(-n|--lines=)\d/.test(arg)) ?? '')?.[1]
  const [verb = '', ...units] = args.slice(1).filter((arg) => !arg.startsWith('-'))
  return { verb, units, lines: Number((at < 0 ? joined : argv[at + 1]) ?? 10), now: argv.includes('--now') }
}

const FILES: Readonly<Record<ServiceName, readonly string[]>> = {
  kubelet: [KUBELET_UNIT, KUBELET_DROP_IN],
  containerd: [CONTAINERD_UNIT],
}

const PROGRAMS: Readonly<Record<ServiceName, string>> = {
  kubelet:
    '/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml',
  containerd: '/usr/bin/containerd',
}

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']

/** Formats `Mon 2026-01-05 09:00:00 UTC`. Simulated time starts on a Monday. */
function sinceText(at: Millis): string {
  const text = timestamp(at)
  const day = DAYS[(1 + Math.floor((at + 9 * 3_600_000) / 86_400_000)) % 7]
  return `${day} ${text.slice(0, 10)} ${text.slice(11, 19)} UTC`
}

const ago = (at: Millis, now: Millis): string => `${humanDuration(now - at).replace(/m(?=\d|$)/, 'min ')}`.trimEnd()

/** Formats the Active line. A failing service is shown as waiting for its restart. */
function activity(service: Service, now: Millis): string {
  const { since, problem, wanted: options } = service
  const last = problem ? now - ((now - since) % RESTART_DELAY) : since
  const when = `since ${sinceText(last)}; ${ago(last, now)} ago`
  if (problem) return `activating (auto-restart) (Result: exit-code) ${when}`
  return options ? `active (running) ${when}` : `inactive (dead) ${when}`
}

function statusText(host: NodeHost, name: ServiceName, { lines: maxLines }: Options): string {
  const { ctx } = host.kernel()
  const { machine, at } = ctx
  const service = servicesOf(machine)[name]
  const [unit, dropIn] = FILES[name]
  const pid = lastPid(machine, name)
  const program = PROGRAMS[name]
  const outcome = service.problem ? 'code=exited, status=1/FAILURE' : 'code=exited, status=0/SUCCESS'
  const up = isUp(service)
  const lines = [
    `${service.wanted ? '●' : '○'} ${TITLES[name]}`,
    `     Loaded: loaded (${unit}; ${service.enabled ? 'enabled' : 'disabled'}; preset: enabled)`,
    ...(dropIn ? [`    Drop-In: ${unit}.d`, `             └─${dropIn.slice(dropIn.lastIndexOf('/') + 1)}`] : []),
    `     Active: ${activity(service, at.now)}`,
    `       Docs: ${name === 'kubelet' ? 'https://kubernetes.io/docs/' : 'https://containerd.io'}`,
    ...(up ? [] : [`    Process: ${pid} ExecStart=${program} (${outcome})`]),
    `   Main PID: ${pid} (${up ? name : outcome})`,
    ...(up ? [`     CGroup: /system.slice/${name}.service`, `             └─${pid} ${program}`] : []),
    '',
  ]
  const journalLines = journalOf(ctx, [name])
    .slice(maxLines === 0 ? Number.POSITIVE_INFINITY : -maxLines)
    .map((line) => formatJournalLine(machine, line))
  return `${lines.join('\n')}\n${journalLines.join('')}`
}

const stateOf = (service: Service): string => (service.problem ? 'activating' : service.wanted ? 'active' : 'inactive')

const NOT_ACTIVE = 3

const QUERIES: Readonly<Record<string, (host: NodeHost, name: ServiceName, options: Options) => QueryOutput>> = {
  status: (host, name, options) => {
    const service = servicesOf(host.kernel().ctx.machine)[name]
    return { stdout: statusText(host, name, options), exit: isUp(service) ? 0 : NOT_ACTIVE }
  },
  'is-active': (host, name) => {
    const service = servicesOf(host.kernel().ctx.machine)[name]
    return { stdout: `${stateOf(service)}\n`, exit: isUp(service) ? 0 : NOT_ACTIVE }
  },
  'is-enabled': (host, name) => {
    const { enabled } = servicesOf(host.kernel().ctx.machine)[name]
    return { stdout: enabled ? 'enabled\n' : 'disabled\n', exit: enabled ? 0 : 1 }
  },
  cat: (host, name) => {
    const { machine } = host.kernel().ctx
    const texts = FILES[name].map((path) => `# ${path}\n${fileOn(machine, path)?.text ?? ''}`)
    return { stdout: texts.join('\n'), exit: 0 }
  },
}

type Verb = Extract<MachineFact, { readonly type: 'service/asked' }>['verb']

const CONTROL_VERBS: readonly string[] = ['start', 'stop', 'restart', 'enable', 'disable']

const JOB_DURATION: Millis = 300

function enqueueJob(host: NodeHost, service: ServiceName, verb: Verb): void {
  scheduleAfter(host.kernel().ctx, 0, { type: 'service/asked', service, verb })
}

const LINK = '/etc/systemd/system/multi-user.target.wants'

function linkText(host: NodeHost, verb: string, name: ServiceName): string {
  const { enabled } = servicesOf(host.kernel().ctx.machine)[name]
  if (verb === 'enable' && !enabled) return `Created symlink ${LINK}/${name}.service → ${FILES[name][0]}.\n`
  return verb === 'disable' && enabled ? `Removed "${LINK}/${name}.service".\n` : ''
}

const UNKNOWN: Readonly<Record<string, readonly [code: number, say: (unit: string) => string]>> = {
  status: [4, (unit) => `Unit ${unit} could not be found.\n`],
  cat: [1, (unit) => `No files found for ${unit}.\n`],
}

function unknownUnit(verb: string, unit: string): QueryOutput {
  const [exit, format] = own(UNKNOWN, verb) ?? [5, () => `Failed to ${verb} ${unit}: Unit ${unit} not found.\n`]
  return { stderr: format(unit), exit }
}

const isService = (name: string): name is ServiceName => Object.hasOwn(FILES, name)

function runSystemctl(host: NodeHost, argv: readonly string[]): CommandOutput {
  const options = parseOptions(argv)
  const { verb, units } = options
  if (verb === 'daemon-reload') return { exit: 0 }
  if (!own(QUERIES, verb) && !CONTROL_VERBS.includes(verb))
    return { stderr: `systemctl: kubefold does not model "${verb || 'list-units'}"\n`, exit: 1 }
  if (units.length === 0) return { stderr: 'Too few arguments.\n', exit: 1 }
  return units.map((unit) => runForUnit(host, options, unit.replace(/\.service$/, ''))).reduce(mergeOutputs)
}

function runForUnit(host: NodeHost, options: Options, name: string): CommandOutput {
  const { verb } = options
  if (!isService(name)) return unknownUnit(verb, `${name}.service`)
  if (own(QUERIES, verb)) return QUERIES[verb]!(host, name, options)
  const stderr = linkText(host, verb, name)
  enqueueJob(host, name, verb as Verb)
  if (options.now) enqueueJob(host, name, verb === 'enable' ? 'start' : 'stop')
  return { ...(stderr && { stderr }), wakeAt: host.now() + JOB_DURATION }
}

/** Concatenates the output for several units. The first nonzero exit code wins. */
const mergeOutputs = (one: CommandOutput, other: CommandOutput): CommandOutput => ({
  ...one,
  ...other,
  stdout: (one.stdout ?? '') + (other.stdout ?? ''),
  stderr: (one.stderr ?? '') + (other.stderr ?? ''),
  ...(one.exit && { exit: one.exit }),
})

export const systemctl = (host: NodeHost): Command<null> => ({
  run: (_state, input, { argv }) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    return [null, input.type === 'woke' ? { exit: 0 } : runSystemctl(host, argv)]
  },
})
