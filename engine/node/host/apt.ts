/**
 * `apt-get`, `apt-mark` and `apt-cache`, for upgrading kubeadm, kubelet and kubectl. The packages are held, and each
 * minor version has its own repository.
 *
 * Upstream: apt 2.6
 * Left out: interactive prompts. An operation that needs confirmation aborts without -y.
 */

import { compareVersions, isSeries, releasesIn } from '../../images/registry/releases.ts'
import { type Command, type CommandHost, type CommandOutput, isFileFailure } from '../../shell/command.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { NodeHost } from '../programs/node-host.ts'
import {
  type Installed,
  isPackage,
  LIST,
  listedSeries,
  listText,
  PACKAGES,
  type PackageName,
  type Packages,
  packagesIn,
  packageVersion,
  repositoryOf,
  SOURCES,
  STATUS,
  statusText,
} from './packages.ts'

/** The immediate output of an operation, its duration, and the step that completes it. */
interface Work {
  readonly first: CommandOutput
  readonly takes?: Millis
  readonly after?: () => CommandOutput
}

interface Desk {
  readonly command: CommandHost
  readonly isAtTerminal: boolean
}

const textAt = ({ command: { files } }: Desk, path: string): string => {
  const text = files.read(path)
  return isFileFailure(text) ? '' : text
}

const installedOn = (desk: Desk): Packages => packagesIn(textAt(desk, STATUS))

/** Progress lines end in "Done" only on a terminal. */
const steps = ({ isAtTerminal }: Desk, ...names: readonly string[]): string =>
  names.map((name) => `${name}...${isAtTerminal ? ' Done' : ''}\n`).join('')

const fails = (stderr: string, stdout = ''): Work => ({ first: { stdout, stderr, exit: 100 } })

const DEBIAN = ['debian bookworm', 'debian bookworm-updates', 'debian-security bookworm-security']

const MIRROR = 'https://prod-cdn.packages.k8s.io/repositories/isv:/kubernetes:/core:/stable:'

/** The minor versions configured in the apt sources. */
const wantedSeries = (desk: Desk): readonly string[] =>
  [...textAt(desk, SOURCES).matchAll(/^deb .*stable:\/v(\d+\.\d+)\/deb/gm)].map(([, series]) => series!)

const listed = (desk: Desk): readonly string[] => listedSeries(textAt(desk, LIST))

const FORBIDDEN = '403  Forbidden'

const unfetched = (series: string): string =>
  `E: Failed to fetch ${repositoryOf(series)}InRelease  ${FORBIDDEN}\nE: The repository '${repositoryOf(series).slice(0, -1)}  InRelease' is not signed.\n`

function update(desk: Desk): Work {
  const { files } = desk.command
  const [before, wanted] = [listed(desk), wantedSeries(desk)]
  const known = wanted.filter(isSeries)
  const told = wanted.map((series, at) => {
    const verb = isSeries(series) ? (before.includes(series) ? 'Hit' : 'Get') : 'Err'
    const line = `${verb}:${at + DEBIAN.length + 1} ${MIRROR}/v${series}/deb  InRelease`
    return verb === 'Err' ? `${line}\n  ${FORBIDDEN}\n` : `${line}${verb === 'Get' ? ' [1,227 B]' : ''}\n`
  })
  const first = DEBIAN.map((suite, at) => `Hit:${at + 1} http://deb.debian.org/${suite} InRelease\n`)
  const after = () => {
    files.write(LIST, listText(known))
    const stderr = wanted.filter((series) => !isSeries(series)).map(unfetched)
    return { stdout: steps(desk, 'Reading package lists'), stderr: stderr.join(''), exit: stderr.length > 0 ? 100 : 0 }
  }
  return { first: { stdout: [...first, ...told].join('') }, takes: seconds(1), after }
}

/** The available versions and the installed one, newest first. */
const offered = (desk: Desk, { version }: Installed): readonly string[] =>
  [...new Set([...listed(desk).flatMap(releasesIn), version])].sort((one, other) => compareVersions(other, one))

interface Wanted {
  readonly name: PackageName
  readonly from: Installed
  readonly to: string
}

const UNAVAILABLE = `This may mean that the package is missing, has been obsoleted, or
is only available from another source

`

/** Other packages that installation guides request. All are preinstalled in their Debian 12 versions. */
const PRESENT: Readonly<Record<string, string>> = {
  'apt-transport-https': '2.6.2',
  'bash-completion': '1:2.11-6',
  'ca-certificates': '20250419~deb12u2',
  conntrack: '1:1.4.7-1+b2',
  containerd: '2.4.2-1',
  'containerd.io': '2.4.2-1~debian.12~bookworm',
  curl: '7.88.1-10+deb12u15',
  'etcd-client': '3.4.23-4+b4',
  gnupg: '2.2.40-1.1+deb12u2',
  gpg: '2.2.40-1.1+deb12u2',
  ipset: '7.17-1',
  iptables: '1.8.9-2',
  jq: '1.6-2.1+deb12u3',
  'lsb-release': '12.0-1',
  'software-properties-common': '0.99.30-4.1~deb12u1',
  socat: '1.7.4.4-2',
  vim: '2:9.0.1378-2+deb12u2',
}

const isPresent = (word: string): boolean => Object.hasOwn(PRESENT, word)

/** Resolves `kubeadm`, `kubeadm=1.36.3-1.1` or `kubeadm=1.36.3-*` to a version, or returns the failure. */
function wantedBy(desk: Desk, word: string): Wanted | Work {
  const [name = '', version] = word.split('=')
  if (!isPackage(name)) return fails(`E: kubefold has only the packages ${PACKAGES.join(', ')}, not ${name}\n`)
  const from = installedOn(desk)[name]
  const pattern = new RegExp(`^${(version ?? '*').replaceAll('.', '\\.').replaceAll('*', '.*')}$`)
  const to = offered(desk, from).find((one) => pattern.test(packageVersion(one)))
  if (to !== undefined) return { name, from, to }
  const missing = `Package ${name} is not available, but is referred to by another package.\n${UNAVAILABLE}`
  return fails(`E: Version '${version}' for '${name}' was not found\n`, missing)
}

const isWork = (found: Wanted | Work): found is Work => 'first' in found

const isOlder = ({ from, to }: Wanted): boolean => compareVersions(to, from.version) < 0

const listOf = (title: string, wanted: readonly Wanted[]): string =>
  wanted.length === 0 ? '' : `${title}:\n  ${wanted.map(({ name }) => name).join(' ')}\n`

/** Counts the upgradable packages that stay unchanged. */
const leftBehind = (desk: Desk, changes: readonly Wanted[]): number =>
  PACKAGES.filter((name) => {
    const installed = installedOn(desk)[name]
    const isChanged = changes.some((change) => change.name === name)
    return !isChanged && offered(desk, installed)[0] !== installed.version
  }).length

function countText(desk: Desk, changes: readonly Wanted[]): string {
  const down = changes.filter(isOlder).length
  const downgraded = down ? `${down} downgraded, ` : ''
  return `${changes.length - down} upgraded, 0 newly installed, ${downgraded}0 to remove and ${leftBehind(desk, changes)} not upgraded.\n`
}

/** Returns an error for downgrades and changes to held packages, unless a flag allows them. */
function objection({ command: { argv } }: Desk, changes: readonly Wanted[]): string | undefined {
  const says = (flag: string) => argv.includes(`--${flag}`) || argv.includes('--force-yes')
  const isHeld = changes.some(({ from }) => from.isHeld) && !says('allow-change-held-packages')
  const isDown = changes.some(isOlder) && !says('allow-downgrades')
  if (!isHeld && !isDown) return undefined
  if (!argv.some((word) => /^(-[a-z]*y[a-z]*|--yes|--assume-yes)$/.test(word)))
    return 'Do you want to continue? [Y/n] Abort.\n'
  return isDown
    ? 'E: Packages were downgraded and -y was used without --allow-downgrades.\n'
    : 'E: Held packages were changed and -y was used without --allow-change-held-packages.\n'
}

const MEGABYTES: Readonly<Record<PackageName, number>> = { kubeadm: 12.4, kubectl: 11.6, kubelet: 13.1 }

const unpacked = ({ name, from, to }: Wanted): string =>
  `Preparing to unpack .../${name}_${packageVersion(to)}_amd64.deb ...\nUnpacking ${name} (${packageVersion(to)}) over (${packageVersion(from.version)}) ...\n`

const FILES = '(Reading database ... 31807 files and directories currently installed.)\n'

function exchange(desk: Desk, changes: readonly Wanted[]): CommandOutput {
  const changed = changes.map(({ name, from, to }) => [name, { ...from, version: to }])
  desk.command.files.write(STATUS, statusText({ ...installedOn(desk), ...Object.fromEntries(changed) }))
  const done = changes.map(({ name, to }) => `Setting up ${name} (${packageVersion(to)}) ...\n`)
  return { stdout: [FILES, ...changes.map(unpacked), ...done].join(''), exit: 0 }
}

function install(desk: Desk, words: readonly string[]): Work {
  const read = steps(desk, 'Reading package lists', 'Building dependency tree', 'Reading state information')
  const found = words.filter((word) => !isPresent(word)).map((word) => wantedBy(desk, word))
  const failed = found.find(isWork)
  if (failed) return { first: { ...failed.first, stdout: read + (failed.first.stdout ?? '') } }
  const wanted = found as readonly Wanted[]
  const changes = wanted.filter(({ from, to }) => from.version !== to)
  const told = [
    read,
    ...words.filter(isPresent).map((name) => `${name} is already the newest version (${PRESENT[name]}).\n`),
    ...wanted
      .filter((one) => !changes.includes(one))
      .map(({ name, to }) => `${name} is already the newest version (${packageVersion(to)}).\n`),
    listOf(
      'The following held packages will be changed',
      changes.filter(({ from }) => from.isHeld),
    ),
    listOf(
      'The following packages will be upgraded',
      changes.filter((one) => !isOlder(one)),
    ),
    listOf('The following packages will be DOWNGRADED', changes.filter(isOlder)),
    countText(desk, changes),
  ].join('')
  return carryOut(desk, changes, told)
}

function carryOut(desk: Desk, changes: readonly Wanted[], told: string): Work {
  if (changes.length === 0) return { first: { stdout: told, exit: 0 } }
  const problem = objection(desk, changes)
  if (problem) return problem.startsWith('E:') ? fails(problem, told) : { first: { stdout: told + problem, exit: 1 } }
  const size = `${changes.reduce((sum, { name }) => sum + MEGABYTES[name], 0).toFixed(1)} MB`
  const fetched = changes.map(({ name, to }, at) => {
    const series = /^v(\d+\.\d+)/.exec(to)![1]
    return `Get:${at + 1} ${MIRROR}/v${series}/deb  ${name} ${packageVersion(to)} [${MEGABYTES[name]} MB]\n`
  })
  const stdout = `${told}Need to get ${size} of archives.\n${fetched.join('')}Fetched ${size} in 1s (${size}/s)\n`
  return { first: { stdout }, takes: seconds(3), after: () => exchange(desk, changes) }
}

/** Upgrades all packages that are not held. */
function upgrade(desk: Desk): Work {
  const packages = installedOn(desk)
  const free = PACKAGES.filter((name) => !packages[name].isHeld)
  const kept = PACKAGES.filter(
    (name) => packages[name].isHeld && offered(desk, packages[name])[0] !== packages[name].version,
  )
  const changes = free.map((name) => wantedBy(desk, name) as Wanted).filter(({ from, to }) => from.version !== to)
  const read = steps(
    desk,
    'Reading package lists',
    'Building dependency tree',
    'Reading state information',
    'Calculating upgrade',
  )
  const back = kept.length > 0 ? `The following packages have been kept back:\n  ${kept.join(' ')}\n` : ''
  const up = listOf('The following packages will be upgraded', changes)
  return carryOut(desk, changes, read + back + up + countText(desk, changes))
}

const NO_SCRIPTS = '\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n'

function workFor(desk: Desk): Work {
  const { argv } = desk.command
  const [verb = '', ...words] = argv.slice(1).filter((word) => !word.startsWith('-'))
  if (verb === 'update') return update(desk)
  if (verb === 'install') return install(desk, words)
  if (verb === 'upgrade') return upgrade(desk)
  return fails(`${argv[0]}: kubefold models only update, install and upgrade\n`)
}

export const apt = (host: NodeHost): Command<null> => ({
  run: (_state, input, command) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    const { first, takes, after } = workFor({ command, isAtTerminal: host.isAtTerminal })
    if (input.type === 'woke') return [null, after?.() ?? { exit: 0 }]
    const stderr = command.argv[0] === 'apt' && !host.isAtTerminal ? NO_SCRIPTS + (first.stderr ?? '') : first.stderr
    return [null, { ...first, ...(stderr && { stderr }), ...(takes && { wakeAt: command.now() + takes }) }]
  },
})

function markedText(name: string, wasHeld: boolean, isHeld: boolean): string {
  if (isHeld) return wasHeld ? `${name} was already set on hold.\n` : `${name} set on hold.\n`
  return wasHeld ? `Canceled hold on ${name}.\n` : `${name} was already not on hold.\n`
}

function mark(desk: Desk, verb: string, names: readonly string[]): CommandOutput {
  const packages = installedOn(desk)
  if (verb === 'showhold')
    return {
      stdout: PACKAGES.filter((name) => packages[name].isHeld)
        .map((name) => `${name}\n`)
        .join(''),
      exit: 0,
    }
  if (verb !== 'hold' && verb !== 'unhold')
    return { stderr: 'apt-mark: kubefold models only hold, unhold and showhold\n', exit: 1 }
  const unknown = names.filter((name) => !isPackage(name))
  if (unknown.length > 0)
    return {
      stderr: `${unknown.map((name) => `E: Unable to locate package ${name}\n`).join('')}E: No packages found\n`,
      exit: 100,
    }
  const known = names as readonly PackageName[]
  const marked = known.map((name) => [name, { ...packages[name], isHeld: verb === 'hold' }])
  desk.command.files.write(STATUS, statusText({ ...packages, ...Object.fromEntries(marked) }))
  const told = known.map((name) => markedText(name, packages[name].isHeld, verb === 'hold'))
  return { stdout: told.join(''), exit: 0 }
}

/** Lists the available versions of a package. */
const madison = (desk: Desk, name: string): string =>
  isPackage(name)
    ? listed(desk)
        .flatMap((series) => releasesIn(series).map((version) => ({ series, version })))
        .map(
          ({ series, version }) =>
            `${name.padStart(10)} | ${packageVersion(version)} | ${repositoryOf(series).slice(0, -1)}  Packages\n`,
        )
        .join('')
    : `N: Unable to locate package ${name}\n`

function cache(desk: Desk, verb: string, names: readonly string[]): CommandOutput {
  if (verb !== 'madison') return { stderr: 'apt-cache: kubefold models only madison\n', exit: 1 }
  return { stdout: names.map((name) => madison(desk, name)).join(''), exit: 0 }
}

const answering =
  (answer: (desk: Desk, verb: string, names: readonly string[]) => CommandOutput) =>
  (host: NodeHost): Command<null> => ({
    run: (_state, _input, command) => {
      const [verb = '', ...names] = command.argv.slice(1).filter((word) => !word.startsWith('-'))
      return [null, answer({ command, isAtTerminal: host.isAtTerminal }, verb, names)]
    },
  })

export const aptMark = answering(mark)
export const aptCache = answering(cache)
