/**
 * Reconciles a Cache: a ConfigMap, a StatefulSet, a Service for each member, and a registration in the operator's
 * namespace, which a finalizer removes. The environment variable BUG turns on one of the bugs below.
 *
 * two-writes needs a ControllerCrash, swallowed-error a ServerError, edge-triggered a WatchDrop, and stale-read a
 * StaleControllerRestart. hot-loop and missing-verb show without a fault.
 */
import { call, keyOf, pathOf } from './client.mjs'

const BUGS = ['two-writes', 'swallowed-error', 'edge-triggered', 'stale-read', 'hot-loop', 'missing-verb']
const { BUG } = process.env
if (BUG && !BUGS.includes(BUG)) throw new Error(`BUG is "${BUG}". Unset it, or use one of ${BUGS.join(', ')}.`)

export const NAMESPACE = 'cache-system'
export const LABEL = 'example.com/cache'
const FINALIZER = 'example.com/registration'
const MAX_MEMORY = 'example.com/max-memory'

const seenTerminating = new Set()

export function observePod(type, pod) {
  if (type === 'MODIFIED' && pod.metadata.deletionTimestamp) seenTerminating.add(keyOf(pod))
}

export async function reconcile(stores, key) {
  const [namespace, name] = key.split('/')
  const path = pathOf('caches', namespace, name)
  // Bug: the informer's copy can be older than what the operator has already acted on.
  const cache = BUG === 'stale-read' ? stores.caches.get(key) : await call('GET', path)
  if (!cache) return
  if (cache.metadata.deletionTimestamp) return finalize(cache, path)
  const { finalizers = [] } = cache.metadata
  if (!finalizers.includes(FINALIZER)) await setFinalizers(cache, path, [...finalizers, FINALIZER])
  await register(stores, cache)
  const hasNewConfig = await syncConfig(stores, cache)
  await syncStatefulSet(stores, cache, hasNewConfig)
  await syncServices(stores, cache)
  await dropSnapshot(stores, cache)
  await syncStatus(stores, cache, path)
}

const setFinalizers = ({ metadata }, path, finalizers) =>
  call('PATCH', path, { metadata: { resourceVersion: metadata.resourceVersion, finalizers } })

const registrationOf = ({ metadata }) => `${metadata.namespace}.${metadata.name}`

async function register(stores, cache) {
  const name = registrationOf(cache)
  if (stores.configmaps.has(`${NAMESPACE}/${name}`)) return
  await call('POST', pathOf('configmaps', NAMESPACE), { metadata: { name }, data: { cache: keyOf(cache) } })
}

async function finalize(cache, path) {
  const { finalizers = [] } = cache.metadata
  if (!finalizers.includes(FINALIZER)) return
  try {
    await call('DELETE', pathOf('configmaps', NAMESPACE, registrationOf(cache)))
  } catch (error) {
    // Bug: the error is only logged, so the finalizer goes and the registration stays.
    if (BUG !== 'swallowed-error') throw error
    console.error(`could not remove the registration: ${error.message}`)
  }
  const others = finalizers.filter((finalizer) => finalizer !== FINALIZER)
  await setFinalizers(cache, path, others)
}

function createOwned(resource, { metadata: owner }, name, fields) {
  const reference = { apiVersion: 'example.com/v1', kind: 'Cache', name: owner.name, uid: owner.uid, controller: true }
  const metadata = { name, labels: { [LABEL]: owner.name }, ownerReferences: [reference] }
  return call('POST', pathOf(resource, owner.namespace), { metadata, ...fields })
}

/** Returns whether it changed an existing ConfigMap. */
async function syncConfig(stores, cache) {
  const { namespace, name } = cache.metadata
  const data = { maxmemory: cache.spec.maxMemory }
  const config = stores.configmaps.get(keyOf(cache))
  if (!config) await createOwned('configmaps', cache, name, { data })
  if (!config || config.data.maxmemory === data.maxmemory) return false
  const path = pathOf('configmaps', namespace, name)
  // Bug: the ClusterRole grants patch, but not update.
  if (BUG === 'missing-verb') await call('PUT', path, { ...config, data })
  else await call('PATCH', path, { data })
  return true
}

async function syncStatefulSet(stores, cache, hasNewConfig) {
  const { namespace, name } = cache.metadata
  const { members, maxMemory } = cache.spec
  const labels = { [LABEL]: name }
  // A new value of the annotation restarts the Pods, which then read the new configuration.
  const template = {
    metadata: { labels, annotations: { [MAX_MEMORY]: maxMemory } },
    spec: { containers: [{ name: 'redis', image: 'redis:7', envFrom: [{ configMapRef: { name } }] }] },
  }
  const set = stores.statefulsets.get(keyOf(cache))
  if (!set) {
    const spec = { replicas: members, selector: { matchLabels: labels }, template }
    return createOwned('statefulsets', cache, name, { spec })
  }
  const path = pathOf('statefulsets', namespace, name)
  const isOutdated = set.spec.template.metadata.annotations[MAX_MEMORY] !== maxMemory
  // Bug: only the pass that wrote the ConfigMap knows that the Pods need a restart.
  const needsRestart = BUG === 'two-writes' ? hasNewConfig : isOutdated
  if (needsRestart) await call('PATCH', path, { spec: { template: { metadata: template.metadata } } })
  if (set.spec.replicas !== members) await call('PATCH', path, { spec: { replicas: members } })
}

async function syncServices(stores, cache) {
  const { namespace, name } = cache.metadata
  const members = Array.from({ length: cache.spec.members }, (_, ordinal) => `${name}-${ordinal}`)
  for (const member of members) {
    if (stores.services.has(`${namespace}/${member}`)) continue
    const selector = { 'statefulset.kubernetes.io/pod-name': member }
    await createOwned('services', cache, member, { spec: { clusterIP: 'None', selector, ports: [{ port: 6379 }] } })
  }
  for (const [key, { metadata }] of stores.services) {
    if (metadata.ownerReferences?.[0].uid !== cache.metadata.uid || members.includes(metadata.name)) continue
    // Bug: a watch does not promise every intermediate state, so the Pod may never be seen terminating.
    const hasLeft = BUG === 'edge-triggered' ? seenTerminating.has(key) : !stores.pods.has(key)
    if (!hasLeft) continue
    await call('DELETE', pathOf('services', namespace, metadata.name))
    seenTerminating.delete(key)
  }
}

/** The user creates the ConfigMap NAME-snapshot. The operator deletes it unless spec.keepSnapshot is set. */
async function dropSnapshot(stores, { metadata, spec }) {
  if (spec.keepSnapshot) return
  const name = `${metadata.name}-snapshot`
  const path = pathOf('configmaps', metadata.namespace, name)
  if (BUG === 'stale-read') return call('DELETE', path)
  const snapshot = stores.configmaps.get(`${metadata.namespace}/${name}`)
  if (!snapshot) return
  // The Cache may have changed since this pass read it.
  const current = await call('GET', pathOf('caches', metadata.namespace, metadata.name))
  if (!current?.spec.keepSnapshot) await call('DELETE', path, { preconditions: { uid: snapshot.metadata.uid } })
}

async function syncStatus(stores, cache, path) {
  const readyMembers = stores.statefulsets.get(keyOf(cache))?.status.readyReplicas ?? 0
  const status = { readyMembers, observedGeneration: cache.metadata.generation }
  // Bug: each write causes a watch event, and so another write.
  if (BUG === 'hot-loop') status.reconciles = (cache.status?.reconciles ?? 0) + 1
  const isCurrent = Object.entries(status).every(([field, value]) => cache.status?.[field] === value)
  if (!isCurrent) await call('PATCH', `${path}/status`, { status })
}
