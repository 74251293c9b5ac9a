/**
 * `node scripts/fix-lock.ts`: adds to package-lock.json the optional packages for other platforms that npm leaves out when a registry lacks
 * them, so that `npm ci` accepts the lock file on every machine. Run it after each `npm install`.
 */
import { readFileSync, writeFileSync } from 'node:fs'

interface LockedPackage {
  readonly version?: string
  readonly optionalDependencies?: Readonly<Record<string, string>>
  readonly cpu?: readonly string[]
  readonly os?: readonly string[]
  readonly libc?: readonly string[]
  readonly optional?: boolean
}

const SYSTEMS: Readonly<Record<string, string>> = {
  darwin: 'darwin',
  android: 'android',
  freebsd: 'freebsd',
  openbsd: 'openbsd',
  netbsd: 'netbsd',
  windows: 'win32',
  win32: 'win32',
  linux: 'linux',
  sunos: 'sunos',
  aix: 'aix',
  openharmony: 'openharmony',
}
const ARCHITECTURES = ['arm64', 'x64', 'ia32', 'arm', 'riscv64', 'ppc64', 's390x', 'loong64', 'mips64el', 'wasm32']

/** The paths at which Node looks for a package, from the dependent's folder upwards. */
function* candidates(from: string, name: string): Generator<string> {
  for (let at = from; ; at = at.slice(0, Math.max(0, at.lastIndexOf('node_modules/') - 1))) {
    yield `${at ? `${at}/` : ''}node_modules/${name}`
    if (at === '') return
    if (!at.includes('node_modules/')) at = ''
  }
}

function entryFor(name: string, version: string): LockedPackage | undefined {
  const segments = name.split(/[/@-]/)
  const system = segments.map((segment) => SYSTEMS[segment]).find(Boolean)
  const architecture = ARCHITECTURES.find((segment) => segments.includes(segment))
  if (!/^\d/.test(version) || (!system && !architecture)) return undefined
  return { version, ...(architecture && { cpu: [architecture] }), optional: true, ...(system && { os: [system] }) }
}

function findMissingPackages(packages: Readonly<Record<string, LockedPackage>>): [string, LockedPackage][] {
  const found: [string, LockedPackage][] = []
  for (const [path, { optionalDependencies = {} }] of Object.entries(packages))
    for (const [name, version] of path === '' ? [] : Object.entries(optionalDependencies)) {
      if ([...candidates(path, name)].some((candidate) => packages[candidate])) continue
      const entry = entryFor(name, version)
      if (entry) found.push([`node_modules/${name}`, entry])
      else console.error(`cannot add ${name} ${version}: its name does not identify a platform`)
    }
  return found
}

/** Without `libc`, npm installs the binaries for musl on every Linux, which is 96 MB for Biome alone. */
const withLibc = (path: string, one: LockedPackage): LockedPackage =>
  one.optional && /-(linux)?musl/.test(path) ? { ...one, libc: ['musl'] } : one

const file = process.argv[2] ?? 'package-lock.json'
const lock = JSON.parse(readFileSync(file, 'utf8')) as { packages: Record<string, LockedPackage> }
const added = findMissingPackages(lock.packages)
const packages = Object.entries({ ...lock.packages, ...Object.fromEntries(added) })
lock.packages = Object.fromEntries(
  packages.sort(([a], [b]) => (a < b ? -1 : 1)).map(([path, one]) => [path, withLibc(path, one)]),
)
writeFileSync(file, `${JSON.stringify(lock, null, 2)}\n`)
console.log(`fix-lock: ${added.length} packages added`)
