/**
 * Writes a kubeconfig with one context, in a folder that only this user can open. It gives kubectl what no flag can, such as another login
 * plugin, and what other users must not see on a command line, such as a password in the server's URL. The folder is also removed after Ctrl-C.
 */
import { tmpdir } from 'node:os'
import { resolve } from 'node:path'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { createTemporaryFolder, removeAbandoned } from '../disk/temporary.ts'
import { writeFiles } from '../disk/write-files.ts'

/** The cluster and the user of a context, written as in a kubeconfig. */
export interface KubeconfigEntries {
  readonly cluster: JsonObject
  readonly user: JsonObject
}

export interface ChosenKubeconfig {
  /** The flags that make kubectl use it. */
  readonly flags: readonly string[]
  readonly close: () => void
}

const NAME = 'kubefold'

/** Tries it, because permissions tell nothing of a full disk. */
export function canWriteTemporaryKubeconfig(): boolean {
  try {
    temporaryKubeconfig({ cluster: {}, user: {} }).close()
    return true
  } catch {
    return false
  }
}

/** Throws if the folder for temporary files cannot be written. */
export function temporaryKubeconfig({ cluster, user }: KubeconfigEntries): ChosenKubeconfig {
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: NAME, cluster }],
    users: [{ name: NAME, user }],
    contexts: [{ name: NAME, context: { cluster: NAME, user: NAME } }],
  }
  // A process that was killed could not remove its own folder.
  removeAbandoned(tmpdir())
  const { folder, remove } = createTemporaryFolder()
  const path = resolve(folder.path, 'config')
  try {
    writeFiles([{ path, contents: JSON.stringify(config), mustBeNew: true }])
  } catch (error) {
    remove()
    throw error
  }
  return { flags: [`--context=${NAME}`, `--kubeconfig=${path}`], close: remove }
}
