/** What the diagnosis can see from a terminal: its namespace, its files, and the host of its ssh or exec session. */
import type { RemoteShell } from '../../cluster/terminal/help-commands.ts'
import { borrowFiles, HOME, type Terminal } from '../../cluster/terminal/terminal.ts'
import type { World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { parseConfig } from '../../kubectl/kubeconfig.ts'
import { directoryOf, MAIN_TASK } from '../../shell/state.ts'
import { getOwn } from '../../std/own.ts'
import { shellQuote } from '../../std/shell-word.ts'
import { hasSorted } from '../../std/sorted.ts'
import { parseYaml } from '../../std/yaml.ts'
import { type FileAccess, fileAccess } from '../lookup/file-access.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'

export const localFiles = (world: World, terminal: Terminal): FileAccess =>
  fileAccess(borrowFiles(terminal, () => world.now).tree, directoryOf(terminal.shell), HOME)

/** A session that has ended has no files. */
export const remoteFiles = (remote: RemoteShell | undefined): FileAccess => ({
  readFile: (path) => remote?.outputOf(`cat ${shellQuote(path)}`),
  listFiles: (path) => (remote?.outputOf(`ls -A ${shellQuote(path || '.')}`) ?? '').split(/\s+/).filter(Boolean),
})

/** The namespace of the current context. Of several kubeconfig files, the first that sets a value wins. */
export function currentNamespace(world: World, terminal: Terminal): string {
  const { readFile } = localFiles(world, terminal)
  const paths = terminal.shell.tasks[MAIN_TASK]!.scope.variables.KUBECONFIG?.value || `${HOME}/.kube/config`
  const configs = paths.split(':').flatMap((path) => {
    const parsed = parseYaml(readFile(path) ?? '')
    return parsed.ok ? [parseConfig(parsed.value, path)] : []
  })
  const current = configs.find(({ currentContext }) => currentContext)?.currentContext ?? ''
  const namespace = configs.map(({ contexts }) => getOwn(contexts, current)).find(Boolean)?.namespace
  return typeof namespace === 'string' && namespace !== '' ? namespace : 'default'
}

const NAMESPACE_FILE = '/var/run/secrets/kubernetes.io/serviceaccount/namespace'

/** The node or the Pod that has this host name. A Pod on the host's network counts as its node. */
export function hostNamed(world: World, name: string, remote: RemoteShell | undefined): ObjectReference | undefined {
  if (hasSorted(world.machines, name)) return { resource: 'nodes', kind: 'Node', name }
  const pods = listObjects(world.server.store, 'pods').filter(
    ({ metadata, spec }) => (spec.hostname ?? metadata.name) === name,
  )
  const namespace = pods.length > 1 ? remoteFiles(remote).readFile(NAMESPACE_FILE) : pods[0]?.metadata.namespace
  const pod = pods.find(({ metadata }) => metadata.namespace === namespace)
  return pod && { ...referenceTo('pods', pod), kind: 'Pod' }
}
