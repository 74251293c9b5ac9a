/** `kubectl create configmap`: generates a ConfigMap from files, env files and literals. */
import { goQuote } from '../../../std/go-text.ts'
import { goJsonOf } from '../../../std/go-value.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { Invocation } from '../../command.ts'
import { isKubectlError, type KubectlError, kubectlError } from '../../errors.ts'
import { base64Of, contentHash, DATA_FLAGS, type Entry, entriesFrom, validateConfigKey } from './data-sources.ts'
import { generatorCommand } from './generator.ts'

function validateKeys(entries: readonly Entry[], name: string): KubectlError | undefined {
  const seen = new Map<string, Entry>()
  for (const entry of entries) {
    const { key } = entry
    const error = validateConfigKey(key)
    if (error) return kubectlError(`${goQuote(key)} is not a valid key name for a ConfigMap: ${error}`)
    const field = typeof entry.content === 'string' ? 'Data' : 'BinaryData'
    const existing = seen.get(key)
    const existingField = existing && typeof existing.content !== 'string' ? 'BinaryData' : existing ? 'Data' : field
    if (existing)
      return kubectlError(
        `cannot add key ${goQuote(key)}, another key by that name already exists in ${existingField} for ConfigMap ${goQuote(name)}`,
      )
    seen.set(key, entry)
  }
  return undefined
}

export function configMapHash(name: string, data: JsonObject, binaryData: JsonObject): string {
  const hasBinary = Object.keys(binaryData).length > 0
  return contentHash(goJsonOf({ ...(hasBinary && { binaryData }), data, kind: 'ConfigMap', name }))
}

function buildConfigMap({ session, flags }: Invocation, name: string): JsonObject | KubectlError {
  if (
    flags.list('from-env-file').length > 0 &&
    (flags.list('from-file').length > 0 || flags.list('from-literal').length > 0)
  )
    return kubectlError('from-env-file cannot be combined with from-file or from-literal')
  const entries = entriesFrom(session.client, flags, 'files')
  if (isKubectlError(entries)) return entries
  const error = validateKeys(entries, name)
  if (error) return error
  const data = Object.fromEntries(
    entries.flatMap(({ key, content }) => (typeof content === 'string' ? [[key, content]] : [])),
  )
  const binaryData = Object.fromEntries(
    entries.flatMap(({ key, content }) => (typeof content === 'string' ? [] : [[key, base64Of(content)]])),
  )
  const fullName = flags.on('append-hash') ? `${name}-${configMapHash(name, data, binaryData)}` : name
  return { metadata: { name: fullName }, data, binaryData }
}

export const createConfigMap = generatorCommand({
  name: 'configmap',
  aliases: ['cm'],
  usage: 'NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none]',
  short: 'Create a config map from a local file, directory or literal value',
  examples: [
    'kubectl create configmap settings --from-literal=mode=dark',
    'kubectl create configmap pages --from-file=pages/',
  ],
  flags: DATA_FLAGS,
  generator: {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    plural: 'configmaps',
    namespaced: true,
    failure: 'failed to create configmap: ',
    object: buildConfigMap,
  },
})
