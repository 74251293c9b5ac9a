// The operator of buggy.mjs, with its three bugs fixed. Run: kubefold explore fixed.mjs
import { addFinalizer, defineController, isApiError, removeFinalizer, setControllerReference } from 'kubefold'
import { backupEntry, credentials, initJob, scenario, service } from './scenario.mjs'

const FINALIZER = 'example.com/backup-entry'

/** Returns the cached object, or creates it. `AlreadyExists` only means that the cache is behind. */
function ensure(client, database, object) {
  try {
    return client.get(object.kind, object.metadata) ?? client.create(setControllerReference(database, object))
  } catch (error) {
    if (!isApiError(error, 'AlreadyExists')) throw error
  }
}

export const operator = defineController({
  name: 'database-operator',
  for: 'databases.example.com',
  owns: ['secrets', 'services', 'jobs'],
  reconcile(request, { client, apiReader }) {
    // An old cache could show a Database that has since been deleted or replaced, so read it from the API server.
    const database = apiReader.get('databases', request)
    if (!database) return
    const entry = backupEntry(request)

    // Fix 3: the finalizer keeps the Database until its entry is removed, however long the operator is down.
    if (database.metadata.deletionTimestamp) {
      client.delete(entry, { ignoreNotFound: true })
      if (removeFinalizer(database, FINALIZER)) client.update(database)
      return
    }
    if (addFinalizer(database, FINALIZER)) client.update(database)
    client.patch(entry, entry, 'apply')

    // Fix 1: each object is checked on its own, so a reconcile can continue after any write.
    ensure(client, database, credentials(database))
    ensure(client, database, service(database))

    // Fix 2: with a deterministic name, the API server rejects a second Job.
    const job = ensure(client, database, initJob(database, { name: `${request.name}-init` }))

    client.status.patch(database, { status: { phase: job?.status.succeeded ? 'Ready' : 'Initializing' } })
  },
})

export default { ...scenario, controllers: [operator] }
