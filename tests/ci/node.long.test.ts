/** How the action gets a Node that is new enough: from the job, from the runner's tool cache, or from a mirror on this machine. */
import { hash } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { expect, onTestFinished, test } from 'vitest'
import manifest from '../../package.json' with { type: 'json' }
import { checkout } from './checkout.ts'
import { ACTION, folderWith, runAction, runBash } from './runner.ts'

const pretending = (property: string, value: string): string =>
  `--import 'data:text/javascript,Object.defineProperty(${property}, { value: "'"${value}"'" })'`

const OLD_NODE = `#!/bin/sh\nexec '${process.execPath}' ${pretending('process.versions, "node"', '24.0.0')} "$@"\n`

/** It reports its own path as that of Node, and records its arguments. */
const NEW_NODE = `#!/bin/sh
echo "$@" >>"$0.log"
exec '${process.execPath}' ${pretending('process, "execPath"', '$0')} "$@"
`

function programsIn(programs: Readonly<Record<string, string>>): string {
  const folder = folderWith(programs)
  for (const path of Object.keys(programs)) chmodSync(join(folder, path), 0o755)
  return folder
}

const pathWith = (node: string): string => `${programsIn({ node })}${delimiter}${process.env.PATH}`

/** In a thread of its own, because `runAction` blocks this one. */
const FILE_SERVER = `
const { parentPort, workerData } = require('node:worker_threads')
const server = require('node:http').createServer(({ url, headers }, response) => {
  if (headers.authorization !== workerData.authorization) return response.writeHead(401).end()
  require('node:fs').readFile(workerData.folder + url, (error, body) => response.writeHead(error ? 404 : 200).end(body))
})
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port))
`

/** The action must download the version that the package requires. */
const MAJOR = manifest.engines.node.replace('>=', '')

const ARCHIVE = `node-v${MAJOR}.1.0-${process.platform}-${process.arch}.tar.gz`

/** Serves a release of Node whose npm prints the Node that it would run on. Returns its address, and the folder of its files. */
async function mirror(
  node = NEW_NODE,
  authorization?: string,
): Promise<{ readonly url: string; readonly release: string }> {
  const npm = '#!/bin/sh\necho "npm runs on $(command -v node)"\n'
  const latest = `latest-v${MAJOR}.x`
  const folder = programsIn({ [`${latest}/node/bin/node`]: node, [`${latest}/node/bin/npm`]: npm })
  const release = join(folder, latest)
  expect(runBash(`tar -czf ${ARCHIVE} node`, release).status).toBe(0)
  const checksum = hash('sha256', readFileSync(join(release, ARCHIVE)))
  writeFileSync(join(release, 'SHASUMS256.txt'), `00  node-v26.1.0-aix-ppc64.tar.gz\n${checksum}  ${ARCHIVE}\n`)
  const server = new Worker(FILE_SERVER, { eval: true, workerData: { folder, authorization } })
  onTestFinished(async () => void (await server.terminate()))
  const [port] = await once(server, 'message')
  return { url: `http://127.0.0.1:${port}/`, release }
}

function expectToRunOn(node: string, { status, log }: ReturnType<typeof runAction>): void {
  expect(status, log).toBe(0)
  const calls = readFileSync(`${node}.log`, 'utf8')
  expect(calls).toMatch(/^cli\/bin\/kubefold\.js --version$/m)
  expect(calls).toContain('/cli/bin/kubefold.js check')
}

test("the build and the check run on the job's Node if it is new enough", () => {
  const PATH = pathWith(NEW_NODE)
  const result = runAction(folderWith({}), {}, { actionPath: checkout('first'), env: { PATH } })
  expectToRunOn(join(PATH.split(delimiter)[0]!, 'node'), result)
})

test("with an older Node, they run on a new one of the runner's tool cache", () => {
  const tools = programsIn({ 'a b/node/24.0.0/x64/bin/node': OLD_NODE, 'a b/node/26.1.0/x64/bin/node': NEW_NODE })
  const env = { PATH: pathWith(OLD_NODE), RUNNER_TOOL_CACHE: join(tools, 'a b') }
  const result = runAction(folderWith({}), {}, { actionPath: checkout('first'), env })
  expectToRunOn(join(tools, 'a b/node/26.1.0/x64/bin/node'), result)
})

test('without one, a job downloads Node once, and later steps keep their own', async () => {
  const temp = folderWith({})
  const env = { PATH: pathWith(OLD_NODE), NODEJS_ORG_MIRROR: (await mirror()).url, GITHUB_PATH: join(temp, 'path') }
  const runner = { actionPath: checkout('first'), temp, env }
  rmSync(join(runner.actionPath, 'node_modules'), { recursive: true })
  const node = join(temp, 'kubefold-node/bin/node')

  const first = runAction(folderWith({}), {}, runner)
  expectToRunOn(node, first)
  expect(first.log).toContain(`Downloading ${ARCHIVE}`)
  expect(first.log).toContain(`npm runs on ${node}`)

  const second = runAction(folderWith({}), {}, runner)
  expect(second.status, second.log).toBe(0)
  expect(second.log).not.toContain('Downloading')
  expect(existsSync(env.GITHUB_PATH)).toBe(false)
  expect(ACTION.runs.steps.filter(({ uses }) => uses?.startsWith('actions/setup-node'))).toEqual([])
})

test("a mirror gets the password in its address, and the job's log does not", async () => {
  const { url } = await mirror(NEW_NODE, `Basic ${btoa('ci:s3cret@')}`)
  const env = { PATH: pathWith(OLD_NODE), NODEJS_ORG_MIRROR: url.replace('//', '//ci:s3cret%40@') }
  const { status, log } = runAction(folderWith({}), {}, { actionPath: checkout('first'), env })
  expect(log).not.toContain('s3cret')
  expect(status, log).toBe(0)
})

function failureWith(url: string): string {
  const env = { PATH: pathWith(OLD_NODE), NODEJS_ORG_MIRROR: url }
  const { status, log } = runAction(folderWith({}), {}, { actionPath: checkout('first'), env })
  expect(status).toBe(1)
  expect(log).toContain(`Install Node ${MAJOR} in an earlier step`)
  return log
}

test.each<[string, (release: string) => void]>([
  ['does not have the checksum', (release) => writeFileSync(join(release, ARCHIVE), 'other')],
  ['got the status 404', (release) => rmSync(join(release, ARCHIVE))],
  ['has no file whose name ends in', (release) => writeFileSync(join(release, 'SHASUMS256.txt'), '')],
])('a download that fails says why, and names the fix: %s', async (cause, damage) => {
  const { url, release } = await mirror()
  damage(release)
  expect(failureWith(url)).toContain(cause)
})

test('a download that does not run on this system says why, and names the fix', async () => {
  const { url } = await mirror('#!/bin/sh\necho "libatomic.so.1 is missing" >&2\nexit 127\n')
  expect(failureWith(url)).toContain('libatomic.so.1 is missing')
})
