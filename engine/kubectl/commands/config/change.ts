/**
 * Writes changes to kubeconfig files. An existing entry is written to the file it was loaded from, and a new entry to
 * the default file.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/clientcmd/config.go
 */
import { sameTree } from '../../../std/tree.ts'
import { formatYaml } from '../../../std/yaml.ts'
import type { Invocation } from '../../command.ts'
import { configFiles, configTree, EMPTY_CONFIG, type Kubeconfig, loadConfig, readConfigFile } from '../../kubeconfig.ts'
import { absolutePath } from '../../paths.ts'
import { isRefusal, type Refusal } from '../../refusal.ts'

export type Part = 'clusters' | 'users' | 'contexts'

/** Loads the merged kubeconfig. The file named by --kubeconfig need not exist yet. */
export function configOf({ flags, session }: Invocation): Kubeconfig | Refusal {
  const { client } = session
  const [file] = configFiles(client, flags)
  if (flags.text('kubeconfig')) return readConfigFile(client, file!) ?? EMPTY_CONFIG
  return loadConfig(client, flags)
}

/** The file for new entries: the first that exists, otherwise the last in the list. */
export function defaultFile({ flags, session }: Invocation): string {
  const { client } = session
  const files = configFiles(client, flags)
  return files.find((file) => client.files.read(absolutePath(client, file)) !== undefined) ?? files.at(-1)!
}

/** Rewrites a file if its content changes, or if `always` is set. */
export function changeFile(
  { session }: Invocation,
  file: string,
  change: (config: Kubeconfig) => Kubeconfig,
  always = false,
): Refusal | undefined {
  const { client } = session
  const config = readConfigFile(client, file) ?? EMPTY_CONFIG
  if (isRefusal(config)) return config
  const [before, after] = [configTree(config), configTree(change(config))]
  if (always || !sameTree(before, after)) client.files.write(absolutePath(client, file), formatYaml(after))
  return undefined
}

/** Writes one entry, or deletes it if `entry` is undefined. */
export function changeEntry(
  invocation: Invocation,
  config: Kubeconfig,
  part: Part,
  name: string,
  entry: Kubeconfig[Part][string] | undefined,
): Refusal | undefined {
  const file = config.origins[`${part}/${name}`] ?? defaultFile(invocation)
  return changeFile(invocation, file, (old) => {
    const { [name]: _old, ...others } = old[part]
    return { ...old, [part]: entry === undefined ? others : { ...others, [name]: entry } }
  })
}

export const changeCurrent = (invocation: Invocation, name: string): Refusal | undefined =>
  changeFile(invocation, defaultFile(invocation), (old) => ({ ...old, currentContext: name }))
