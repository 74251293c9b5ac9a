/**
 * Downloads the latest Node 26, with its npm, into the folder that the argument names. It runs on the runner's own Node, which may be
 * older. Like nvm and node-gyp, it takes the address of a mirror from NODEJS_ORG_MIRROR.
 */
import { execFileSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import querystring from 'node:querystring'

const RELEASE = `${(process.env.NODEJS_ORG_MIRROR || 'https://nodejs.org/dist').replace(/\/+$/, '')}/latest-v26.x`
const TIMEOUT_MILLIS = 300_000

const isWindows = process.platform === 'win32'
const ARCHIVE_SUFFIX = isWindows ? `-win-${process.arch}.zip` : `-${process.platform}-${process.arch}.tar.gz`

/** The tar of Windows reads zip files, but that of Git Bash, which comes first on the PATH, does not. */
const TAR = isWindows ? join(process.env.SystemRoot ?? 'C:\\Windows', 'System32', 'tar.exe') : 'tar'

async function download(name: string): Promise<Buffer> {
  const url = new URL(`${RELEASE}/${name}`)
  // A mirror's address may contain a login. `fetch` refuses such an address, with an error that would put the password in the log.
  const login = Buffer.from(querystring.unescape(`${url.username}:${url.password}`)).toString('base64')
  const headers: Record<string, string> = url.username || url.password ? { authorization: `Basic ${login}` } : {}
  url.username = ''
  url.password = ''
  const response = await fetch(url, { headers, signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
  if (!response.ok) throw new Error(`the request for ${name} got the status ${response.status}`)
  return Buffer.from(await response.arrayBuffer())
}

async function downloadNode(folder: string): Promise<void> {
  const checksums = (await download('SHASUMS256.txt')).toString().split('\n')
  const [checksum, name] = checksums.find((line) => line.endsWith(ARCHIVE_SUFFIX))?.split(/ +/) ?? []
  if (!name) throw new Error(`the release has no file whose name ends in ${ARCHIVE_SUFFIX}`)
  console.log(`Downloading ${name}`)
  const archive = await download(name)
  if (hash('sha256', archive) !== checksum) throw new Error(`${name} does not have the checksum of SHASUMS256.txt`)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  writeFileSync(join(folder, 'archive'), archive)
  execFileSync(TAR, ['-xf', 'archive', '--strip-components=1'], { cwd: folder })
  // If the system lacks a library that Node needs, this error names it.
  execFileSync(join(folder, isWindows ? 'node.exe' : 'bin/node'), ['--version'], { stdio: 'pipe' })
}

try {
  await downloadNode(process.argv[2]!)
} catch (error) {
  const { message, cause } = error as Error
  console.error(`cannot set up Node 26: ${cause instanceof Error ? cause.message : message}`)
  process.exitCode = 1
}
