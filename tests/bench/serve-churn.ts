/**
 * Runs `kubefold serve` and, in the same process, a client on loopback that creates and deletes namespaces at a steady rate.
 * Prints one line of JSON at each interval, with the heap after a garbage collection and the resident memory.
 * Durations and the rate are in simulated minutes, which `--speed` shortens.
 *
 * node --expose-gc serve-churn.js [--minutes 70] [--every 1] [--rate 10] [--speed 1]
 */
import '../../engine/parts/index.ts'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseFlags } from '../../cli/arguments/command.ts'
import { tuneV8 } from '../../cli/process/tune-v8.ts'
import { serve } from '../../cli/subcommands/serve.ts'
import { configMap, connect, type Open, read } from './api-client.ts'
import { cpuMillis, deployment, printMetrics, service } from './scene.ts'

const FLAGS = {
  minutes: { value: 'N', default: '70', help: 'The length of the run.' },
  every: { value: 'N', default: '1', help: 'The minutes between samples.' },
  rate: { value: 'N', default: '10', help: 'Namespaces a minute.' },
  speed: { value: 'N', default: '1', help: 'Simulated seconds per real second.' },
}

const REPLICAS = 2

async function startServe(speed: number): Promise<Open> {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-bench-'))
  const kubeconfig = join(folder, 'kubeconfig')
  void serve.run(parseFlags(serve, ['--port=0', `--speed=${speed}`, `--write-kubeconfig=${kubeconfig}`]))
  while (!existsSync(kubeconfig)) await sleep(50)
  const { open } = connect(kubeconfig)
  rmSync(folder, { recursive: true })
  return open
}

/** Reads a watch until an event contains `text`, and closes it. */
async function watchUntil(open: Open, path: string, text: string): Promise<void> {
  let received = ''
  for await (const chunk of await open('GET', path)) {
    received += chunk
    if (received.includes(text)) return
  }
  throw new Error(`the watch of ${path} ended without ${text}`)
}

async function useNamespace(open: Open, name: string): Promise<void> {
  const core = `/api/v1/namespaces/${name}`
  const apps = `/apis/apps/v1/namespaces/${name}`
  await read(open('POST', '/api/v1/namespaces', { metadata: { name } }))
  await read(open('POST', `${core}/configmaps`, configMap('web')))
  await read(open('POST', `${core}/secrets`, { metadata: { name: 'web' }, stringData: { password: name } }))
  await read(open('POST', `${core}/services`, service('web')))
  await read(open('POST', `${apps}/deployments`, deployment('web', REPLICAS)))
  await watchUntil(open, `${apps}/deployments?watch=true`, `"readyReplicas":${REPLICAS}`)
  await read(open('GET', `${core}/pods`))
  await read(open('DELETE', core))
}

const megabytes = (bytes: number): number => Math.round(bytes / 1e4) / 100

function printSample(minute: number, namespaces: number): void {
  // The second collection frees what the finalizers of the first one released.
  globalThis.gc!()
  globalThis.gc!()
  const { heapUsed, external, rss } = process.memoryUsage()
  const heapMb = megabytes(heapUsed)
  const externalMb = megabytes(external)
  const residentMb = megabytes(rss)
  printMetrics({ minute, namespaces, heapMb, externalMb, residentMb, cpuMs: cpuMillis() })
}

const args = parseFlags({ flags: FLAGS }, process.argv.slice(2))
const numberOf = (flag: keyof typeof FLAGS): number => args.number(flag, { min: 1, max: 1000 })
const minutes = numberOf('minutes')
const every = numberOf('every')
const rate = numberOf('rate')
const speed = numberOf('speed')
if (!globalThis.gc) throw new Error('serve-churn needs to collect garbage: run it with node --expose-gc')

tuneV8()
const open = await startServe(speed)
const start = performance.now()
printSample(0, 0)
for (let count = 1; count <= minutes * rate; count++) {
  await useNamespace(open, `churn-${count}`)
  await sleep(Math.max(0, start + (count * 60_000) / rate / speed - performance.now()))
  if (count % (every * rate) === 0) printSample(count / rate, count)
}
process.exit(0)
