/** Runs the real programs that these tests need: helm, docker-registry, skopeo and git. Their servers listen on loopback. */
import { execFileSync, spawn } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { dirname, join } from 'node:path'

export function writeFiles(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  return folder
}

/** With `home` as the home folder and no other settings, so without the user's logins and proxies. */
export const environmentIn = (home: string): NodeJS.ProcessEnv => ({
  PATH: process.env.PATH,
  HOME: home,
  GIT_CONFIG_NOSYSTEM: '1',
})

export const run = (home: string, program: string, ...args: readonly string[]): string =>
  execFileSync(program, args, { cwd: home, env: environmentIn(home), encoding: 'utf8', stdio: 'pipe' }).trim()

export const git = (folder: string, ...args: readonly string[]): string =>
  run(folder, 'git', '-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args)

export function commit(folder: string, files: Readonly<Record<string, string>>): string {
  git(writeFiles(folder, files), 'add', '--all')
  git(folder, 'commit', '--message=Change')
  return git(folder, 'rev-parse', 'HEAD')
}

export function createCertificate(folder: string, host: string): { certFile: string; keyFile: string } {
  const certFile = join(folder, 'cert.pem')
  const keyFile = join(folder, 'key.pem')
  const subject = ['-subj', `/CN=${host}`, '-addext', `subjectAltName=DNS:${host}`]
  const output = ['-nodes', '-keyout', keyFile, '-out', certFile]
  run(folder, 'openssl', 'req', '-x509', '-newkey', 'rsa:2048', ...output, ...subject)
  return { certFile, keyFile }
}

const DEPLOYMENT = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-web
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: "nginx:1.27"}]
`

/** Returns the path of the archive, which is in `home/charts`. */
export function packageChart(home: string, version: string): string {
  writeFiles(join(home, 'web'), {
    'Chart.yaml': `apiVersion: v2\nname: web\nversion: ${version}\n`,
    'values.yaml': 'replicas: 1\n',
    'templates/deployment.yaml': DEPLOYMENT,
  })
  run(home, 'helm', 'package', 'web', '--destination=charts')
  return join(home, 'charts', `web-${version}.tgz`)
}

export interface Registry {
  readonly host: string
  readonly stop: () => void
}

/** All registries of one `home` share their storage. */
export function startRegistry(
  home: string,
  name: string,
  settings: { http?: object; auth?: object } = {},
): Promise<Registry> {
  const storage = { filesystem: { rootdirectory: join(home, 'registry') } }
  const config = { version: '0.1', storage, ...settings, http: { addr: '127.0.0.1:0', ...settings.http } }
  writeFiles(home, { [`${name}.yaml`]: JSON.stringify(config) })
  const child = spawn('docker-registry', ['serve', `${name}.yaml`], { cwd: home, stdio: ['ignore', 'ignore', 'pipe'] })
  let log = ''
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('exit', () => reject(new Error(log)))
    child.stderr.on('data', (chunk) => {
      log += chunk
      const host = /listening on (127\.0\.0\.1:\d+)/.exec(log)?.[1]
      if (host) resolve({ host, stop: () => child.kill() })
    })
  })
}

/** Serves the repositories below `root` with git's CGI program. */
export const gitBackend =
  (root: string): RequestListener =>
  (request, response) => {
    const { pathname, search } = new URL(request.url!, 'http://localhost')
    const { headers, method } = request
    const env = {
      ...environmentIn(root),
      ...{ GIT_PROJECT_ROOT: root, GIT_HTTP_EXPORT_ALL: '1', GIT_PROTOCOL: headers['git-protocol']?.toString() },
      ...{ PATH_INFO: pathname, QUERY_STRING: search.slice(1), REQUEST_METHOD: method },
      ...{ CONTENT_TYPE: headers['content-type'], HTTP_CONTENT_ENCODING: headers['content-encoding'] },
    }
    const child = spawn('git', ['http-backend'], { env })
    request.pipe(child.stdin)
    void child.stdout.toArray().then((chunks) => {
      const output = Buffer.concat(chunks)
      const end = output.indexOf('\r\n\r\n')
      const fields = Object.fromEntries(
        String(output.subarray(0, end))
          .split('\r\n')
          .map((line) => line.split(': ')),
      )
      response.writeHead(Number.parseInt(fields.Status ?? '200', 10), fields).end(output.subarray(end + 4))
    })
  }
