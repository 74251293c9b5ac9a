/**
 * The substitute for kube-apiserver: serves a simulated cluster with the port, certificates, keys and settings of its
 * flags.
 *
 * A flag in KUBEFOLD_ENVTEST must name a file by its absolute path, and must not have quotes around its value.
 */

import type { ParsedArgs } from '../arguments/command.ts'
import { parseFlags, UsageError } from '../arguments/command.ts'
import { CLUSTER_FLAGS, initialWorld } from '../serve/initial-world.ts'
import { startServer } from '../serve/server.ts'
import { readTokenFile } from '../serve/token-file.ts'
import { WEBHOOK_FLAGS, webhookOptionsOf } from '../serve/webhooks-flags.ts'
import { loadInstalledDescriptions } from '../simulation/descriptions.ts'
import { certificatesFor } from './apiserver-certificates.ts'
import { parseApiServerFlags } from './apiserver-flags.ts'
import { hostKeysFor } from './apiserver-keys.ts'
import { withAccessFlags, withServiceCidr } from './apiserver-settings.ts'
import type { Stop } from './etcd.ts'
import { openStorage } from './storage.ts'

const RESUME_NOTE =
  'kubefold resumes the cluster in etcd, which keeps its nodes, its controllers and its --service-cluster-ip-range'

/** Passes the flags in KUBEFOLD_ENVTEST to `use`. */
async function fromEnvironment<Result>(use: (args: ParsedArgs) => Result): Promise<Awaited<Result>> {
  const argv = (process.env.KUBEFOLD_ENVTEST?.trim() || '--api-only').split(/\s+/)
  try {
    return await use(parseFlags({ flags: { ...CLUSTER_FLAGS, ...WEBHOOK_FLAGS } }, argv))
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    throw new UsageError(`KUBEFOLD_ENVTEST must hold flags such as "--nodes 3": ${error.message}`)
  }
}

const ignoredWarning = (ignored: readonly string[]): string =>
  `kubefold does not model these flags of kube-apiserver and ignores them: ${ignored.join(', ').replace(/[^ -~]/g, '?')}`

export async function startApiServer(argv: readonly string[]): Promise<Stop> {
  loadInstalledDescriptions()
  const flags = parseApiServerFlags(argv)
  const tokenFile = flags.text('token-auth-file')
  const tokens = tokenFile ? readTokenFile(tokenFile) : new Map()
  const certificates = await certificatesFor(flags)
  const keys = hostKeysFor(flags)
  const etcd = flags.text('etcd-servers')
  const storage = etcd ? await openStorage(etcd) : undefined
  if (storage?.world) console.error(RESUME_NOTE)
  const world = withAccessFlags(
    storage?.world ?? withServiceCidr(await fromEnvironment(initialWorld), flags.serviceCidr),
    flags,
  )
  const ignored = etcd && !storage ? [...flags.ignored, `--etcd-servers=${etcd}`] : flags.ignored
  // envtest discards this output by default, but client-go logs a Warning header.
  const unsentWarnings = ignored.length > 0 ? [ignoredWarning(ignored)] : []
  for (const warning of unsentWarnings) console.error(warning)
  const webhooks = await fromEnvironment(webhookOptionsOf)
  const server = await startServer(world, { port: flags.port, certificates, keys, tokens, unsentWarnings, ...webhooks })
  console.error(`kubefold is serving at ${server.url}`)
  return async () => {
    await server.close()
    await storage?.save(server.live.now())
  }
}
