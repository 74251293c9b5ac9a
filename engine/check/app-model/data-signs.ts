/** The signs that a container keeps data, although its image is not known and no mount looks like a data directory. */
import { containersOf } from '../../api/pod-template.ts'
import type { Container } from '../../api/types.generated.ts'
import { productOf } from '../../images/products/recognize.ts'
import { jsonListAt } from '../../std/json-value.ts'
import { receivedContainerOf } from '../deploy/container/received-container.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'
import type { Workload } from '../model/objects/workload.ts'

interface DataSign {
  /** A clause that quotes no value. */
  readonly evidence: string
  readonly directory?: string
}

const DATA_VARIABLE = /(?:^|_)(?:PGDATA|(?:DATA|DB|DATABASE|STORAGE|UPLOADS?)_?(?:DIR|DIRECTORY|FOLDER|PATH|ROOT))$/i
const DATABASE_FILE = /^(?:(?:jdbc:)?sqlite3?:|file:)?([\w./-]*\/)?[\w.-]+\.(?:db3?|sqlite3?|duckdb)(?:\?.*)?$/i
const REPLACEABLE = /cache|te?mp(?![a-z])|geo|\/usr\/share\//i

/** @internal Its boundaries are tested without a model. */
export function signInVariable(name: string, value: string): DataSign | undefined {
  if (REPLACEABLE.test(`${name} ${value}`)) return undefined
  const file = DATABASE_FILE.exec(value)
  // `main.db` alone may be the Service main in the namespace db.
  if (file && /[/:]|sqlite/.test(value)) {
    // In `sqlite:///data/app.db`, libraries disagree on whether the path is absolute.
    const directory = /^(?:\/{3})?(\/\w.*)\/$/.exec(file[1] ?? '')?.[1]
    return { evidence: `its variable ${name} names a database file`, ...(directory && { directory }) }
  }
  const directory = DATA_VARIABLE.test(name) ? /^(?:\/\.?[\w-]+)+(?=\/?$)/.exec(value)?.[0] : undefined
  return directory ? { evidence: `its variable ${name} names a data folder`, directory } : undefined
}

/** A derived image usually keeps the directory of the product's main image. Its tag says nothing about the product's version. */
export function usualDirectoryOf(container: Container): string | undefined {
  const data = productOf(container)?.profile.distributions?.[0]?.data?.('')
  return data?.former?.path ?? data?.path
}

/**
 * About the first container. Several replicas may be a StatefulSet only because they need stable names. A StatefulSet
 * with one replica and no storage is guessed to keep data.
 */
export function dataSignOf(workload: Workload, index: ManifestIndex): DataSign | undefined {
  const { kind, replicas, spec, object } = workload
  const placed = containersOf(workload).find(({ container }) => container === spec.containers[0])
  if (!placed || kind === 'DaemonSet') return undefined
  const signs = [...receivedContainerOf(workload, placed, [index]).variables]
    .filter(([, { text, textWithoutSecrets }]) => text === textWithoutSecrets)
    .flatMap(([name, { text }]) => signInVariable(name, text) ?? [])
  const located = signs.find(({ directory }) => directory)
  const hasStorage =
    jsonListAt(object, 'spec', 'volumeClaimTemplates').length > 0 ||
    spec.volumes?.some((volume) => volume.persistentVolumeClaim ?? volume.hostPath ?? volume.nfs)
  if (located || hasStorage) return located
  return (
    signs[0] ??
    (kind === 'StatefulSet' && replicas === 1 ? { evidence: 'it is a StatefulSet without storage' } : undefined)
  )
}
