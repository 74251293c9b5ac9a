/** `node scripts/compare-version/main.ts`: compares a real cluster with the recordings and the simulation, and lists what is left to do. */
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { jsonTextAt } from '../../engine/std/json-value.ts'
import { KUBERNETES_SERIES, KUBERNETES_VERSION } from '../../engine/std/kubernetes-version.ts'
import { extractArchives } from '../../tests/replay/archive.ts'
import { isSelected } from '../../tests/replay/parts.ts'
import { connect, loopbackContext } from '../differential/clusters/connection.ts'
import { requireEmptyCluster } from '../differential/control-plane/clusters/empty.ts'
import { blockingClient, type Client } from './client.ts'
import { compareDefaults, type Read } from './defaults.ts'
import { sendApi } from './real-api.ts'
import { get, requireRecordedUsers } from './real-cluster.ts'
import { sendObjects } from './real-objects.ts'
import { type Comparison, formatReport, stepsLeft } from './report.ts'
import { simulatedReader } from './simulated-cluster.ts'
import { filesNaming } from './version-mentions.ts'
import '../../engine/parts/index.ts'

const USAGE = `Usage: node scripts/compare-version/main.ts --kubeconfig FILE [options]

Sends the inputs of the recordings api and objects to a real control plane, and compares its responses with the recorded
ones. It also compares the API resources, feature gates, default roles and flow schemas with those of the simulation,
and lists the files that name the simulated version. The exit code is 1 if something is left to do.

The control plane must be on loopback, and new. See scripts/compare-version/README.md.

  --kubeconfig FILE   the kubeconfig of an administrator
  --only PART[/AREA]  send only this part, or this area of it (repeatable)
  --recordings DIR    use the recordings in this folder, in place of the repository's
  --limit N           print at most N lines of each list (default: 20)
  --help              this text`

const OPTIONS = {
  kubeconfig: { type: 'string' },
  only: { type: 'string', multiple: true },
  recordings: { type: 'string' },
  limit: { type: 'string', default: '20' },
  help: { type: 'boolean', default: false },
} as const

/** The sessions come first, because some of them list what a new cluster has. */
const SENDERS = { api: sendApi, objects: sendObjects } as const

type Sent = Pick<Comparison, 'results' | 'unsent'>

function sendRecordings(client: Client, directory: string, only: readonly string[]): Sent {
  const parts = Object.entries(SENDERS).filter(([part]) => isSelected(only, part) && existsSync(join(directory, part)))
  const items = parts.flatMap(([part, send]) => {
    console.error(`Sending ${part}…`)
    const sent = send(client, join(directory, part), (area) => isSelected(only, part, area))
    return [...sent].map((item) => ({ ...item, part }))
  })
  if (items.length === 0) throw new Error('no recordings were found. Check --recordings and --only.')
  return { results: items.filter((item) => 'agrees' in item), unsent: items.filter((item) => 'reason' in item) }
}

function sendPacked(client: Client, only: readonly string[]): Sent {
  const directory = mkdtempSync(join(tmpdir(), 'kubefold-recordings-'))
  try {
    extractArchives(Object.keys(SENDERS), directory)
    return sendRecordings(client, directory, only)
  } finally {
    rmSync(directory, { recursive: true })
  }
}

const realReader =
  (client: Client): Read =>
  (path) => {
    const { code, body } = get(client, path)
    if (code !== 200) throw new Error(`cannot read ${client.server}${path}: the status code is ${code}.`)
    return body
  }

async function main(): Promise<number> {
  const { kubeconfig, only = [], recordings, limit, help } = parseArgs({ options: OPTIONS }).values
  if (help) {
    console.log(USAGE)
    return 0
  }
  if (!kubeconfig) throw new Error('--kubeconfig is missing. See --help.')
  if (!/^\d+$/.test(limit)) throw new Error(`--limit must be a number of lines, but is "${limit}".`)
  await requireEmptyCluster(connect(kubeconfig))
  const { server, ca } = loopbackContext(kubeconfig)
  const client = blockingClient(server, ca?.toString())
  requireRecordedUsers(client)
  const readReal = realReader(client)
  const comparison: Comparison = {
    realVersion: jsonTextAt(readReal('/version'), 'gitVersion'),
    simulatedVersion: KUBERNETES_VERSION,
    mentions: filesNaming(KUBERNETES_SERIES),
    defaults: compareDefaults(readReal, simulatedReader()),
    ...(recordings ? sendRecordings(client, recordings, only) : sendPacked(client, only)),
  }
  console.log(formatReport(comparison, Number(limit)))
  return stepsLeft(comparison).length > 0 ? 1 : 0
}

process.exitCode = await main().catch((error: Error) => {
  console.error(`compare-version: ${error.message}`)
  return 2
})
