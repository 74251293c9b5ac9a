/**
 * Kubelet TLS bootstrapping. The kubelet authenticates with the bootstrap token, submits a CertificateSigningRequest,
 * and switches to its node identity once the certificate is issued.
 *
 * Upstream: pkg/kubelet/certificate/bootstrap
 * Left out: certificate rotation.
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

/** Creates the CSR, or polls an existing one. Returns its name, which is empty if it could not be created. */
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
