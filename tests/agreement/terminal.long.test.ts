/** Gives the same files to the installed `kubefold check` and to the one in the course's terminal, and compares all that they print. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { EXIT, parseFlags, UsageError } from '../../cli/arguments/command.ts'
import { check } from '../../cli/subcommands/check.ts'
import { cluster } from '../../engine/index.ts'

type Files = Readonly<Record<string, string>>

interface Outcome {
  readonly code: number
  readonly text: string
}

async function installedOutcome(files: Files, args: string): Promise<Outcome> {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-agreement-')))
  const before = process.cwd()
  onTestFinished(() => rmSync(folder, { recursive: true }))
  // The terminal reads its files as if they were one git work tree.
  for (const [path, text] of Object.entries({ ...files, '.git/HEAD': '' })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
  let text = ''
  const print = (printed: unknown): boolean => {
    text += printed
    return true
  }
  vi.stubEnv('FORCE_COLOR', '0')
  vi.stubEnv('GITHUB_ACTIONS', '')
  vi.stubEnv('KUBEFOLD_CACHE', join(folder, '.git/cache'))
  vi.spyOn(console, 'log').mockImplementation((line) => print(`${line}\n`))
  vi.spyOn(process.stdout, 'write').mockImplementation(print)
  process.chdir(folder)
  try {
    const code = await check.run(parseFlags(check, [...args.split(' ').filter(Boolean), '--no-cache']))
    return { code, text: text.replace(' --no-cache', '') }
  } catch (thrown) {
    if (!(thrown instanceof UsageError)) throw thrown
    return { code: EXIT.usage, text: `kubefold: ${thrown.message}\n` }
  } finally {
    process.chdir(before)
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
  }
}

/** Only the terminal adds this note to a report. */
const INSTALLED_NOTE =
  /^This report mentions .*, for which you need the kubefold that you install on your computer\.\n/m

function terminalOutcome(files: Files, args: string): Outcome {
  const course = cluster()
  course.run('mkdir project; cd project')
  for (const [path, text] of Object.entries(files))
    course.run(`mkdir -p ${dirname(path)}; cat > ${path} <<'END'\n${text}END`)
  const { code, out, err } = course.run(`kubefold check ${args}`, { check: false })
  return { code, text: out.replace(INSTALLED_NOTE, '') + err }
}

/** The terminal writes no file, so it suggests `--find-fixes` where the installed command suggests `--fix`. */
const withoutWriting = ({ code, text }: Outcome): Outcome => ({
  code,
  text: text.replace(/^To write the fix.*?: (.*) --fix.*$/m, 'To search for a verified fix: $1 --find-fixes'),
})

const deployment = (image = 'nginx:1.27'): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  replicas: 2
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      containers:
        - name: main
          image: ${image}
          ports: [{name: http, containerPort: 80}]
          readinessProbe: {httpGet: {path: /, port: http}}
          envFrom: [{configMapRef: {name: notes-settings}}]
`

const service = (targetPort: string): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: notes}, spec: {selector: {app: notes}, ports: [{port: 80, targetPort: ${targetPort}}]}}\n`

const SETTINGS = '{apiVersion: v1, kind: ConfigMap, metadata: {name: notes-settings}, data: {GREETING: hello}}\n'

const APPLICATION: Files = {
  'deploy/notes.yaml': deployment(),
  'deploy/service.yaml': service('http'),
  'deploy/settings.yaml': SETTINGS,
}

const WITH_WRONG_PORT: Files = { ...APPLICATION, 'deploy/service.yaml': service('htpp') }

const WITH_CHECK: Files = {
  ...APPLICATION,
  'checks/release.yaml': `apiVersion: kubefold/v1
kind: Check
metadata: {name: release}
spec:
  manifests: [../deploy]
  runs: 1
  duration: 20s
  steps: [{run: kubectl rollout restart deployment/notes}]
  expect: [{always: "answers('http://notes/')"}]
`,
}

const WITH_OVERLAY: Files = {
  ...APPLICATION,
  'deploy/kustomization.yaml': 'resources: [notes.yaml, service.yaml, settings.yaml]\n',
  'prod/kustomization.yaml': 'resources: [../deploy]\nimages: [{name: nginx, newTag: "9.99"}]\n',
}

const CHART: Files = {
  'chart/Chart.yaml': '{apiVersion: v2, name: notes, version: 1.0.0}\n',
  'chart/values.yaml': 'image: nginx\n',
  'chart/templates/notes.yaml': deployment('{{ .Values.image }}'),
  'chart/templates/settings.yaml': SETTINGS,
}

const config = (fields: string): string => `{apiVersion: kubefold/v1, kind: Config, ${fields}}\n`

const WITH_CONFIG: Files = {
  'deploy/notes.yaml': deployment(),
  'kubefold.yaml': config('cluster: {selfContained: true}'),
}

const ALL_IN_ONE = [deployment(), service('http'), SETTINGS].join('---\n')

test.each<readonly [string, Files, string, number, RegExp]>([
  ['a ConfigMap in the next file', APPLICATION, 'deploy', 0, /^Checked 3 objects from 3 files.*\nPassed\.\n/],
  ['several files', APPLICATION, 'deploy/notes.yaml deploy/settings.yaml --seed 3', 0, /^Checked 2 objects/],
  ['the working directory', APPLICATION, '. --verbose', 0, /Passed/],
  ['a file without its ConfigMap', APPLICATION, 'deploy/notes.yaml', 0, /notes-settings/],
  ['a self-contained file', APPLICATION, 'deploy/notes.yaml --self-contained', 1, /error: .*notes-settings/],
  ['a wrong targetPort in another file', WITH_WRONG_PORT, 'deploy', 1, /service\.yaml:1:\d+: error: .*htpp/],
  ['invalid YAML', { 'a.yaml': 'kind: Pod\napiVersion: [\n' }, 'a.yaml', 1, /a\.yaml:\d+:\d+: error: /],
  ['an overlay', WITH_OVERLAY, 'prod', 1, /nginx:9\.99/],
  ['a chart', CHART, 'chart', 0, /Advice: .*latest-tag/],
  ['a chart, with advice as a failure', CHART, 'chart --fail-on advice', 1, /warning: .*latest-tag/],
  ['a Config above the folder', WITH_CONFIG, 'deploy', 1, /Configured by kubefold\.yaml/],
  ['a Config in place of paths', WITH_CONFIG, '', 1, /error: .*notes-settings/],
  ['an invalid Config', { ...APPLICATION, 'kubefold.yaml': config('lint: 1') }, 'deploy', 2, /not a valid Config/],
  ['a broken Check', WITH_CHECK, '. --seed 2 --runs 2', 1, /Check release: 1 broken.*preStop/s],
  ['a fix', WITH_CHECK, 'checks deploy --find-fixes', 1, /Verified fix for Check release/],
  ['other manifests', { ...WITH_CHECK, 'all.yaml': ALL_IN_ONE }, 'checks --each all.yaml', 1, /^all\.yaml +broken/],
  ['a folder without manifests', { 'docs/README': 'Hello\n' }, 'docs', 2, /nothing to check/],
  ['a missing folder', APPLICATION, 'none', 2, /there is no file or folder "none"/],
])('both commands say the same about %s', async (_title, files, args, code, pattern) => {
  const outcome = terminalOutcome(files, args)
  expect(outcome).toEqual(withoutWriting(await installedOutcome(files, args)))
  expect(outcome).toEqual({ code, text: expect.stringMatching(pattern) })
})

test('links that lead back to their folder are followed once', () => {
  const course = cluster()
  course.run(`mkdir app; echo '${SETTINGS}' > app/settings.yaml; ln -s . app/one; ln -s . app/other`)
  expect(course.run('kubefold check app').out).toMatch(/^Checked 1 object from 1 file/)
})
