/**
 * URLs that work offline: the install manifests of well-known projects (one version each, whatever the URL requests)
 * and http://info.cern.ch, which tutorials fetch from Pods.
 */
import type { FetchFailure } from '../../images/program.ts'
import { KNOWN_AUTHORITY } from '../../images/tls-verify.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { buildUrl } from '../internet.ts'
import { ADD_ONS, CALICO, FLANNEL, GATEWAY_API, VOLUME_SNAPSHOTS } from './add-ons.ts'

const SNAPSHOTTER = /^kubernetes-csi\/external-snapshotter$/

/** Builds the kustomization for a directory. */
const kustomization = (...files: readonly string[]): string =>
  `apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n${files.map((file) => `- ${file}\n`).join('')}`

const ofSnapshots = (pattern: RegExp): string =>
  kustomization(...Object.keys(VOLUME_SNAPSHOTS).filter((file) => pattern.test(file)))

/** Matched by GitHub repository and path suffix. */
const BUNDLED_FILES: readonly (readonly [project: RegExp, file: string, text: string])[] = [
  [SNAPSHOTTER, 'client/config/crd/kustomization.yaml', ofSnapshots(/^snapshot\.storage/)],
  [SNAPSHOTTER, 'deploy/kubernetes/snapshot-controller/kustomization.yaml', ofSnapshots(/-controller\.yaml$/)],
  [/^kubernetes-sigs\/gateway-api$/, 'config/crd/kustomization.yaml', kustomization('standard-install.yaml')],
  [/^rancher\/local-path-provisioner$/, 'deploy/kustomization.yaml', kustomization('local-path-storage.yaml')],
  [/^projectcalico\/calico$/, 'calico.yaml', CALICO],
  [/^(?:flannel-io|coreos)\/flannel$/, 'kube-flannel.yml', FLANNEL],
  [/^kubernetes-sigs\/gateway-api$/, 'standard-install.yaml', GATEWAY_API],
  [/^kubernetes-sigs\/kube-network-policies$/, 'install.yaml', ADD_ONS['add-ons/kube-network-policies.yaml']!],
  ...Object.entries(VOLUME_SNAPSHOTS).map(([file, text]) => [SNAPSHOTTER, file, text] as const),
  [/^kubernetes-sigs\/metrics-server$/, 'components.yaml', ADD_ONS['add-ons/metrics-server.yaml']!],
  [/^rancher\/local-path-provisioner$/, 'local-path-storage.yaml', ADD_ONS['add-ons/local-path-storage.yaml']!],
]

const CERN_PAGE = `<html><head></head><body><header>
<title>http://info.cern.ch</title>
</header>

<h1>http://info.cern.ch - home of the first website</h1>
</body></html>
`

/** The signing keys of the apt repositories that installation guides add. */
const KEYS = /^https:\/\/(?:pkgs\.k8s\.io\/.*\/Release\.key|download\.docker\.com\/linux\/\w+\/gpg)$/
const KEY = '-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nkubefold\n-----END PGP PUBLIC KEY BLOCK-----\n'

/** Older guides fetch Calico's manifest from its documentation site. */
const CALICO_DOCS = /^https:\/\/(?:docs\.projectcalico\.org|(?:projectcalico\.)?docs\.tigera\.io)\/.*\/calico\.yaml$/

const GITHUB_URL = /^https:\/\/(?:github|raw\.githubusercontent)\.com\/([^/]+\/[^/]+)\/.*$/

export function bundledContentAt(address: string): string | undefined {
  if (address === 'http://info.cern.ch/') return CERN_PAGE
  if (KEYS.test(address)) return KEY
  if (CALICO_DOCS.test(address)) return CALICO
  const [, project] = GITHUB_URL.exec(address) ?? []
  return project === undefined
    ? undefined
    : BUNDLED_FILES.find(([pattern, file]) => pattern.test(project) && address.endsWith(`/${file}`))?.[2]
}

/** Fetches a bundled URL from a Pod. Any other URL fails to resolve. */
export function fetchBundled(host: string, port: number, request: HttpRequest): HttpResponse | FetchFailure {
  const body = bundledContentAt(buildUrl(host, port, request))
  return body === undefined
    ? { error: 'no-such-host' }
    : { code: 200, headers: [['Content-Type', 'text/html']], body, address: PUBLIC_IP, certificate: KNOWN_AUTHORITY }
}

const PUBLIC_IP = '188.184.67.127'
