/**
 * The ServiceAccount keys, issuers and audiences that the flags of kube-apiserver name.
 *
 * Upstream: pkg/kubeapiserver/options/authentication.go, staging/src/k8s.io/client-go/util/keyutil
 */
import { createPrivateKey, createPublicKey, type KeyObject } from 'node:crypto'
import type { HostKeys } from '../../engine/std/host-keys.ts'
import { UsageError } from '../arguments/command.ts'
import { readTextFile } from '../disk/text-file.ts'
import { algorithmOf, hostKeysOf } from '../serve/host-keys.ts'
import type { ApiServerFlags } from './apiserver-flags.ts'

const PEM_BLOCK = /-----BEGIN ([A-Z ]+)-----[^-]*-----END \1-----/g

/** As upstream, blocks that are not such a key are skipped. */
function readKeys(flag: string, path: string, parse: (pem: string) => KeyObject, wanted: string): readonly KeyObject[] {
  const blocks = readTextFile(path, `--${flag}`).match(PEM_BLOCK) ?? []
  const keys = blocks.flatMap((block) => {
    try {
      return [parse(block)].filter(algorithmOf)
    } catch {
      return []
    }
  })
  if (keys.length === 0) throw new UsageError(`--${flag} "${path}" does not contain an RSA or ECDSA ${wanted} in PEM`)
  return keys
}

const SIGNING_FLAG = 'service-account-signing-key-file'
const VERIFYING_FLAG = 'service-account-key-file'

const unlessEmpty = <T>(items: readonly T[]): readonly T[] | undefined => (items.length > 0 ? items : undefined)

export function hostKeysFor({ text, list }: ApiServerFlags): HostKeys {
  const signingFile = text(SIGNING_FLAG)
  const verifyingKeys = list(VERIFYING_FLAG).flatMap((path) =>
    readKeys(VERIFYING_FLAG, path, createPublicKey, 'key or certificate'),
  )
  if (verifyingKeys.length > 0 && !signingFile) throw new UsageError(`--${VERIFYING_FLAG} requires --${SIGNING_FLAG}`)
  if (list('service-account-issuer').includes('')) throw new UsageError('--service-account-issuer must not be empty')
  return hostKeysOf({
    signingKey: signingFile ? readKeys(SIGNING_FLAG, signingFile, createPrivateKey, 'private key')[0] : undefined,
    verifyingKeys: unlessEmpty(verifyingKeys),
    issuers: unlessEmpty(list('service-account-issuer')),
    audiences: unlessEmpty(list('api-audiences')),
  })
}
