/**
 * The images that nearly every cluster runs (pause, CoreDNS, nginx), and builders for image definitions. All other
 * images are in public-images.ts.
 */
import { digestOf, type ImageContent, type RegistryImage } from './image-content.ts'

const MB = 1_000_000

export interface Known extends ImageContent {
  readonly tags: readonly string[]
  readonly megabytes: number
}

/** Defines an image whose entrypoint is a single server program. */
export const server = (
  program: string,
  path: string,
  tags: readonly string[],
  megabytes: number,
  more: Partial<Known> = {},
): Known => ({
  entrypoint: [path],
  executables: [{ path, program }],
  shell: 'debian',
  tags,
  megabytes,
  ...more,
})

/** The most common versions and their tags. official-images.ts has the full list. */
const NGINX: Readonly<Record<string, readonly string[]>> = {
  '1.31.4': ['latest', '1'],
  '1.28.3': ['1.28'],
  '1.27.5': ['1.27'],
}

const WELCOME = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>
</body>
</html>
`

export const nginx = (tags: readonly string[], megabytes: number, version = '1.27.5'): Known => ({
  entrypoint: ['/docker-entrypoint.sh'],
  command: ['nginx', '-g', 'daemon off;'],
  handsOver: true,
  executables: [
    { path: '/docker-entrypoint.sh', program: `nginx ${version}` },
    { path: '/usr/sbin/nginx', program: `nginx ${version}` },
  ],
  environment: [['NGINX_VERSION', version]],
  stopSignal: 'SIGQUIT',
  shell: 'debian',
  accounts: { nginx: 101 },
  tools: ['curl'],
  files: { '/usr/share/nginx/html/index.html': WELCOME },
  tags,
  megabytes,
})

const pause = (tags: readonly string[]): Known => ({
  entrypoint: ['/pause'],
  executables: [{ path: '/pause', program: 'pause' }],
  user: '65535:65535',
  shell: false,
  tags,
  megabytes: 0.3,
})

export const imageOf = (repository: string, { tags, megabytes, ...content }: Known): RegistryImage => ({
  ...content,
  repository,
  tags,
  digest: digestOf(`${repository}:${tags[0]}`),
  sizeBytes: Math.round(megabytes * MB),
})

/** Each tag is a separate image with its own digest. */
const imagesOf = (repository: string, known: readonly Known[]): readonly RegistryImage[] =>
  known.flatMap((image) => image.tags.map((tag) => imageOf(repository, { ...image, tags: [tag] })))

type Table = Readonly<Record<string, readonly Known[]>>

/** Returns a lookup by repository that builds the images on first use. */
export function imagesIn(table: Table): (repository: string) => readonly RegistryImage[] | undefined {
  const made = new Map<string, readonly RegistryImage[]>()
  return (repository) => {
    const known = Object.hasOwn(table, repository) ? table[repository] : undefined
    if (known && !made.has(repository)) made.set(repository, imagesOf(repository, known))
    return made.get(repository)
  }
}

export const everydayImages = imagesIn({
  'docker.io/library/nginx': Object.entries(NGINX).map(([version, tags]) => nginx([version, ...tags], 72, version)),
  'registry.k8s.io/coredns/coredns': [
    server('coredns', '/coredns', ['v1.12.1', 'v1.13.1', 'v1.14.0', 'v1.14.2'], 22, { shell: false }),
  ],
  'registry.k8s.io/pause': [
    pause(['latest', '2.0', '3.1', '3.2', '3.5', '3.6', '3.8', '3.9', '3.10', '3.10.2', '3.10.1']),
  ],
})
