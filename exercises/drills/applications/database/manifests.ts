/** The manifests and the data of the healthy replicated database. */

import { POD_NAME_LABEL } from '../../../../engine/api/well-known-names.ts'
import { MONITOR } from '../../application.ts'
import { claimOn, dataFile, localStorageClass, localVolume, type NodeFile, tablesOf } from '../../data.ts'
import type { ManifestSet, NetworkPolicy, PodTemplate, Service, StatefulSet } from '../../manifest-types.ts'
import { clientManifests, namespaceManifest, serverTemplate, serviceFor, statefulSet } from '../common-manifests.ts'
import { admitOnly, denyIngress, podsIn, podsOf } from '../network-policies.ts'
import type { DatabaseApplication } from './application.ts'

export interface DatabaseManifests extends ManifestSet {
  members: StatefulSet
  headless: Service
  write: Service
  policy: NetworkPolicy
}

const CONFIGURE = `ordinal=\${HOSTNAME##*-}
printf '[mysqld]\\nserver-id=%s\\n' $((100 + ordinal)) > /etc/mysql/conf.d/member.cnf
if [ "$ordinal" != 0 ]; then echo super-read-only >> /etc/mysql/conf.d/member.cnf; fi
`

function memberTemplate({ db }: DatabaseApplication): PodTemplate {
  const configMount = () => ({ name: 'config', mountPath: '/etc/mysql/conf.d' })
  const server = {
    // Replication is modelled only for an account without a password.
    env: [{ name: 'MYSQL_ALLOW_EMPTY_PASSWORD', value: '1' }],
    volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }, configMount()],
  }
  return serverTemplate(db, server, {
    initContainers: [
      { name: 'configure', image: db.image, command: ['bash', '-c', CONFIGURE], volumeMounts: [configMount()] },
    ],
    volumes: [{ name: 'config', emptyDir: {} }],
  })
}

export function databaseManifests(app: DatabaseApplication): DatabaseManifests {
  const { namespace, db, workers } = app
  const headless = serviceFor(app, db)
  headless.spec.clusterIP = 'None'
  const write = serviceFor(app, db, app.writeService)
  write.spec.selector = { app: db.name, [POD_NAME_LABEL]: app.primary }
  const volumes = workers.flatMap((node, ordinal) => {
    const pod = `${db.name}-${ordinal}`
    return [localVolume(pod, node), claimOn(pod, namespace, `data-${pod}`)]
  })
  return {
    members: statefulSet(app, db, memberTemplate(app)),
    headless,
    write,
    policy: admitOnly(app, db, [podsIn(MONITOR.namespace, MONITOR.labels), podsOf(db)]),
    others: [
      namespaceManifest(app),
      serviceFor(app, db, app.readService),
      denyIngress(app),
      localStorageClass(),
      ...volumes,
      ...clientManifests(app, db.image),
    ],
  }
}

/** Like a real replica, each keeps the name of its source in its data directory. */
export function memberFiles({ workers, schema, table, record, primaryHost }: DatabaseApplication): readonly NodeFile[] {
  const heartbeat = { columns: ['beat'], rows: [['0']] }
  const state = { databases: { [schema]: { ...tablesOf(table, record), heartbeat } }, owner: 'root', password: '' }
  const replica = { ...state, source: primaryHost, isFollowing: true }
  return workers.map((node, ordinal) => dataFile(node, ordinal === 0 ? state : replica))
}
