// A database operator with three classic bugs. It works as long as nothing fails. Run: kubefold explore buggy.mjs
import { defineController, setControllerReference } from 'kubefold'
import { backupEntry, credentials, initJob, scenario, service } from './scenario.mjs'

export const operator = defineController({
  name: 'database-operator',
  for: 'databases.example.com',
  owns: ['secrets', 'services', 'jobs'],
  reconcile(request, { client }) {
    const database = client.get('databases', request)
    const entry = backupEntry(request)
    if (!database) {
      // Bug 3, a missed delete: an operator that is down during the deletion never gets here.
      // This is also a stale read (bug 2): an old cache lacks a Database that exists, whose entry is then deleted.
      client.delete(entry, { ignoreNotFound: true })
      return
    }
    client.patch(entry, entry, 'apply')

    // Bug 1, non-atomic writes: after a crash between the two, the Secret exists and the Service is never created.
    if (!client.get('secrets', request)) {
      client.create(setControllerReference(database, credentials(database)))
      client.create(setControllerReference(database, service(database)))
    }

    // Bug 2, a stale read: the cache may not have the Job yet, and a generated name lets a second one through.
    const [job] = client.list('jobs', { namespace: request.namespace, labelSelector: { database: request.name } })
    if (!job)
      client.create(setControllerReference(database, initJob(database, { generateName: `${request.name}-init-` })))

    client.status.patch(database, { status: { phase: job?.status.succeeded ? 'Ready' : 'Initializing' } })
  },
})

export default { ...scenario, controllers: [operator] }
