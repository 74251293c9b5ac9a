/**
 * The bootstrap signer and token cleaner. The signer signs the public cluster-info ConfigMap with each bootstrap token,
 * so that a joining node can verify it. The cleaner deletes expired tokens.
 *
 * Upstream: pkg/controller/bootstrap/{bootstrapsigner,tokencleaner}.go
 */
import type { Key } from '../../api/object.ts'
import type { ConfigMap, Secret } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import {
  isBootstrapToken,
  JWS_KEY_PREFIX,
  signDetached,
  timeLeft,
  usableToken,
} from '../../kinds/core/secret/bootstrap-token.ts'
import { remove, update } from '../requests.ts'

const CLUSTER_INFO = 'kube-public/cluster-info'

function signConfigMap(view: View): readonly Command[] {
  const info = view.get<ConfigMap>('configmaps', CLUSTER_INFO)
  const text = info?.data?.kubeconfig
  if (!info || text === undefined) return []
  const signers = view.list<Secret>('secrets', 'kube-system').flatMap((token) => {
    const signer = isBootstrapToken(token) && usableToken(token, 'signing', view.now)
    return signer ? [signer] : []
  })
  const others = Object.entries(info.data ?? {}).filter(([name]) => !name.startsWith(JWS_KEY_PREFIX))
  const data = Object.fromEntries([
    ...others,
    ...signers.map((token) => [`${JWS_KEY_PREFIX}${token.id}`, signDetached(text, token)]),
  ])
  const isSigned =
    JSON.stringify(Object.entries(data).sort()) === JSON.stringify(Object.entries(info.data ?? {}).sort())
  return isSigned ? [] : [update('configmaps', { ...info, data } as ConfigMap)]
}

export const bootstrapSigner: Controller = {
  name: 'bootstrap-signer',
  workers: 1,
  watches: {
    secrets: ({ before, after }) => (isBootstrapToken(after ?? before) ? [CLUSTER_INFO] : []),
    configmaps: ({ key }) => (key === CLUSTER_INFO ? [CLUSTER_INFO] : []),
  },
  reconcile: signConfigMap,
}

function syncToken(view: View, key: Key): readonly Command[] {
  const secret = view.get<Secret>('secrets', key)
  const remaining = secret && timeLeft(secret, view.now)
  if (remaining === undefined) return []
  const preconditions = { uid: secret!.metadata.uid }
  return remaining > 0 ? [{ kind: 'requeueAfter', after: remaining }] : [remove('secrets', secret!, { preconditions })]
}

export const tokenCleaner: Controller = {
  name: 'token-cleaner',
  workers: 1,
  watches: { secrets: ({ key, after }) => (isBootstrapToken(after) ? [key] : []) },
  reconcile: syncToken,
}
