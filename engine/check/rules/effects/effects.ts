/** What a change does although it is applied without an error: unreachable volumes, lost data, regenerated passwords and stale configuration. */

import type { AppliedChange } from '../../model/applications/applied-change.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { changeContextOf } from './change.ts'
import { changedData } from './config-data.ts'
import { deletedOwners } from './deleted-owners.ts'
import { deletedStorage } from './deleted-storage.ts'
import { regeneratedSecrets, regenerationFindings } from './regenerated-secrets.ts'
import { staleConfig } from './stale-config.ts'
import { switchedStorage } from './switched-storage.ts'
import { unreachableVolumes } from './unreachable-volumes.ts'

export function effectFindings(appliedChange: AppliedChange): readonly Finding[] {
  if (appliedChange.before.manifests.length === 0) return []
  const change = changeContextOf(appliedChange)
  const switched = switchedStorage(change)
  const regenerated = regeneratedSecrets(change)
  // Regenerated values are not reported as stale too: the fix for `stale-config` is a restart, but they should not have changed at all.
  const edited = changedData(change).map(({ entry, keys }) => ({
    entry,
    keys: keys.filter((key) => !regenerated.some((secret) => secret.entry === entry && secret.keys.includes(key))),
  }))
  return [
    ...unreachableVolumes(change),
    ...deletedOwners(change),
    ...switched.flatMap(({ finding }) => finding ?? []),
    ...deletedStorage(change, new Set(switched.flatMap(({ claims }) => claims))),
    ...regenerated.flatMap((secret) => regenerationFindings(change, secret)),
    ...staleConfig(change, edited),
  ]
}
