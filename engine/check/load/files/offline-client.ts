/** Creates the environment in which kustomize and Helm run for the checker. It has a file tree, but no cluster and no network. */

import { helm } from '../../../helm/helm.ts'
import type { Client, FileContent } from '../../../kubectl/client.ts'
import { drawForSeed } from '../../../std/draw.ts'
import { isWithin } from '../../../std/paths.ts'
import { minutes } from '../../../std/time.ts'
import { type FileTree, isFile, isFolder, sortedNames } from '../../model/files/file-tree.ts'
import { join, relative } from '../../model/files/paths.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import { decodeText } from './text.ts'

/** 2026-01-01T00:00:00Z, so that templates that call `now` render the same in every run. */
export const RENDER_TIME = 1_767_225_600_000

/**
 * Helm takes its default namespace from the kubeconfig, or else from the ServiceAccount of its Pod. With this kubeconfig,
 * which exists only in memory, it looks for neither on the machine.
 */
const KUBECONFIG_PATH = '/kubefold/offline.kubeconfig'
const KUBECONFIG = `current-context: offline
contexts: [{name: offline, context: {cluster: offline, namespace: default}}]
clusters: [{name: offline, cluster: {server: 'http://offline.invalid'}}]
`

export interface OfflineClient extends Client {
  /** Converts an absolute path, as kustomize uses it, to one that starts as the user typed it. */
  readonly shownPath: (path: string) => string
}

/** Each `seed` gives charts other random values and another time. */
export function offlineClient(files: FileTree, folder: string, seed = 1): OfflineClient {
  const workingDirectory = files.realPath(folder)
  const shownPath = (path: string): string =>
    isRemotePath(path) ? path : join(folder, relative(workingDirectory, path))
  // These files are not in the file tree, which would refuse their paths.
  const inMemory = new Map([[KUBECONFIG_PATH, KUBECONFIG]])
  // kustomize lists the folder of a chart, and then reads all of it.
  const charts: string[] = []
  const list = (path: string): readonly string[] | undefined => {
    if (!isFolder(files, shownPath(path))) return undefined
    const names = sortedNames(files, shownPath(path))
    if (names.includes('Chart.yaml')) charts.push(path)
    return names
  }
  const read = (path: string): FileContent | undefined => {
    if (inMemory.has(path)) return inMemory.get(path)
    if (!isFile(files, shownPath(path))) return undefined
    // Reading a file marks it as used, except in a scan. A file of a chart is read whether or not the chart needs it.
    const bytes = files.read(shownPath(path), charts.some((chart) => isWithin(path, chart)) ? 'scan' : undefined)
    return decodeText(bytes) ?? [...bytes]
  }
  const client: OfflineClient = {
    now: 0,
    nowUnix: RENDER_TIME + minutes(60) * (seed - 1),
    draw: drawForSeed(seed),
    send: () => ({ code: 0, body: 'kubefold check does not use the network' }),
    files: {
      read,
      list,
      write: (path, content) => void inMemory.set(path, content),
      remove: (path) => void inMemory.delete(path),
      makeDirectory: () => undefined,
    },
    env: { KUBECONFIG: KUBECONFIG_PATH },
    workingDirectory,
    helm: (args) => helm(args, client),
    shownPath,
  }
  return client
}
