/**
 * Selects the TLS certificate for a host: from the Secret that an Ingress names in its own namespace, or else the
 * controller's self-signed default.
 */
import type { Ingress, Secret } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { certificateText } from '../../std/certificate.ts'
import { wildcardOf } from '../../std/host.ts'

const DEFAULT_CERTIFICATE = certificateText({
  commonName: 'Ingress Controller Default Certificate',
  names: ['ingress.local'],
  from: 0,
  days: 3650,
  key: [0],
})

export function certificateInSecret(view: View, { metadata }: Ingress, name: string): string | undefined {
  const secret = view.get<Secret>('secrets', `${metadata.namespace}/${name}`)
  const text = secret?.data?.['tls.crt']
  return text === undefined ? undefined : textOfBase64(text)
}

export function certificateFor(view: View, ingresses: readonly Ingress[], host: string): string {
  for (const hostname of [host, wildcardOf(host)])
    for (const ingress of ingresses)
      for (const { hosts, secretName } of ingress.spec.tls ?? []) {
        const text =
          hosts?.includes(hostname) && secretName ? certificateInSecret(view, ingress, secretName) : undefined
        if (text !== undefined) return text
      }
  return DEFAULT_CERTIFICATE
}
