/**
 * Resolves command names inside a container: the image's programs, container-specific commands, and the shared shell
 * commands with busybox's error messages.
 *
 * Network, process and disk diagnostics are in tools/.
 */

import { tar } from '../../images/archive.ts'
import { bindNslookup } from '../../images/bind-nslookup.ts'
import { curl } from '../../images/curl.ts'
import { dig, getent } from '../../images/dig.ts'
import { etcdctl } from '../../images/etcd/etcdctl.ts'
import { etcdutl } from '../../images/etcd/etcdutl.ts'
import { wget } from '../../images/http-clients.ts'
import { hostname, id, type Tell, uname, whoami } from '../../images/identity.ts'
import { listFiles } from '../../images/list-files.ts'
import { memoryLimitOf } from '../../images/memory-limit.ts'
import { hasOldLookup, lookUpName, lookUpNameOfOld, netcat } from '../../images/name-lookup.ts'
import { tellingOfOptions } from '../../images/passed-over.ts'
import type { ProgramInput } from '../../images/program.ts'
import { BUSYBOX_PATH } from '../../images/registry/image-files.ts'
import {
  atOnce,
  type Command,
  type CommandHost,
  type CommandInput,
  type FileFailure,
  type Finished,
  isFileFailure,
} from '../../shell/command.ts'
import { COMMANDS } from '../../shell/commands/index.ts'
import { END_OF_INPUT } from '../../std/control-keys.ts'
import { host } from '../host-part.ts'
import { KERNEL_VERSION } from '../slice.ts'
import type { NodeHost, NodeProgram } from './node-host.ts'
import { mountOptions, toldMounts } from './shell-files.ts'
import { toolNamed } from './tools/index.ts'

type Make = (host: NodeHost) => Command

const saying =
  (run: (host: NodeHost, command: CommandHost) => Finished): Make =>
  (host) =>
    atOnce((command) => run(host, command))

/** A gVisor sandbox reports its own kernel version. */
function kernelOf({ kernel }: NodeHost): string {
  const { turn, pod } = kernel()
  return pod.pod.spec.runtimeClassName && host().isInGvisor(turn, pod.pod) ? '4.19.0-gvisor' : KERNEL_VERSION
}

const ofItself = (tell: Tell): Make =>
  saying((program, { argv, files }) => {
    const { hostname: name, user } = program
    return tell({ hostname: name, user, kernelVersion: () => kernelOf(program), read: files.read }, argv)
  })

/** When it is run directly instead of by a shell, `env` prints only the container's environment. */
const environmentBy =
  (name: 'env' | 'printenv'): Make =>
  (host) => {
    const alone = host.argv.length === 1 && host.argv[0]!.endsWith('env')
    const all = () => host.environment.map(([name, value]) => `${name}=${value}\n`).join('')
    return alone ? atOnce(() => ({ out: all() })) : COMMANDS[name]!
  }

const DEVICES: Readonly<Record<string, string>> = { cgroup2: 'cgroup', ext4: '/dev/sda1' }

/** Lists the mounts, filtered by `-t TYPE`. */
function mountedText(host: NodeHost, argv: readonly string[]): string {
  const type = argv.includes('-t') ? argv[argv.indexOf('-t') + 1] : undefined
  return toldMounts(host)
    .filter(({ fileSystem }) => type === undefined || fileSystem === type)
    .map((mount) => {
      const { at, fileSystem } = mount
      return `${DEVICES[fileSystem] ?? fileSystem} on ${at || '/'} type ${fileSystem} (${mountOptions(host, mount)})\n`
    })
    .join('')
}

const mount = (host: NodeHost, { argv }: CommandHost): Finished =>
  argv.length === 1 || (argv.length === 3 && argv[1] === '-t')
    ? { out: mountedText(host, argv) }
    : { err: 'mount: kubefold supports only listing mounts: "mount" or "mount -t TYPE"\n', code: 1 }

const isFound = (text: string | FileFailure): text is string => !isFileFailure(text)

const settingPath = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`

const SETTINGS = '/etc/sysctl.d'

/** The configuration files to load: all of /etc/sysctl.d with `--system`, or one file with `-p`. */
function settingsFiles({ argv, files }: CommandHost): readonly string[] {
  if (argv[1] === '-p') return [argv[2] ?? '/etc/sysctl.conf']
  const names = argv[1] === '--system' ? files.list(SETTINGS) : []
  return isFileFailure(names) ? [] : names.map((name) => `${SETTINGS}/${name}`)
}

function sysctl(command: CommandHost): Finished {
  const applied = settingsFiles(command).map((path): Finished => {
    const text = command.files.read(path)
    if (!isFound(text)) return { err: `sysctl: cannot open "${path}": No such file or directory\n`, code: 1 }
    const lines = text.split('\n').filter((line) => /^\s*[^#;\s]/.test(line))
    const { out = '', ...rest } = set(command, lines)
    return { out: `${command.argv[1] === '-p' ? '' : `* Applying ${path} ...\n`}${out}`, ...rest }
  })
  if (applied.length === 0)
    return set(
      command,
      command.argv.slice(1).filter((word) => !word.startsWith('-')),
    )
  const err = applied.map((one) => one.err ?? '').join('')
  return { out: applied.map((one) => one.out ?? '').join(''), err, ...(err && { code: 1 }) }
}

/**
 * Prints sysctls (`NAME`) or sets them (`NAME=VALUE`). A Pod sees the sysctls of its securityContext; setting them
 * works on a machine.
 */
function set({ argv, files }: CommandHost, words: readonly string[]): Finished {
  const told = words.map((word) => {
    const [name = '', value] = word.trim().split(/ *= */)
    if (!isFound(files.read(settingPath(name)))) return { err: `sysctl: error: '${name}' is an unknown key\n` }
    const failed = value === undefined ? undefined : files.write(settingPath(name), `${value}\n`)
    if (failed) return { err: `sysctl: error setting key '${name}': ${failed.failure}\n` }
    return { out: `${argv.includes('-n') ? '' : `${name} = `}${String(files.read(settingPath(name))).trimEnd()}\n` }
  })
  const [out, err] = [told.map((one) => one.out ?? '').join(''), told.map((one) => one.err ?? '').join('')]
  return { out, err, ...(err && { code: 1 }) }
}

/** Picks BIND's nslookup if the image has dig, and busybox's otherwise. */
function nslookupOf(host: NodeHost) {
  if (host.files().lstat('/bin/dig')) return bindNslookup
  return hasOldLookup(host.kernel().container.image) ? lookUpNameOfOld : lookUpName
}

const OWN: Readonly<Record<string, Make>> = {
  ls: (host) => atOnce((command) => listFiles(host, command)),
  env: environmentBy('env'),
  printenv: environmentBy('printenv'),
  hostname: ofItself(hostname),
  id: ofItself(id),
  whoami: ofItself(whoami),
  uname: ofItself(uname),
  wget,
  curl,
  nslookup: saying((host, { argv }) => nslookupOf(host)(host, argv)),
  nc: netcat,
  dig: saying(dig),
  getent: saying(getent),
  mount: saying(mount),
  sysctl: saying((_host, command) => sysctl(command)),
  tar,
}

/** Containers run in the C locale, so messages use ASCII quotes. */
const PLAIN_QUOTES: Rewording = [[/[‘’]/g, "'"]]

const NO_FILE = '(No such file or directory|Permission denied)'

const cannotOpen = (name: string): Rewording => [
  [new RegExp(`^${name}: (?!can't)(.*?): ${NO_FILE}$`, 'gm'), `${name}: can't open '$1': $2`],
]

/** Rewrites GNU error messages to their busybox equivalents. */
const BUSYBOX_WORDS: Readonly<Record<string, Rewording>> = {
  cat: [...cannotOpen('cat'), [/^cat: .*: Is a directory$/gm, 'cat: read error: Is a directory']],
  chmod: [[/^chmod: invalid mode: (.*)\n.*$/gm, 'chmod: invalid mode $1']],
  cp: [
    [/^cp: cannot (create) regular file /gm, "cp: can't $1 "],
    [/^cp: cannot stat /gm, "cp: can't stat "],
    [/^cp: -r not specified; /gm, 'cp: '],
  ],
  cut: [[/you must specify (a list.*)\n.*/g, 'expected $1']],
  diff: [[new RegExp(`^diff: (.*): ${NO_FILE}$`, 'gm'), "diff: can't stat '$1': $2"]],
  expr: [[/syntax error: .*$/gm, 'syntax error']],
  find: [[/^find: '(.*)': /gm, 'find: $1: ']],
  head: [[/^head: cannot open '(.*)' for reading: /gm, 'head: $1: ']],
  ln: [[/^ln: failed to create \w+ link '(.*)': /gm, 'ln: $1: ']],
  md5sum: cannotOpen('md5sum'),
  mkdir: [[/^mkdir: cannot create directory '(.*?)': (.*)$/gm, "mkdir: can't create directory '$1': $2"]],
  mv: [
    [/^mv: cannot move '(.*)' to '.*': /gm, "mv: can't rename '$1': "],
    [/^mv: cannot stat /gm, "mv: can't rename "],
  ],
  rm: [
    [/^rm: cannot remove '(.*?)': Is a directory$/gm, "rm: '$1' is a directory"],
    [/^rm: cannot remove '(.*?)': (.*)$/gm, "rm: can't remove '$1': $2"],
  ],
  rmdir: [[/^rmdir: failed to remove /gm, 'rmdir: ']],
  sed: [[/^sed: couldn't open temporary file (.*): (.*)$/gm, "sed: can't create temp file '$1': $2"]],
  sha256sum: cannotOpen('sha256sum'),
  sleep: [[/^sleep: invalid time interval (.*)\n.*$/gm, 'sleep: invalid number $1']],
  sort: [[/^sort: cannot read: /gm, 'sort: ']],
  stat: [[/^stat: cannot statx /gm, "stat: can't stat "]],
  tail: [[/^tail: cannot open '(.*)' for reading: (.*)$/gm, "tail: can't open '$1': $2\ntail: no files"]],
  touch: [[/^touch: cannot touch '(.*?)': (.*)$/gm, 'touch: $1: $2']],
}

type Rewording = readonly (readonly [RegExp, string])[]

const reworded = (command: Command, words: Rewording): Command => ({
  ...command,
  run: (state, input, host) => {
    const [next, output] = command.run(state, input, host)
    const { stderr } = output
    const inItsWords = (text: string) => words.reduce((said, [pattern, own]) => said.replace(pattern, own), text)
    return [next, stderr ? { ...output, stderr: inItsWords(stderr) } : output]
  },
})

function shared(name: string, { files }: NodeHost): Command | undefined {
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  const own = files().lstat(BUSYBOX_PATH) ? (BUSYBOX_WORDS[name] ?? []) : []
  return command && reworded(command, [...PLAIN_QUOTES, ...own])
}

function programInput(input: CommandInput): ProgramInput {
  if (input.type === 'input') return { type: 'stdin', text: input.text + (input.end ? END_OF_INPUT : '') }
  return input.type === 'woke' ? { type: 'woke' } : { type: 'start' }
}

/** Adapts a program of the image to a command that the shell runs and waits for. */
const asCommand = (program: NodeProgram, host: NodeHost): Command => ({
  run: (state, input, command) => {
    if (input.type === 'signal') return [state, { exit: 130 }]
    const own: NodeHost = {
      ...host,
      argv: command.argv,
      environment: Object.entries(command.environment),
      isFirst: false,
      ...(host.isFirst && { isOfFirst: true }),
    }
    const [next, output] = program.run(state ?? undefined, programInput(input), own)
    if (output.memory && output.memory > (memoryLimitOf(host) || Number.POSITIVE_INFINITY))
      return [next, { stderr: 'Killed\n', exit: KILLED }]
    const { stdout, stderr, exit, wakeAt } = output
    return [
      next,
      {
        ...(stdout && { stdout }),
        ...(stderr && { stderr }),
        ...(exit !== undefined && { exit }),
        ...(exit === undefined && program.reads && { reads: true }),
        // A server runs until it is killed.
        ...(exit === undefined && { wakeAt: wakeAt ?? command.now() + FOREVER }),
      },
    ]
  },
})

const KILLED = 137
const FOREVER = 1e12

/** Programs that are installed on machines as well as in images. */
const ON_MACHINES: ReadonlyMap<string, NodeProgram> = new Map(
  Object.entries({ etcdctl, etcdutl } as Record<string, NodeProgram>),
)

export function containerCommand(name: string, host: NodeHost): Command | undefined {
  const program = host.executable(name)
  if (program) return asCommand(program, host)
  if (!host.files().lstat(`/bin/${name}`)) return undefined
  if (ON_MACHINES.has(name)) return asCommand(ON_MACHINES.get(name)!, host)
  const make = Object.hasOwn(OWN, name) ? OWN[name] : undefined
  return tellingOfOptions(name, make?.(host) ?? shared(name, host) ?? toolNamed(name, host))
}

export const commandNames = (): readonly string[] =>
  [...new Set([...Object.keys(OWN), ...Object.keys(COMMANDS)])].sort()
