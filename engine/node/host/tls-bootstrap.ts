/**
 * How a kubelet that joins becomes known: with the token that kubeadm left it asks for a certificate of its own, and when somebody has
 * approved and signed it, goes on as its node.
 *
 * Upstream: pkg/kubelet/certificate/bootstrap
 * Left out: renewing the certificate before it runs out.
 */
import type { CertificateSigningRequest } from '../../api/types.generated.ts'
import { withText } from '../../images/file-tree.ts'
import { base64OfText, textOfBase64, utf8Bytes } from '../../std/base64.ts'
import { certificateRequestText, pemText } from '../../std/certificate.ts'
import { treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { HOST } from '../slice.ts'
import type { Turn } from '../turn.ts'
import { type Answer, type Ask, askApi, connectionIn } from './api-client.ts'
import { BOOTSTRAP_KUBECONFIG, CLIENT, fileOn, KUBECONFIG, kubeconfigOf } from './files.ts'

const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests'

const textAt = ({ machine }: Turn, path: string): string => fileOn(machine, path)?.text ?? ''

function askAsBootstrapper(turn: Turn, ask: Ask): Answer {
  const from = { machine: turn.machine.name, pod: HOST }
  const connection = connectionIn(textAt(turn, BOOTSTRAP_KUBECONFIG), (path) => textAt(turn, path))
  return askApi((host, port, request) => turn.at.outside!().dial(from, host, port, request, turn), connection, ask)
}

const keyOf = (name: string): readonly number[] => utf8Bytes(`key of ${name}`)

const requestOf = (node: string) => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { generateName: 'csr-' },
  spec: {
    request: base64OfText(
      certificateRequestText({ commonName: `system:node:${node}`, organization: 'system:nodes', key: keyOf(node) }),
    ),
    signerName: 'kubernetes.io/kube-apiserver-client-kubelet',
    usages: ['digital signature', 'client auth'],
  },
})

function keepCertificate(turn: Turn, certificate: string): void {
  const parsed = parseYaml(textAt(turn, BOOTSTRAP_KUBECONFIG))
  const cluster = (field: string) => String((parsed.ok && treeAt(parsed.value, 'clusters', 0, 'cluster', field)) || '')
  const own = `${textOfBase64(certificate)}${pemText('EC PRIVATE KEY', keyOf(turn.machine.name))}`
  const written = [
    [CLIENT, own],
    [KUBECONFIG, kubeconfigOf(cluster('server'), cluster('certificate-authority-data'))],
  ] as const
  turn.machine = { ...turn.machine, files: written.reduce(withText, turn.machine.files) }
}

/** Asks, or looks whether there is an answer to what was asked under that name, which it gives back. Empty while nobody listens. */
export function bootstrap(turn: Turn, asked = ''): string {
  if (!asked) {
    const { body } = askAsBootstrapper(turn, ['POST', REQUESTS, requestOf(turn.machine.name)])
    return (body as Partial<CertificateSigningRequest>).metadata?.name ?? ''
  }
  const { body } = askAsBootstrapper(turn, ['GET', `${REQUESTS}/${asked}`])
  const certificate = (body as Partial<CertificateSigningRequest>).status?.certificate
  if (certificate) keepCertificate(turn, certificate as string)
  return asked
}
