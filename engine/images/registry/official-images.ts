/**
 * The Docker Official Images and a few other popular ones, in every released version, with Debian and Alpine variants.
 * Servers that are not modeled still run and accept connections.
 *
 * Upstream: github.com/docker-library/official-images
 * Left out: differences between versions, except for nginx.
 */
import { imageOf, type Known, nginx, server } from './everyday-images.ts'
import type { RegistryImage } from './image-content.ts'
import { ALPINE, ALPINE_TOOLS, beside, DEBIAN, packed, redis, UBUNTU, withShell } from './image-kits.ts'
import type { ImageReference } from './image-reference.ts'
import { ANY_VERSION, plainTags, readTag, type TagMeaning } from './image-tags.ts'
import { OFFICIAL_VERSIONS } from './official-versions.ts'

/** An image whose server is a stand-in on the given port. */
const standIn = (port: number, megabytes: number, path = '/entrypoint.sh'): Known =>
  packed(`stand-in ${port}`, path, [], megabytes)

/** Adds package managers and compilers, which succeed without doing anything. */
const makers = (names: string, known: Known): Known =>
  beside('/usr/local/bin', Object.fromEntries(names.split(' ').map((name) => [name, 'stand-in'])), known)

/** A language runtime image. The shell works; the interpreter is not modeled. */
const language = (command: string, megabytes: number, tools: string): Known =>
  makers(
    tools,
    beside('/usr/local/bin', { [command]: 'interpreter' }, { ...withShell([], megabytes, [command]), ...DEBIAN }),
  )

const WORKS = '<html><body><h1>It works!</h1></body></html>\n'

type Made = Known | ((version: string) => Known)

/** The Debian variants. */
const OFFICIAL: Readonly<Record<keyof typeof OFFICIAL_VERSIONS, Made>> = {
  adminer: standIn(8080, 118),
  alpine: { ...withShell([], 3.6, ['/bin/sh']), ...ALPINE },
  bash: { ...withShell([], 6, ['bash']), tools: [...ALPINE_TOOLS, 'bash'] },
  busybox: {
    ...withShell([], 2.2),
    tools: ['telnet'],
    executables: [{ path: '/bin/httpd', program: 'busybox-httpd' }],
  },
  caddy: standIn(80, 21),
  cassandra: standIn(9042, 155),
  centos: { ...withShell([], 76, ['/bin/bash']), ...DEBIAN, tools: ['curl'] },
  consul: standIn(8500, 60),
  couchdb: standIn(5984, 130),
  debian: { ...withShell([], 49, ['bash']), ...DEBIAN },
  drupal: standIn(80, 190),
  'eclipse-temurin': language('jshell', 220, 'java javac jar'),
  elasticsearch: standIn(9200, 600),
  fedora: { ...withShell([], 58, ['/bin/bash']), ...DEBIAN, tools: ['curl'] },
  ghost: standIn(2368, 180),
  golang: {
    ...withShell([], 300, ['bash']),
    ...DEBIAN,
    executables: [{ path: '/usr/local/go/bin/go', program: 'stand-in' }],
  },
  httpd: packed('httpd', '/usr/local/bin/httpd-foreground', [], 58, {
    files: { '/usr/local/apache2/htdocs/index.html': WORKS },
  }),
  influxdb: standIn(8086, 140),
  joomla: standIn(80, 230),
  kibana: standIn(5601, 480),
  mariadb: packed('mysql', '/usr/sbin/mariadbd', [], 120),
  memcached: packed('memcached', '/usr/local/bin/memcached', [], 31),
  mongo: beside('/usr/bin', { mongosh: 'mongosh' }, packed('mongo', '/usr/bin/mongod', [], 250)),
  'mongo-express': standIn(8081, 65),
  mysql: beside(
    '/usr/bin',
    { mysql: 'mysql-client', mysqladmin: 'mysqladmin' },
    packed('mysql', '/usr/sbin/mysqld', [], 230),
  ),
  nats: standIn(4222, 7),
  neo4j: standIn(7474, 300),
  nextcloud: standIn(80, 400),
  nginx: (version) => nginx([], 72, version),
  node: language('node', 390, 'npm npx yarn pnpm corepack'),
  openjdk: language('jshell', 230, 'java javac jar'),
  perl: {
    ...withShell([], 340, ['perl']),
    executables: [{ path: '/usr/local/bin/perl', program: 'perl' }],
    ...DEBIAN,
  },
  php: language('php', 170, 'composer docker-php-ext-install'),
  phpmyadmin: standIn(80, 190),
  postgres: beside(
    '/usr/local/bin',
    { pg_isready: 'pg-isready', psql: 'psql' },
    packed('postgres', '/usr/local/bin/postgres', [], 150),
  ),
  python: makers(
    'pip pip3 uv',
    beside(
      '/usr/local/bin',
      { python3: 'python', python: 'python' },
      { ...withShell([], 360, ['python3']), ...DEBIAN },
    ),
  ),
  rabbitmq: packed('rabbitmq', '/opt/rabbitmq/sbin/rabbitmq-server', [], 95),
  redis: redis([], 45),
  registry: standIn(5000, 10),
  ruby: language('irb', 340, 'ruby gem bundle rails'),
  solr: standIn(8983, 290),
  tomcat: standIn(8080, 160),
  traefik: standIn(80, 47),
  ubuntu: { ...withShell([], 29, ['/bin/bash']), ...DEBIAN, ...UBUNTU },
  vault: standIn(8200, 80),
  wordpress: packed('wordpress', '/usr/local/bin/apache2-foreground', [], 210),
}

/** The entrypoint passes options and URLs to curl and execs any other command. */
const CURL_FIRST = `#!/bin/sh
case "$1" in
  -*) exec curl "$@" ;;
esac
command -v "$1" > /dev/null && exec "$@"
exec curl "$@"
`

const CURL: Known = {
  ...withShell([], 9, ['curl']),
  entrypoint: ['/entrypoint.sh'],
  executables: [{ path: '/entrypoint.sh', program: 'shell' }],
  files: { '/entrypoint.sh': CURL_FIRST },
  tools: [...ALPINE_TOOLS, 'curl'],
}

/** Vendor images, which exist in any version. */
const OTHERS: Readonly<Record<string, Known>> = {
  'docker.io/alpine/k8s': {
    ...withShell([], 245, ['bash']),
    tools: [...ALPINE_TOOLS, 'bash', 'curl', 'jq', 'kubectl'],
    workingDirectory: '/apps',
  },
  'docker.io/alpine/curl': CURL,
  'docker.io/curlimages/curl': CURL,
  'docker.io/fluent/fluent-bit': server('agent', '/fluent-bit/bin/fluent-bit', [], 40, { shell: false }),
  'docker.io/grafana/grafana': standIn(3000, 190, '/run.sh'),
  'docker.io/hashicorp/http-echo': server('http-echo', '/http-echo', [], 4, { shell: false }),
  'docker.io/jenkins/jenkins': standIn(8080, 260, '/usr/local/bin/jenkins.sh'),
  'docker.io/minio/minio': standIn(9000, 60, '/usr/bin/docker-entrypoint.sh'),
  'docker.io/nicolaka/netshoot': {
    ...withShell([], 200, ['zsh']),
    tools: [
      ...ALPINE_TOOLS,
      ...'ab bash bridge conntrack curl dig drill ethtool fping host iftop iperf iperf3 ipset iptables iptables-save ipvsadm jq mtr nft ngrep nmap openssl socat ss strace tcpdump tcptraceroute telnet termshark tshark vim zsh'.split(
        ' ',
      ),
    ],
  },
  'docker.io/prom/prometheus': standIn(9090, 110, '/bin/prometheus'),
  'docker.io/traefik/whoami': server('whoami', '/whoami', [], 3, { shell: false }),
  'quay.io/prometheus/prometheus': standIn(9090, 110, '/bin/prometheus'),
}

/** Docker Hub's `library` namespace and its mirrors. */
const HUB = /^(?:docker\.io|mirror\.gcr\.io|public\.ecr\.aws\/docker)\/library\//

interface Family {
  readonly versions: string
  readonly made: Made
}

function familyOf(repository: string): Family | undefined {
  if (Object.hasOwn(OTHERS, repository)) return { versions: ANY_VERSION, made: OTHERS[repository]! }
  const name = HUB.test(repository) ? repository.replace(HUB, '') : ''
  if (!Object.hasOwn(OFFICIAL, name)) return undefined
  const official = name as keyof typeof OFFICIAL_VERSIONS
  return { versions: OFFICIAL_VERSIONS[official], made: OFFICIAL[official] }
}

/** The Alpine variant has busybox utilities and a third of the size. */
const onAlpine = (known: Known): Known => ({
  ...known,
  shell: true,
  tools: [...ALPINE_TOOLS, ...(known.tools ?? [])],
  megabytes: known.megabytes / 3,
})

function contentOf({ made }: Family, { version, isAlpine }: TagMeaning): Known {
  const known = typeof made === 'function' ? made(version) : made
  return isAlpine ? onAlpine(known) : known
}

/** Returns the candidate images for a reference, or undefined if the repository does not exist. */
export function officialImages({ repository, tag, digest }: ImageReference): readonly RegistryImage[] | undefined {
  const family = familyOf(repository)
  const tags = digest === undefined ? [tag ?? 'latest'] : ['latest', ...plainTags(family?.versions ?? '')]
  return (
    family &&
    tags.flatMap((one) => {
      const meaning = readTag(one, family.versions)
      return meaning ? [imageOf(repository, { ...contentOf(family, meaning), tags: [one] })] : []
    })
  )
}
