/** Copies the ConfigMap "wanted" into a Secret. With USE, it runs a Pod that reads it, and restarts that only in the pass that changed it. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { request } from 'node:https'
import { json } from 'node:stream/consumers'
import { setTimeout } from 'node:timers/promises'

const { KUBECONFIG, METRICS_PORT, USE } = process.env
const field = (key) => new RegExp(`\\b${key}: (\\S+)`).exec(readFileSync(KUBECONFIG, 'utf8'))[1]
const ca = Buffer.from(field('certificate-authority-data'), 'base64')
const headers = { authorization: `Bearer ${field('token')}`, 'content-type': 'application/json' }

const send = (method, path, body) =>
  new Promise((resolve) => {
    const url = `${field('server')}/api/v1/namespaces/default/${path}`
    request(url, { method, ca, headers }, resolve).end(body && JSON.stringify(body))
  })

const api = (...args) => send(...args).then(json)

const USES = {
  env: { envFrom: [{ secretRef: { name: 'copy' } }] },
  file: { volumeMounts: [{ name: 'copy', mountPath: '/config' }] },
}

const spec = {
  terminationGracePeriodSeconds: 0,
  containers: [{ name: 'app', image: 'nginx:1.27', ...USES[USE] }],
  volumes: [{ name: 'copy', secret: { secretName: 'copy' } }],
}

async function reconcile() {
  const { data, metadata } = await api('GET', 'configmaps/wanted')
  if (!data) return
  const owner = { apiVersion: 'v1', kind: 'ConfigMap', name: 'wanted', uid: metadata.uid, blockOwnerDeletion: true }
  const secret = { metadata: { name: 'copy', ownerReferences: [owner] }, data: { level: btoa(data.level) } }
  const old = await api('GET', 'secrets/copy')
  if (!old.data) await api('POST', 'secrets', secret)
  else if (old.data.level !== secret.data.level) {
    await api('PUT', 'secrets/copy', secret)
    await api('DELETE', 'pods/app')
  }
  if (USE) await api('POST', 'pods', { metadata: { name: 'app' }, spec })
}

let workers = 0
const metrics = createServer((_request, response) => response.end(`controller_runtime_active_workers ${workers}\n`))
await once(metrics.listen(Number(METRICS_PORT), '127.0.0.1'), 'listening')

console.log('started'.padEnd(5000, '.'))
for (;;) {
  for await (const events of await send('GET', 'configmaps?watch=1')) {
    workers++
    if (!String(events).includes('"ERROR"')) await reconcile()
    workers--
  }
  await setTimeout(1500)
}
