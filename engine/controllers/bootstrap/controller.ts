/**
 * The bootstrap signer and token cleaner. The signer signs the public cluster-info ConfigMap with each bootstrap token,
 * so that a joining node can verify it. The cleaner deletes expired tokens.
 *
 * Upstream: pkg/controller/bootstrap/{bootstrapsigner,tokencleaner}.go
 */
import type { Key } from '../../api/object.ts'
import type { ConfigMap, Secret } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { isToken, SIGNED, signed, timeLeft, usableToken } from '../../kinds/core/secret/bootstrap-token.ts'
import { remove, update } from '../ask.ts'

const INFO = 'kube-public/cluster-info'

function sign(view: View): readonly Command[] {
  const info = view.get<ConfigMap>('configmaps', INFO)
  const text = info?.data?.kubeconfig
  if (!info || text === undefined) return []
  const signers = view.list<Secret>('secrets', 'kube-system').flatMap((one) => {
    const signer = isToken(one) && usableToken(one, 'signing', view.now)
    return signer ? [signer] : []
  })
  const others = Object.entries(info.data ?? {}).filter(([name]) => !name.startsWith(SIGNED))
  const data = Object.fromEntries([...others, ...signers.map((one) => [`${SIGNED}${one.id}`, signed(text, one)])])
  const isSigned =
    JSON.stringify(Object.entries(data).sort()) === JSON.stringify(Object.entries(info.data ?? {}).sort())
  return isSigned ? [] : [update('configmaps', { ...info, data } as ConfigMap)]
}

export const bootstrapSigner: Controller = {
  name: 'bootstrap-signer',
  workers: 1,
  watches: {
    secrets: ({ before, after }) => (isToken(after ?? before) ? [INFO] : []),
    configmaps: ({ key }) => (key === INFO ? [INFO] : []),
  },
  reconcile: sign,
}

function clean(view: View, key: Key): readonly Command[] {
  const secret = view.get<Secret>('secrets', key)
  const left = secret && timeLeft(secret, view.now)
  if (left === undefined) return []
  const preconditions = { uid: secret!.metadata.uid }
  return left > 0 ? [{ do: 'lookAgain', after: left }] : [remove('secrets', secret!, { preconditions })]
}

export const tokenCleaner: Controller = {
  name: 'token-cleaner',
  workers: 1,
  watches: { secrets: ({ key, after }) => (isToken(after) ? [key] : []) },
  reconcile: clean,
}
