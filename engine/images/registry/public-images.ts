/**
 * The public images used by the Kubernetes documentation, tutorials and kubefold's lessons. Sizes approximate the real
 * images; digests are synthetic.
 *
 * Left out: Fedora and CentOS packages; those images behave like Debian.
 */

import { getSorted, setSorted } from '../../std/sorted.ts'
import { ancestors, directory, type Files, noFiles, withTextFile } from '../file-tree.ts'
import {
  ALPINE,
  ALPINE_TOOLS,
  DEBIAN,
  redisImage,
  shellImage,
  UBUNTU,
  withExecutables,
  wrappedServerImage,
} from './base-images.ts'
import { coreImages, createImageLookup, type ImageDefinition, nginxImage, serverImage } from './core-images.ts'
import type { RegistryImage } from './image-content.ts'
import { imageFiles } from './image-files.ts'
import type { ImageReference } from './image-reference.ts'
import { mirroredRepository } from './mirrors.ts'
import { officialImages } from './official-images.ts'
import { RELEASES, versionsOfComponent } from './releases.ts'
import { thirdPartyImages } from './third-party-images.ts'

const guestbook = (tags: readonly string[]): ImageDefinition =>
  wrappedServerImage('guestbook-frontend', '/usr/local/bin/apache2-foreground', tags, 165, { tools: ['curl'] })

/** The tags that published versions of kube-flannel.yml use. */
const FLANNEL_TAGS = '26.3 26.4 26.6 26.7 27.0 27.2 27.3 27.4 28.1 28.2 28.3 28.4 28.5 28.6 28.7 28.8 28.9'
  .split(' ')
  .map((version) => `v0.${version}`)
const FLANNEL_PLUGIN_TAGS = [
  ...['6.2', '7.1', '8.0', '9.0', '9.1'].map((version) => `v1.${version}-flannel1`),
  'v1.9.1-flannel2',
  'v1.9.1-flannel3',
]

const flannelImage = (tag: string): ImageDefinition =>
  serverImage('flanneld', '/opt/bin/flanneld', [tag], 32, {
    shell: true,
    files: { '/opt/bin/install-conf': '#!/bin/sh\ncp -f "$1" "$2"\n' },
    executables: [
      { path: '/opt/bin/flanneld', program: 'flanneld' },
      { path: '/opt/bin/install-conf', program: 'shell' },
    ],
  })

/** Placeholders for agnhost's TLS certificate and key. */
const CERTIFICATE = '-----BEGIN CERTIFICATE-----\nkubefold\n-----END CERTIFICATE-----\n'
const KEY = '-----BEGIN PRIVATE KEY-----\nkubefold\n-----END PRIVATE KEY-----\n'

const agnhost = (tags: readonly string[]): ImageDefinition => ({
  entrypoint: ['/agnhost'],
  command: ['pause'],
  executables: [
    { path: '/agnhost', program: 'agnhost' },
    { path: '/agnhost-2', program: 'agnhost' },
  ],
  files: { '/localhost.crt': CERTIFICATE, '/localhost.key': KEY },
  shell: true,
  tools: [...ALPINE_TOOLS, 'bash', 'curl', 'dig'],
  tags,
  megabytes: 53,
})

/** The nautilus and kitten images serve the name of their picture. */
const picture = (name: string, tags: readonly string[]): ImageDefinition => ({
  ...agnhost(tags),
  command: ['test-webserver'],
  files: { ...ALPINE.files, '/data.json': `{\n"image": "${name}.jpg"\n}\n` },
})

/** hello-app reports the version in its tag. */
const hello = (version: number): ImageDefinition =>
  serverImage(`hello-app ${version}.0.0`, '/hello-app', [`${version}.0`], 5, { shell: true })

const bootcamp = (version: number): ImageDefinition =>
  serverImage(`bootcamp ${version}`, '/usr/local/bin/node', [`v${version}`], 83, { tools: ['curl'] })

const echoserver = (tag: string): ImageDefinition =>
  serverImage(`echoserver ${tag}`, '/usr/local/bin/run.sh', [tag], 46)

const controlPlaneImages = Object.fromEntries(
  Object.entries({
    'kube-apiserver': 27.9,
    'kube-controller-manager': 23.4,
    'kube-scheduler': 17.6,
    'kube-proxy': 26.3,
  }).map(([name, megabytes]) => [
    `registry.k8s.io/${name}`,
    [serverImage(name, `/usr/local/bin/${name}`, RELEASES, megabytes, { shell: false })],
  ]),
)

const ARTIFACT = Object.entries({ '/dir/file': '1\n', '/file': '2\n' }).reduce(withTextFile, noFiles)

const ZOOKEEPER = withExecutables(
  '/usr/bin',
  { 'start-zookeeper': 'zookeeper', 'zookeeper-ready': 'zookeeper-ready', 'zkCli.sh': 'zookeeper-cli' },
  { ...shellImage(['1.0-3.4.10'], 150, ['/bin/bash']), ...DEBIAN, ...UBUNTU, accounts: { zookeeper: 1000 } },
)

/** Adds a directory and its missing parents, owned by `user`. */
const withOwnedDirectory = (files: Files, path: string, user: number): Files =>
  ancestors(path).reduce(
    (all, part) => (getSorted(all, part) ? all : setSorted(all, part, { ...directory(), uid: user, gid: user })),
    files,
  )

const IMAGES: Readonly<Record<string, readonly ImageDefinition[]>> = {
  'registry.k8s.io/etcd': [
    serverImage(
      'etcd',
      '/usr/local/bin/etcd',
      [...versionsOfComponent('etcd').map((version) => `${version}-0`), '3.5.1-0'],
      23.6,
      {
        shell: false,
        executables: ['etcd', 'etcdctl', 'etcdutl'].map((program) => ({ path: `/usr/local/bin/${program}`, program })),
      },
    ),
  ],
  ...controlPlaneImages,
  'ghcr.io/flannel-io/flannel': FLANNEL_TAGS.map(flannelImage),
  'ghcr.io/flannel-io/flannel-cni-plugin': FLANNEL_PLUGIN_TAGS.map((tag) => ({
    ...shellImage([tag], 5.2),
    files: { '/flannel': '' },
  })),
  'registry.k8s.io/nginx-slim': [nginxImage(['0.8', '0.21', '0.24', '0.27'], 45)],
  'gcr.io/google-containers/busybox': [shellImage(['latest', '1.24', '1.27'], 0.7)],
  'registry.k8s.io/busybox': [shellImage(['latest', '1.27', '1.27.2', '1.24'], 0.7)],
  'registry.k8s.io/e2e-test-images/busybox': [
    shellImage(['1.29', '1.29-2', '1.29-4', '1.36.1-1', '1.37.0-1', '1.37.0-2'], 1.1),
  ],
  'docker.io/radial/busyboxplus': [{ ...shellImage(['curl', 'latest'], 4), tools: ['curl'] }],
  'docker.io/bitnami/kubectl': [
    {
      ...shellImage(['latest'], 75, ['--help']),
      ...DEBIAN,
      entrypoint: ['kubectl'],
      tools: ['curl', 'jq', 'kubectl'],
      user: '1001',
    },
  ],
  /** An OCI artifact for image volumes; it has no executables. */
  'quay.io/crio/artifact': [{ shell: false, tree: ARTIFACT, tags: ['v1', 'v2'], megabytes: 0.01 }],
  'docker.io/library/hello-world': [serverImage('hello-world', '/hello', ['latest', 'linux'], 0.01, { shell: false })],
  'registry.k8s.io/redis': [redisImage(['e2e', 'latest', 'v1'], 155)],
  'gcr.io/google-samples/xtrabackup': [
    withExecutables(
      '/usr/bin',
      { mysql: 'mysql-client', ncat: 'ncat', xbstream: 'xbstream', xtrabackup: 'xtrabackup' },
      { ...shellImage(['1.0'], 105, ['bash']), ...DEBIAN },
    ),
  ],
  'gcr.io/google-samples/hello-app': [hello(1), hello(2)],
  'gcr.io/google-samples/kubernetes-bootcamp': [bootcamp(1)],
  'docker.io/jocatalin/kubernetes-bootcamp': [bootcamp(1), bootcamp(2)],
  'docker.io/kicbase/echo-server': [
    serverImage('echo-server', '/bin/echo-server', ['latest', '1.0'], 5, { shell: false }),
  ],
  'docker.io/bprashanth/nginxhttps': [nginxImage(['1.0'], 60)],
  'docker.io/ymqytw/nginxhttps': [nginxImage(['1.5'], 60)],
  'docker.io/nginxdemos/hello': [serverImage('nginx-hello', '/usr/sbin/nginx', ['latest', 'plain-text', '0.4'], 18)],
  'us-docker.pkg.dev/google-samples/containers/gke/hello-app': [hello(1), hello(2)],
  'gcr.io/google-samples/hello-go-gke': [serverImage('hello-backend', '/go/bin/hello', ['1.0'], 5)],
  'gcr.io/google-samples/hello-frontend': [
    serverImage('hello-frontend', '/usr/sbin/nginx', ['1.0'], 45, { stopSignal: 'SIGQUIT' }),
  ],
  'registry.k8s.io/networking/kube-network-policies': [
    serverImage('kube-network-policies', '/bin/netpol', ['v1.0.0', 'v1.1.0', 'v1.1.1'], 18, { shell: false }),
  ],
  'registry.k8s.io/serve_hostname': [
    serverImage('serve-hostname', '/serve_hostname', ['latest', '1.1', 'v1.4'], 6, { shell: false }),
  ],
  'registry.k8s.io/kubernetes-zookeeper': [
    { ...ZOOKEEPER, tree: withOwnedDirectory(imageFiles(ZOOKEEPER), '/opt/zookeeper/conf', 1000) },
  ],
  'registry.k8s.io/goproxy': [serverImage('goproxy', '/goproxy', ['0.1'], 2, { shell: false })],
  'quay.io/fluentd_elasticsearch/fluentd': [
    serverImage(
      'agent',
      '/entrypoint.sh',
      ['latest', 'v2.5.1', 'v2.5.2', 'v2.6.0', 'v3.0.0', 'v3.1.0', 'v4.5.2', 'v5.0.1'],
      80,
    ),
  ],
  'registry.k8s.io/node-problem-detector/node-problem-detector': [
    serverImage('agent', '/node-problem-detector', ['v0.8.7', 'v0.8.19', 'v1.34.0'], 50),
  ],
  'registry.k8s.io/hpa-example': [
    wrappedServerImage('php-apache', '/usr/local/bin/apache2-foreground', ['latest'], 180, { tools: ['curl'] }),
  ],
  'registry.k8s.io/metrics-server/metrics-server': [
    serverImage('metrics-server', '/metrics-server', ['v0.7.2', 'v0.8.0', 'v0.8.1'], 19, {
      shell: false,
      entrypoint: ['/metrics-server'],
    }),
  ],
  'registry.k8s.io/echoserver': [echoserver('1.4'), echoserver('1.10')],
  'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend': [guestbook(['v4', 'v5'])],
  'gcr.io/google-samples/gb-frontend': [guestbook(['v3', 'v4', 'v5'])],
  'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower': [
    serverImage('redis-follower', '/usr/local/bin/run.sh', ['v1', 'v2'], 105),
  ],
  'gcr.io/google_samples/gb-redis-follower': [
    serverImage('redis-follower', '/usr/local/bin/run.sh', ['v1', 'v2'], 105),
  ],
  'registry.k8s.io/e2e-test-images/nginx': [nginxImage(['1.14-4', '1.15-4', '1.27-0', '1.27.0-2', '1.28.0-2'], 48)],
  'registry.k8s.io/e2e-test-images/httpd': [
    wrappedServerImage('httpd', '/usr/local/bin/httpd-foreground', ['2.4.38-4', '2.4.39-4'], 40),
  ],
  'registry.k8s.io/e2e-test-images/glibc-dns-testing': [
    { ...shellImage(['2.0.0', '2.1.1'], 30), tools: ['dig', 'getent'] },
  ],
  'registry.k8s.io/e2e-test-images/agnhost': [
    agnhost(['2.21', '2.39', '2.40', '2.43', '2.45', '2.47', '2.52', '2.53', '2.55', '2.56', '2.63.0', '2.66.1']),
  ],
  'registry.k8s.io/e2e-test-images/nautilus': [picture('nautilus', ['1.5', '1.7', '1.8'])],
  'registry.k8s.io/e2e-test-images/kitten': [picture('kitten', ['1.5', '1.7', '1.8'])],
  'registry.k8s.io/e2e-test-images/nonewprivs': [serverImage('nonewprivs', '/nnp', ['1.3', '1.4'], 5)],
  'registry.k8s.io/e2e-test-images/sample-apiserver': [
    serverImage('sample-apiserver', '/sample-apiserver', ['1.17.7', '1.29.2'], 30, ALPINE),
  ],
  'registry.k8s.io/liveness': [{ ...agnhost(['latest', '0.1']), command: ['liveness'] }],
  'docker.io/kainlite/kube-image-bouncer': [
    serverImage('image-bouncer', '/app/kube-image-bouncer', ['latest'], 20, { shell: true }),
  ],
  'docker.io/polinux/stress': [
    serverImage('stress', '/usr/local/bin/stress', ['latest', '1.0.4'], 4, {
      entrypoint: [],
      command: ['/usr/local/bin/stress'],
    }),
  ],
  'docker.io/vish/stress': [
    serverImage('stress', '/stress', ['latest'], 2, { entrypoint: ['/stress', '-logtostderr'] }),
  ],
  'registry.k8s.io/gateway-api/echo-basic': [
    serverImage('echo-basic', '/echo-basic', ['v1.5.1', 'v1.6.0-dev.3'], 12, { shell: false }),
  ],
  'gcr.io/k8s-staging-gateway-api/echo-basic': [
    serverImage('echo-basic', '/echo-basic', ['v20231214-v1.0.0-140-gf544a46e'], 12, { shell: false }),
  ],
  'docker.io/kubefold/gateway': [serverImage('gateway', '/gateway', ['latest', '1'], 12, { shell: false })],
  'docker.io/kubefold/gateway-controller': [
    serverImage('agent', '/gateway-controller', ['latest', '1'], 15, { shell: false }),
  ],
  'docker.io/kubefold/ingress-controller': [
    serverImage('ingress-controller', '/ingress-controller', ['latest', '1'], 12, { shell: false }),
  ],
  'docker.io/kubefold/metrics-adapter': [
    serverImage('metrics-adapter', '/metrics-adapter', ['latest', '1'], 12, { shell: false }),
  ],
  'docker.io/rancher/local-path-provisioner': [
    serverImage(
      'agent',
      '/usr/bin/local-path-provisioner',
      ['latest', 'v0.0.30', 'v0.0.31', 'v0.0.32', 'v0.0.37'],
      20,
      {
        shell: false,
      },
    ),
  ],
  'registry.k8s.io/build-image/debian-base': [{ ...shellImage(['bookworm-v1.0.6'], 30, ['bash']), ...DEBIAN }],
  'docker.io/kubefold/cloud-controller-manager': [
    serverImage('agent', '/cloud-controller-manager', ['latest', '1'], 25, { shell: false }),
  ],
  'docker.io/kubefold/disk-driver': [serverImage('agent', '/disk-driver', ['latest', '1'], 15, { shell: false })],
  'registry.k8s.io/sig-storage/csi-provisioner': [
    serverImage('agent', '/csi-provisioner', ['v5.2.0', 'v5.3.0'], 30, { shell: false }),
  ],
  'registry.k8s.io/sig-storage/csi-attacher': [
    serverImage('agent', '/csi-attacher', ['v4.8.0', 'v4.9.0'], 28, { shell: false }),
  ],
  'registry.k8s.io/sig-storage/csi-resizer': [
    serverImage('agent', '/csi-resizer', ['v1.13.0', 'v1.14.0'], 28, { shell: false }),
  ],
  'registry.k8s.io/sig-storage/snapshot-controller': [
    serverImage('agent', '/snapshot-controller', ['v8.5.0', 'v8.6.0'], 28, { shell: false }),
  ],
  'registry.k8s.io/sig-storage/csi-node-driver-registrar': [
    serverImage('agent', '/csi-node-driver-registrar', ['v2.13.0', 'v2.14.0'], 11, { shell: false }),
  ],
  'docker.io/kubefold/records-api': ['1.8.2', '1.9.0', '2.3.1', '2.4.0'].map((tag) =>
    serverImage('records-api', '/usr/local/bin/records-api', [tag], 14, { shell: true, user: '10001:10001' }),
  ),
  'docker.io/kubefold/tea-shop': ['1.4', '1.5'].map((tag) =>
    serverImage('tea-shop', '/usr/local/bin/tea-shop', [tag], 10, { shell: true, tools: ['curl'] }),
  ),
  'docker.io/kubefold/tea-shop-db': [
    serverImage('tea-shop-db', '/usr/local/bin/tea-shop-db', ['1.0'], 10, {
      shell: true,
      tools: ['curl'],
      directories: { '/var/lib/orders': ['root', 0o755] },
    }),
  ],
  'docker.io/kubefold/crash': [serverImage('crash', '/crash', ['latest', '1'], 1)],
}

export const LISTED_REPOSITORIES: readonly string[] = Object.keys(IMAGES)

const listedImages = createImageLookup(IMAGES)

const lookupRepository = (reference: ImageReference): readonly RegistryImage[] | undefined =>
  listedImages(reference.repository) ?? officialImages(reference) ?? thirdPartyImages(reference)

/**
 * Returns the candidate images, or undefined if the repository does not exist. A reference with a tag and a real-world
 * digest resolves by its tag.
 */
export function publicImages(reference: ImageReference): readonly RegistryImage[] | undefined {
  const { repository, tag, digest } = reference
  const origin = mirroredRepository(repository)
  if (origin) {
    const path = origin.slice(origin.indexOf('/') + 1)
    const copied =
      coreImages(origin) ?? publicImages({ ...reference, repository: origin, registry: 'registry.k8s.io', path })
    return copied?.map((image) => ({ ...image, repository }))
  }
  const images = lookupRepository(reference)
  if (!images || !tag || !digest || images.some((image) => image.digest === digest)) return images
  const tagged = lookupRepository({ ...reference, digest: undefined })?.find(({ tags }) => tags.includes(tag))
  return tagged ? [{ ...tagged, digest }] : images
}
