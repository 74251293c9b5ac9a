/**
 * The chart commands: `helm template`, `lint`, `show`, `create`, `repo` and `search`.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd, pkg/chart/v2/lint
 * Left out: `search hub`, and lint warnings about deprecated Kubernetes API versions.
 */
import { absolutePath } from '../../kubectl/paths.ts'
import { say } from '../../kubectl/session.ts'
import { fail, isFault, orFault } from '../../lang/go-template/fault.ts'
import { goQuote } from '../../std/go-text.ts'
import type { TreeMap } from '../../std/tree.ts'
import { formatYaml } from '../../std/yaml.ts'
import { type Chart, definitionsOf } from '../chart/chart.ts'
import { missingParts } from '../chart/parts.ts'
import { readConstraint, readVersion, satisfies } from '../chart/versions.ts'
import { CHANGE_FLAGS, CHART_FLAGS, OUTPUT_FLAG, RENDER_FLAGS, VALUE_FLAGS } from '../flags.ts'
import {
  chartIn,
  folderOf,
  keepRepositories,
  locate,
  packedAt,
  publishedAt,
  refreshed,
  repositoriesOf,
  writeChart,
} from '../locate.ts'
import { manifestText, sourceText, splitManifests } from '../manifests.ts'
import { printAs } from '../print.ts'
import { type Rendered, rendered, surroundingsOf, valuesGiven } from '../render-release.ts'
import { scaffold } from '../repository/scaffold.ts'
import { tableText } from '../table.ts'
import { type HelmCommand, namespaceOf, type Work } from '../work.ts'
import { DEPENDENCY_COMMANDS } from './dependencies.ts'
import { PACKAGE_COMMANDS } from './packages.ts'
import { checkOnlyName, nameAndChart, usableChart } from './releases.ts'

const HINT = '\n\nUse --debug flag to render out invalid YAML'

function templated(work: Work, name: string, chart: Chart): Rendered {
  const asksCluster = work.flags.text('dry-run') === 'server'
  const values = valuesGiven(work)
  const made = orFault(() =>
    rendered(chart, {
      release: { name, namespace: namespaceOf(work), revision: 1, isUpgrade: work.flags.on('is-upgrade') },
      values,
      surroundings: surroundingsOf(work, asksCluster),
      isUnchecked: work.flags.on('skip-schema-validation'),
      ...(work.flags.on('debug') && { onUnreadable: (text: string) => say(work.session, text) }),
    }),
  )
  if (!isFault(made)) return made
  const isOwn = made.fault.startsWith("values don't meet") || made.fault.startsWith('failed ')
  return fail(isOwn || work.flags.on('debug') ? made.fault : made.fault + HINT)
}

/** Keeps only the manifests from the templates that --show-only names. */
function onlyFrom(text: string, paths: readonly string[]): string {
  const parts = splitManifests(text)
  return paths
    .flatMap((path) => {
      const pattern = new RegExp(`^${path.replace(/[.+^$()|\\]/g, '\\$&').replaceAll('*', '[^/]*')}$`)
      const found = parts.filter((part) => pattern.test(/^# Source: [^/]+\/(.+)/.exec(part)?.[1] ?? ''))
      return found.length > 0 ? found : fail(`could not find template ${path} in chart`)
    })
    .map((part) => `---\n${part}\n`)
    .join('')
}

function template(work: Work): void {
  const { flags, session } = work
  const [name, reference] = nameAndChart(work, 'release-name')
  checkOnlyName(work, name)
  const chart = usableChart(work, reference)
  const made = templated(work, name, chart)
  const definitions = flags.on('include-crds') ? definitionsOf(made.chart) : []
  const first = definitions.map(([path, text]) => sourceText(path, text)).join('')
  const hooks = made.hooks.filter(({ events }) => !(flags.on('skip-tests') && events.includes('test')))
  const hooksText = flags.on('no-hooks') ? '' : hooks.map((hook) => sourceText(hook.path, hook.manifest)).join('')
  const text = `${(first + manifestText(made.manifests)).trim()}\n${hooksText}`
  say(session, flags.list('show-only').length > 0 ? onlyFrom(text, flags.list('show-only')) : text)
}

type Finding = readonly [severity: 'INFO' | 'WARNING' | 'ERROR', place: string, message: string]

const EXTENSIONS = /\.(yaml|yml|tpl|txt)$/

function templateFindings(work: Work, chart: Chart): readonly Finding[] {
  const wrong = Object.keys(chart.templates).filter((path) => !EXTENSIONS.test(path))
  const findings = wrong.map((path): Finding => {
    const extension = /\.[^./]*$/.exec(path)?.[0] ?? ''
    return ['ERROR', path, `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`]
  })
  const made = orFault(() =>
    rendered(chart, {
      release: { name: 'test-release', namespace: namespaceOf(work), revision: 0, isUpgrade: false },
      values: valuesGiven(work),
      surroundings: { ...surroundingsOf(work, false), isLint: true },
    }),
  )
  if (!isFault(made)) return findings
  const [, path, message] = /^YAML parse error on [^/]+\/(\S+): ([\s\S]*)$/.exec(made.fault) ?? []
  return path === undefined
    ? [...findings, ['ERROR', 'templates/', made.fault]]
    : [...findings, ['ERROR', path, `unable to parse YAML: ${message}`]]
}

function findingsIn(work: Work, chart: Chart): readonly Finding[] {
  const { metadata, raw, templates } = chart
  const findings: Finding[] = []
  if (!metadata.icon) findings.push(['INFO', 'Chart.yaml', 'icon is recommended'])
  if (!/^v[12]$/.test(metadata.apiVersion))
    findings.push([
      'ERROR',
      'Chart.yaml',
      `apiVersion '${metadata.apiVersion}' is not valid. The value must be either "v1" or "v2"`,
    ])
  if (raw['values.yaml'] === undefined) findings.push(['INFO', 'values.yaml', 'file does not exist'])
  if (Object.keys(templates).length === 0) return [...findings, ['WARNING', 'templates/', 'directory does not exist']]
  const missing = missingParts(chart)
  const parts: readonly Finding[] =
    missing.length > 0 ? [['WARNING', '', `chart directory is missing these dependencies: ${missing.join(',')}`]] : []
  return [...findings, ...templateFindings(work, chart), ...parts]
}

function linted(work: Work, path: string): readonly Finding[] | string {
  const folder = folderOf(work, path)
  const client = work.session.client
  const packed = path.endsWith('.tgz') ? packedAt(work, path) : undefined
  if (packed) return findingsIn(work, packed)
  if (folder === undefined || client.files.read(`${folder}/Chart.yaml`) === undefined)
    return `unable to check Chart.yaml file in chart: stat ${path.replace(/\/$/, '')}/Chart.yaml: no such file or directory`
  const chart = orFault(() => chartIn(work, folder))
  return isFault(chart) ? [['ERROR', 'templates/', chart.fault]] : findingsIn(work, chart)
}

function lint(work: Work): void {
  const { flags, session } = work
  const paths = work.args.length > 0 ? work.args : ['.']
  let failed = 0
  for (const path of paths) {
    const findings = linted(work, path)
    const isBad =
      typeof findings === 'string' ||
      findings.some(([severity]) => severity === 'ERROR' || (severity === 'WARNING' && flags.on('strict')))
    if (isBad) failed++
    const lines =
      typeof findings === 'string'
        ? [`Error ${findings}`]
        : findings
            .filter(([severity]) => !flags.on('quiet') || severity !== 'INFO')
            .map(([severity, place, message]) => `[${severity}] ${place}: ${message}`)
    if (!flags.on('quiet') || lines.length > 0)
      say(session, `==> Linting ${path}\n${lines.map((line) => `${line}\n`).join('')}\n`)
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`
  if (failed > 0) fail(summary)
  if (!flags.on('quiet')) say(session, `${summary}\n`)
}

const README = /^readme(\.md|\.txt)?$/i

const metadataText = ({ metadata }: Chart): string => formatYaml(metadata as unknown as TreeMap)

const readmeText = ({ files }: Chart): string => files[Object.keys(files).find((path) => README.test(path)) ?? ''] ?? ''

const showing = (name: string, short: string, textOf: (chart: Chart) => string): HelmCommand => ({
  name,
  usage: '[CHART]',
  short,
  takes: [1, 1],
  flags: CHART_FLAGS,
  run: (work) => say(work.session, textOf(locate(work, work.args[0]!))),
})

function allText(chart: Chart): string {
  const readme = readmeText(chart)
  return `${metadataText(chart)}\n---\n${chart.raw['values.yaml'] ?? ''}\n${readme && `---\n${readme}\n`}`
}

const NAME = /^[a-zA-Z0-9._-]+$/

function create(work: Work): void {
  const [path = ''] = work.args
  const name = path.split('/').at(-1)!
  say(work.session, `Creating ${path}\n`)
  if (!NAME.test(name)) fail(`chart name must match the regular expression ${goQuote(NAME.source)}`)
  const folder = absolutePath(work.session.client, path)
  const above = folder.slice(0, folder.lastIndexOf('/')) || '/'
  if (work.session.client.files.list(above) === undefined) fail(`stat ${above}: no such file or directory`)
  writeChart(work, folder, scaffold(name))
}

function addRepository(work: Work): void {
  const [name = '', url = ''] = work.args
  const known = repositoriesOf(work)
  const before = known.find((entry) => entry.name === name)
  if (name.includes('/')) fail(`repository name (${name}) contains '/', please specify a different name without '/'`)
  if (before && !work.flags.on('force-update')) {
    if (before.url !== url) fail(`repository name (${name}) already exists, please specify a different name`)
    return say(work.session, `${goQuote(name)} already exists with the same configuration, skipping\n`)
  }
  const found = orFault(() => publishedAt(url))
  if (isFault(found))
    fail(`looks like ${goQuote(url)} is not a valid chart repository or cannot be reached: ${found.fault}`)
  keepRepositories(work, [...known.filter((entry) => entry.name !== name), { name, url }])
  say(work.session, `${goQuote(name)} has been added to your repositories\n`)
}

function listRepositories(work: Work): void {
  const known = repositoriesOf(work)
  if (known.length === 0 && work.flags.text('output') === 'table') {
    work.session.said.err += 'no repositories to show\n'
    return
  }
  printAs(
    work,
    () => known.map(({ name, url }) => ({ name, url })),
    () => tableText([['NAME', 'URL'], ...known.map(({ name, url }) => [name, url])]),
  )
}

function updateRepositories(work: Work): void {
  const known = repositoriesOf(work)
  if (known.length === 0) fail('no repositories found. You must add one before updating')
  const strange = work.args.find((name) => !known.some((entry) => entry.name === name))
  if (strange !== undefined) fail(`no repositories found matching '${strange}'.  Nothing will be updated`)
  refreshed(
    work,
    known.filter((entry) => work.args.length === 0 || work.args.includes(entry.name)),
  )
}

function removeRepositories(work: Work): void {
  if (repositoriesOf(work).length === 0) fail('no repositories configured')
  for (const name of work.args) {
    const known = repositoriesOf(work)
    if (!known.some((entry) => entry.name === name)) fail(`no repo named ${goQuote(name)} found`)
    keepRepositories(
      work,
      known.filter((entry) => entry.name !== name),
    )
    say(work.session, `${goQuote(name)} has been removed from your repositories\n`)
  }
}

const REPO: readonly HelmCommand[] = [
  {
    name: 'add',
    usage: '[NAME] [URL]',
    short: 'add a chart repository',
    takes: [2, 2],
    flags: { 'force-update': { kind: 'bool', help: 'replace an existing repository with the same name' } },
    run: addRepository,
  },
  {
    name: 'list',
    aliases: ['ls'],
    usage: '',
    short: 'list chart repositories',
    takes: [0, 0],
    flags: OUTPUT_FLAG,
    run: listRepositories,
  },
  {
    name: 'remove',
    aliases: ['rm'],
    usage: '[REPO1 [REPO2 ...]]',
    short: 'remove one or more chart repositories',
    takes: [1, 99],
    flags: {},
    run: removeRepositories,
  },
  {
    name: 'update',
    aliases: ['up'],
    usage: '[REPO1 [REPO2 ...]]',
    short: 'update information of available charts locally from chart repositories',
    takes: [0, 99],
    flags: {},
    run: updateRepositories,
  },
]

interface Hit {
  readonly name: string
  readonly version: string
  readonly app_version: string
  readonly description: string
}

function search(work: Work): void {
  const { flags, args } = work
  const known = repositoriesOf(work)
  if (known.length === 0) fail('no repositories configured')
  const wanted = readConstraint(flags.text('version') || (flags.on('devel') ? '>0.0.0-0' : '>0.0.0'))
  if (!wanted)
    return fail(`an invalid version/constraint format: improper constraint: ${goQuote(flags.text('version'))}`)
  const word = args.join(' ').toLowerCase()
  const hits = known.flatMap((repository) => hitsIn(repository.name, publishedAt(repository.url), word))
  const fitting = hits.filter(({ version }) => satisfies(wanted, readVersion(version)!))
  const isFirst = (hit: Hit, at: number): boolean => fitting.findIndex(({ name }) => name === hit.name) === at
  const shown = flags.on('versions') ? fitting : fitting.filter(isFirst)
  const cells = shown.map((hit) => Object.values(hit))
  printAs(
    work,
    () => shown as unknown as readonly TreeMap[],
    () =>
      shown.length === 0
        ? 'No results found\n'
        : tableText([['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...cells], flags.number('max-col-width')),
  )
}

function hitsIn(repository: string, charts: readonly Chart[], word: string): readonly Hit[] {
  return charts
    .map(({ metadata }) => ({ metadata, name: `${repository}/${metadata.name}` }))
    .filter(({ metadata, name }) =>
      [name, metadata.description ?? '', ...(metadata.keywords ?? [])].some((text) =>
        text.toLowerCase().includes(word),
      ),
    )
    .map(({ metadata, name }) => ({
      name,
      version: metadata.version,
      app_version: metadata.appVersion ?? '',
      description: metadata.description ?? '',
    }))
}

const group = (
  name: string,
  short: string,
  commands: readonly HelmCommand[],
  aliases: readonly string[] = [],
): HelmCommand => ({
  name,
  aliases,
  usage: '',
  short,
  takes: [0, 0],
  flags: {},
  commands,
})

export const CHART_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'template',
    usage: '[NAME] [CHART]',
    short: 'locally render templates',
    takes: [1, 99],
    flags: {
      ...VALUE_FLAGS,
      ...CHART_FLAGS,
      ...CHANGE_FLAGS,
      ...RENDER_FLAGS,
      'api-versions': {
        kind: 'stringSlice',
        short: 'a',
        help: 'additional API versions for .Capabilities.APIVersions',
      },
      'dry-run': {
        kind: 'string',
        default: 'client',
        alone: 'client',
        help: 'client does not contact the cluster, server does',
      },
      'generate-name': { kind: 'bool', short: 'g', help: 'generate a release name' },
      'include-crds': { kind: 'bool', help: 'also print the CRDs in crds/' },
      'is-upgrade': { kind: 'bool', help: 'render as for an upgrade' },
      'kube-version': { kind: 'string', help: "the cluster's version" },
      'output-dir': { kind: 'string', help: 'write files', notModelled: 'redirect the output: > all.yaml' },
      'show-only': { kind: 'stringArray', short: 's', help: 'print only the manifests from this template' },
      'skip-tests': { kind: 'bool', help: 'without tests' },
    },
    run: template,
  },
  {
    name: 'lint',
    usage: 'PATH',
    short: 'examine a chart for possible issues',
    takes: [0, 99],
    flags: {
      ...VALUE_FLAGS,
      quiet: { kind: 'bool', help: 'only warnings and errors' },
      strict: { kind: 'bool', help: 'warnings are errors' },
    },
    run: lint,
  },
  group(
    'show',
    'show information of a chart',
    [
      showing('all', 'show all information of the chart', allText),
      showing('chart', "show the chart's definition", (chart) => `${metadataText(chart)}\n`),
      showing('crds', "show the chart's CRDs", (chart) =>
        definitionsOf(chart)
          .map(([, text]) => `---\n${text}\n`)
          .join(''),
      ),
      showing('readme', "show the chart's README", (chart) => (readmeText(chart) ? `${readmeText(chart)}\n` : '')),
      showing('values', "show the chart's values", (chart) => `${chart.raw['values.yaml'] ?? ''}\n`),
    ],
    ['inspect'],
  ),
  {
    name: 'create',
    usage: 'NAME',
    short: 'create a new chart with the given name',
    takes: [1, 1],
    flags: {},
    run: create,
  },
  ...PACKAGE_COMMANDS,
  group('dependency', "manage a chart's dependencies", DEPENDENCY_COMMANDS, ['dep', 'dependencies']),
  group('repo', 'add, list, remove, update, and index chart repositories', REPO),
  group('search', 'search for a keyword in charts', [
    {
      name: 'repo',
      usage: '[keyword]',
      short: 'search repositories for a keyword in charts',
      takes: [0, 99],
      flags: {
        ...OUTPUT_FLAG,
        devel: { kind: 'bool', help: 'include prerelease versions' },
        'max-col-width': { kind: 'int', default: '50', help: 'the maximum column width' },
        version: { kind: 'string', help: 'only versions in this range' },
        versions: { kind: 'bool', short: 'l', help: 'every version, not only the newest' },
      },
      run: search,
    },
  ]),
]
