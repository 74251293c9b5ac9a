/** The benchmark goals of `--fetch-images`, against a slow registry on loopback. Each image has two platforms, and needs a token of its own. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { testRegistry, withTokens } from '../../cli/fetch/images/test-registry.ts'
import type { Goal, Measured } from './goal.ts'

const KUBEFOLD = fileURLToPath(new URL('../../cli/bin/kubefold.js', import.meta.url))

const NAMES = Array.from({ length: 200 }, (_, index) => `app-${index}`)
const LATENCY_MILLIS = 100

const podOf = (name: string): string => `---
apiVersion: v1
kind: Pod
metadata:
  name: ${name}
spec:
  containers:
  - name: app
    image: images.invalid/${name}:1.0
`

/** Adds the method of each request that has a token to `methods`. */
function slowRegistry(methods: string[]): RequestListener {
  const registry = testRegistry()
  for (const name of NAMES) {
    const manifests = ['linux/amd64', 'linux/arm64'].map((platform) => registry.addImage({ Cmd: [name] }, platform))
    registry.tag(name, '1.0', registry.add({ schemaVersion: 2, manifests }))
  }
  const listener = withTokens((request, response) => {
    methods.push(request.method!)
    registry.listener(request, response)
  })
  return (request, response) => setTimeout(listener, LATENCY_MILLIS, request, response)
}

interface Run {
  readonly seconds: number
  readonly downloads: number
  readonly details: string
}

type CheckWithCache = (cacheName: string) => Promise<Run>

async function withRegistry(measure: (check: CheckWithCache) => Promise<Measured>): Promise<Measured> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  writeFileSync(join(folder, 'pods.yaml'), NAMES.map(podOf).join(''))
  const methods: string[] = []
  const server = createServer(slowRegistry(methods))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const mirror = `--mirror=images.invalid=http://127.0.0.1:${(server.address() as AddressInfo).port}`
  // The user's credential helpers must not run.
  const env = { ...process.env, DOCKER_CONFIG: folder, HELM_REGISTRY_CONFIG: join(folder, 'config.json') }
  const kubefold = (...args: readonly string[]): Promise<{ stderr: string }> =>
    promisify(execFile)(process.execPath, [KUBEFOLD, ...args], { cwd: folder, env })
  const check: CheckWithCache = async (cacheName) => {
    methods.length = 0
    const start = performance.now()
    const { stderr } = await kubefold(
      'check',
      'pods.yaml',
      '--no-cache',
      '--fetch-images',
      mirror,
      `--cache=${cacheName}`,
    )
    const seconds = (performance.now() - start) / 1000
    if (!stderr.includes(`${NAMES.length} found`)) throw new Error(`not every image was found: ${stderr}`)
    const downloads = methods.filter((method) => method === 'GET').length
    const details = `${methods.length - downloads} HEAD and ${downloads} GET besides logins, ${seconds.toFixed(1)} s of real time`
    return { seconds, downloads, details }
  }
  try {
    // This builds the command and fills its code cache.
    await kubefold('check', 'pods.yaml')
    return await measure(check)
  } finally {
    server.close()
    rmSync(folder, { recursive: true })
  }
}

async function fastestFirstRun(check: CheckWithCache, rounds: number): Promise<Measured> {
  const runs: Run[] = []
  for (let round = 0; round < rounds; round++) runs.push(await check(`cache-${round}`))
  const { seconds, details } = runs.sort((one, other) => one.seconds - other.seconds)[0]!
  return { value: seconds, details }
}

async function downloadsOfSecondRun(check: CheckWithCache): Promise<Measured> {
  await check('cache')
  const { downloads, details } = await check('cache')
  return { value: downloads, details }
}

export const IMAGE_GOALS: readonly Goal[] = [
  {
    name: 'images',
    title: `check --fetch-images on ${NAMES.length} images at ${LATENCY_MILLIS} ms a request`,
    unit: 's',
    better: 'lower',
    must: 5,
    stretch: 4,
    measure: ({ rounds }) => withRegistry((check) => fastestFirstRun(check, rounds)),
  },
  {
    name: 'images-again',
    title: 'downloads of a second check --fetch-images',
    unit: '',
    better: 'lower',
    must: 0,
    stretch: 0,
    measure: () => withRegistry(downloadsOfSecondRun),
  },
]
