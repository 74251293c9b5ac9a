/**
 * Makes the paths in an entry of a kubeconfig absolute, so that the entry also works outside its file. A relative path starts at the folder
 * of the first file that defines the entry, and `kubectl config view` prints it as it is written.
 */
import { homedir } from 'node:os'
import { basename, dirname, isAbsolute, join, resolve } from 'node:path'
import { type JsonObject, jsonListAt, jsonTextAt } from '../../engine/std/json-value.ts'
import { entriesOf, type KubectlProgram } from './find-kubectl.ts'
import { LOCAL_COMMAND, parsedOutput, run } from './run-program.ts'

const FILE_FIELDS = ['certificate-authority', 'client-certificate', 'client-key', 'tokenFile']

export interface EntrySource {
  readonly list: 'clusters' | 'users'
  readonly name: string
  /** The value of `--kubeconfig`. */
  readonly kubeconfig: string | undefined
}

export const kubeFolderOf = ({ env }: KubectlProgram): string => join(env.HOME || homedir(), '.kube')

async function fileDefining(
  kubectl: KubectlProgram,
  { list, name, kubeconfig }: EntrySource,
): Promise<string | undefined> {
  if (kubeconfig !== undefined) return kubeconfig
  const files = entriesOf(kubectl.env.KUBECONFIG)
  if (files.length <= 1) return files[0] ?? join(kubeFolderOf(kubectl), 'config')
  for (const file of files) {
    const view = await run(kubectl, ['config', 'view', `--kubeconfig=${file}`, '--output=json'], LOCAL_COMMAND)
    if (jsonListAt(parsedOutput(view), list).some((entry) => jsonTextAt(entry, 'name') === name)) return file
  }
  return undefined
}

const isRelative = (path: string): boolean => path !== '' && !isAbsolute(path)

/** A login plugin with a bare name keeps it, because that is looked up on the PATH. */
export async function withAbsolutePaths(
  kubectl: KubectlProgram,
  entry: JsonObject,
  source: EntrySource,
): Promise<JsonObject> {
  const fields = FILE_FIELDS.filter((field) => isRelative(jsonTextAt(entry, field)))
  const command = jsonTextAt(entry, 'exec', 'command')
  const hasRelativeCommand = isRelative(command) && basename(command) !== command
  if (fields.length === 0 && !hasRelativeCommand) return entry
  const file = await fileDefining(kubectl, source)
  if (file === undefined) return entry
  const absolute = (path: string): string => resolve(dirname(file), path)
  return {
    ...entry,
    ...Object.fromEntries(fields.map((field) => [field, absolute(jsonTextAt(entry, field))])),
    ...(hasRelativeCommand && { exec: { ...(entry.exec as JsonObject), command: absolute(command) } }),
  }
}
