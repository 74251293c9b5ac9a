/** The values of a manifest that may be files. */
import { textOfBase64 } from '../../../std/base64.ts'
import { jsonAtPath, jsonMapAt } from '../../../std/json-value.ts'
import { isBuiltIn, kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

export interface EmbeddedValue {
  readonly manifest: Manifest
  readonly path: readonly string[]
  readonly holder: 'key' | 'field'
  readonly name: string
  /** Decoded, and without a byte order mark. */
  readonly text: string
  readonly isSecret: boolean
}

/** SOPS, armored age or PGP, Ansible Vault, and binary data such as that of gzip and git-crypt. */
const UNREADABLE = /ENC\[\w+,|^-----BEGIN |^\$ANSIBLE_VAULT|[\0\ufffd]/

/** `changeme`, `vault:secret/app#config` and `<your key file>` stand for a file that is supplied later. */
function standsForFile({ text, isSecret }: EmbeddedValue): boolean {
  const content = text.trim()
  if (/^(<[^<>]*>|[^\s{["<]*|\{\s*\.\.\.\s*\})$/.test(content)) return true
  return isSecret && !/[\n{["<=]/.test(content)
}

function valuesUnder(manifest: Manifest, field: string, isSecret: boolean): readonly EmbeddedValue[] {
  const isEncoded = field === (isSecret ? 'data' : 'binaryData')
  return Object.entries(jsonMapAt(manifest.object, field)).flatMap(([name, written]): EmbeddedValue[] => {
    if (typeof written !== 'string') return []
    const isOverridden = isEncoded && jsonAtPath(manifest.object, 'stringData', name) !== undefined
    if (isOverridden || (isEncoded && /[^A-Za-z0-9+/=\r\n]/.test(written))) return []
    const text = (isEncoded ? textOfBase64(written) : written).replace(/^\ufeff/, '')
    return [{ manifest, path: [field, name], holder: 'key', name, text, isSecret }]
  })
}

function allValuesOf(manifest: Manifest): readonly EmbeddedValue[] {
  if (isBuiltIn(manifest, 'Secret'))
    return ['data', 'stringData'].flatMap((field) => valuesUnder(manifest, field, true))
  if (isBuiltIn(manifest, 'ConfigMap'))
    return ['data', 'binaryData'].flatMap((field) => valuesUnder(manifest, field, false))
  const path = ['spec', 'json']
  const text = jsonAtPath(manifest.object, ...path)
  if (kindOf(manifest) !== 'GrafanaDashboard' || typeof text !== 'string') return []
  return [{ manifest, path, holder: 'field', name: 'spec.json', text, isSecret: false }]
}

/** The API server stores no larger object. */
const MAX_VALUE_LENGTH = 3 * 1024 * 1024

export const embeddedValuesOf = (manifest: Manifest): readonly EmbeddedValue[] =>
  allValuesOf(manifest).filter(
    (value) => value.text.length <= MAX_VALUE_LENGTH && !UNREADABLE.test(value.text) && !standsForFile(value),
  )
