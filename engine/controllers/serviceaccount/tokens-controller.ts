/**
 * The tokens controller populates Secrets of type kubernetes.io/service-account-token with a long-lived token, and
 * deletes them when their ServiceAccount is gone.
 *
 * Upstream: pkg/controller/serviceaccount/tokens_controller.go
 * Left out: the legacy token cleaner.
 */

import type { Key, KubeObject } from '../../api/object.ts'
import type { Secret, ServiceAccount } from '../../api/types.generated.ts'
import {
  ACCOUNT_NAME_ANNOTATION,
  ACCOUNT_TOKEN_SECRET_TYPE,
  ACCOUNT_UID_ANNOTATION,
} from '../../api/well-known-names.ts'
import { legacyToken } from '../../apiserver/service-account-claims.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import { CERTIFICATE } from '../../kinds/core/serviceaccount/certificate.ts'
import { base64OfText } from '../../std/base64.ts'
import { getOwn } from '../../std/own.ts'
import { remove, update } from '../requests.ts'

const isTokenSecret = (secret: KubeObject | undefined): boolean =>
  (secret as Secret | undefined)?.type === ACCOUNT_TOKEN_SECRET_TYPE

function withTokenData(secret: Secret, account: ServiceAccount, view: View): Secret {
  const { namespace = '', name, annotations } = secret.metadata
  const { name: accountName, uid } = account.metadata
  const data = {
    'ca.crt': base64OfText(CERTIFICATE),
    namespace: base64OfText(namespace),
    token: base64OfText(legacyToken({ namespace, name: accountName, uid }, name, view)),
    ...secret.data,
  }
  return {
    ...secret,
    data,
    metadata: { ...secret.metadata, annotations: { ...annotations, [ACCOUNT_UID_ANNOTATION]: uid } },
  }
}

const isPopulated = ({ data = {} }: Secret): boolean =>
  ['ca.crt', 'namespace', 'token'].every((name) => getOwn(data, name))

function reconcile(view: View, key: Key): readonly Command[] {
  const secret = view.get<Secret>('secrets', key)
  if (!secret || !isTokenSecret(secret)) return []
  const { namespace, annotations = {} } = secret.metadata
  const account = view.get<ServiceAccount>('serviceaccounts', `${namespace}/${annotations[ACCOUNT_NAME_ANNOTATION]}`)
  const uid = annotations[ACCOUNT_UID_ANNOTATION] ?? account?.metadata.uid
  if (account?.metadata.uid !== uid || !account) return [remove('secrets', secret)]
  return isPopulated(secret) ? [] : [update('secrets', withTokenData(secret, account, view))]
}

const keysOfSecret = ({ key, after }: Change): readonly Key[] => (isTokenSecret(after) ? [key] : [])

const keysOfServiceAccount = ({ after, before }: Change, view: View): readonly Key[] => {
  const { name, namespace } = (after ?? before)!.metadata
  return view
    .list<Secret>('secrets', namespace)
    .filter((secret) => isTokenSecret(secret) && secret.metadata.annotations?.[ACCOUNT_NAME_ANNOTATION] === name)
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
}

export const tokensController: Controller = {
  name: 'serviceaccount-token-controller',
  identity: 'system:kube-controller-manager',
  workers: 5,
  watches: { secrets: keysOfSecret, serviceaccounts: keysOfServiceAccount },
  reconcile,
}
