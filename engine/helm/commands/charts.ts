/**
 * The chart commands: `helm template`, `lint`, `show`, `create`, `repo` and `search`.
 *
 * Upstream: helm.sh/helm/v4/pkg/cmd, pkg/chart/v2/lint
 * Left out: `search hub`, and lint warnings about deprecated Kubernetes API versions.
 */

import { absolutePath } from '../../kubectl/paths.ts'
import { writeStdout } from '../../kubectl/session.ts'
import { catchTemplateError, fail, isTemplateError } from '../../lang/go-template/errors.ts'
import { matchesPathPattern } from '../../shell/pattern.ts'
import { goQuote } from '../../std/go-text.ts'
import { formatYaml } from '../../std/yaml.ts'
import { type Chart, crdFilesOf } from '../chart/chart.ts'
import { missingDependencies } from '../chart/dependencies.ts'
import { parseConstraint, parseSemver, satisfies } from '../chart/semver.ts'
import { type HelmCommand, type HelmContext, namespaceOf } from '../context.ts'
import { CHANGE_FLAGS, CHART_FLAGS, OUTPUT_FLAG, RENDER_FLAGS, VALUE_FLAGS } from '../flags.ts'
import {
  fetchIndex,
  folderOf,
  loadChartArchive,
  loadChartDirectory,
  locateChart,
  refreshRepositories,
  repositoriesOf,
  saveRepositories,
  writeChart,
} from '../locate.ts'
import { manifestText, sourceText, splitManifests } from '../manifests.ts'
import { printAs } from '../print.ts'
import { mergeUserValues, type Rendered, renderEnvironmentOf, renderRelease } from '../render-release.ts'
import { scaffold } from '../repository/scaffold.ts'
import { tableText } from '../table.ts'
import { DEPENDENCY_COMMANDS } from './dependencies.ts'
import { PACKAGE_COMMANDS } from './packages.ts'
import { checkNameSyntax, loadInstallableChart, nameAndChart } from './releases.ts'

const HINT = '\n\nUse --debug flag to render out invalid YAML'

function renderForTemplate(ctx: HelmContext, name: string, chart: Chart): Rendered {
  const usesCluster = ctx.flags.text('dry-run') === 'server'
  const values = mergeUserValues(ctx)
  const result = catchTemplateError(() =>
    renderRelease(chart, {
      release: { name, namespace: namespaceOf(ctx), revision: 1, isUpgrade: ctx.flags.on('is-upgrade') },
      values,
      environment: renderEnvironmentOf(ctx, usesCluster),
      skipsSchemaValidation: ctx.flags.on('skip-schema-validation'),
      ...(ctx.flags.on('debug') && { onInvalidYaml: (text: string) => writeStdout(ctx.session, text) }),
    }),
  )
  if (!isTemplateError(result)) return result
  const isValuesError = result.message.startsWith("values don't meet") || result.message.startsWith('failed ')
  return fail(isValuesError || ctx.flags.on('debug') ? result.message : result.message + HINT)
}

/** Keeps only the manifests from the templates that --show-only names. */
function filterBySource(text: string, paths: readonly string[]): string {
  const parts = splitManifests(text)
  return paths
    .flatMap((path) => {
      const found = parts.filter((part) => matchesPathPattern(/^# Source: [^/]+\/(.+)/.exec(part)?.[1] ?? '', path))
      return found.length > 0 ? found : fail(`could not find template ${path} in chart`)
    })
    .map((part) => `---\n${part}\n`)
    .join('')
}

function template(ctx: HelmContext): void {
  const { flags, session } = ctx
  const [name, reference] = nameAndChart(ctx, 'release-name')
  checkNameSyntax(ctx, name)
  const chart = loadInstallableChart(ctx, reference)
  const result = renderForTemplate(ctx, name, chart)
  const crds = flags.on('include-crds') ? crdFilesOf(result.chart) : []
  const first = crds.map(([path, text]) => sourceText(path, text)).join('')
  const hooks = result.hooks.filter(({ events }) => !(flags.on('skip-tests') && events.includes('test')))
  const hooksText = flags.on('no-hooks') ? '' : hooks.map((hook) => sourceText(hook.path, hook.manifest)).join('')
  const text = `${(first + manifestText(result.manifests)).trim()}\n${hooksText}`
  writeStdout(session, flags.list('show-only').length > 0 ? filterBySource(text, flags.list('show-only')) : text)
}

type LintMessage = readonly [severity: 'INFO' | 'WARNING' | 'ERROR', place: string, message: string]

const EXTENSIONS = /\.(yaml|yml|tpl|txt)$/

function lintTemplates(ctx: HelmContext, chart: Chart): readonly LintMessage[] {
  const invalidPaths = Object.keys(chart.templates).filter((path) => !EXTENSIONS.test(path))
  const findings = invalidPaths.map((path): LintMessage => {
    const extension = /\.[^./]*$/.exec(path)?.[0] ?? ''
    return ['ERROR', path, `file extension '${extension}' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt`]
  })
  const result = catchTemplateError(() =>
    renderRelease(chart, {
      release: { name: 'test-release', namespace: namespaceOf(ctx), revision: 0, isUpgrade: false },
      values: mergeUserValues(ctx),
      environment: { ...renderEnvironmentOf(ctx, false), isLint: true },
    }),
  )
  if (!isTemplateError(result)) return findings
  const [, path, message] = /^YAML parse error on [^/]+\/(\S+): ([\s\S]*)$/.exec(result.message) ?? []
  return path === undefined
    ? [...findings, ['ERROR', 'templates/', result.message]]
    : [...findings, ['ERROR', path, `unable to parse YAML: ${message}`]]
}

function lintChart(ctx: HelmContext, chart: Chart): readonly LintMessage[] {
  const { metadata, raw, templates } = chart
  const findings: LintMessage[] = []
  if (!metadata.icon) findings.push(['INFO', 'Chart.yaml', 'icon is recommended'])
  if (!/^v[12]$/.test(metadata.apiVersion))
    findings.push([
      'ERROR',
      'Chart.yaml',
      `apiVersion '${metadata.apiVersion}' is not valid. The value must be either "v1" or "v2"`,
    ])
  if (raw['values.yaml'] === undefined) findings.push(['INFO', 'values.yaml', 'file does not exist'])
  if (Object.keys(templates).length === 0) return [...findings, ['WARNING', 'templates/', 'directory does not exist']]
  const missing = missingDependencies(chart)
  const parts: readonly LintMessage[] =
    missing.length > 0 ? [['WARNING', '', `chart directory is missing these dependencies: ${missing.join(',')}`]] : []
  return [...findings, ...lintTemplates(ctx, chart), ...parts]
}

function lintPath(ctx: HelmContext, path: string): readonly LintMessage[] | string {
  const folder = folderOf(ctx, path)
  const client = ctx.session.client
  const packed = path.endsWith('.tgz') ? loadChartArchive(ctx, path) : undefined
  if (packed) return lintChart(ctx, packed)
  if (folder === undefined || client.files.read(`${folder}/Chart.yaml`) === undefined)
    return `unable to check Chart.yaml file in chart: stat ${path.replace(/\/$/, '')}/Chart.yaml: no such file or directory`
  const chart = catchTemplateError(() => loadChartDirectory(ctx, folder))
  return isTemplateError(chart) ? [['ERROR', 'templates/', chart.message]] : lintChart(ctx, chart)
}

function lint(ctx: HelmContext): void {
  const { flags, session } = ctx
  const paths = ctx.args.length > 0 ? ctx.args : ['.']
  let failed = 0
  for (const path of paths) {
    const findings = lintPath(ctx, path)
    const hasFailed =
      typeof findings === 'string' ||
      findings.some(([severity]) => severity === 'ERROR' || (severity === 'WARNING' && flags.on('strict')))
    if (hasFailed) failed++
    const lines =
      typeof findings === 'string'
        ? [`Error ${findings}`]
        : findings
            .filter(([severity]) => !flags.on('quiet') || severity !== 'INFO')
            .map(([severity, location, message]) => `[${severity}] ${location}: ${message}`)
    if (!flags.on('quiet') || lines.length > 0)
      writeStdout(session, `==> Linting ${path}\n${lines.map((line) => `${line}\n`).join('')}\n`)
  }
  const summary = `${paths.length} chart(s) linted, ${failed} chart(s) failed`
  if (failed > 0) fail(summary)
  if (!flags.on('quiet')) writeStdout(session, `${summary}\n`)
}

const README = /^readme(\.md|\.txt)?$/i

const metadataText = ({ metadata }: Chart): string => formatYaml(metadata)

const readmeText = ({ files }: Chart): string => files[Object.keys(files).find((path) => README.test(path)) ?? ''] ?? ''

const showCommand = (name: string, short: string, textOf: (chart: Chart) => string): HelmCommand => ({
  name,
  usage: '[CHART]',
  short,
  argCount: [1, 1],
  flags: CHART_FLAGS,
  run: (ctx) => writeStdout(ctx.session, textOf(locateChart(ctx, ctx.args[0]!))),
})

function allText(chart: Chart): string {
  const readme = readmeText(chart)
  return `${metadataText(chart)}\n---\n${chart.raw['values.yaml'] ?? ''}\n${readme && `---\n${readme}\n`}`
}

const NAME = /^[a-zA-Z0-9._-]+$/

function create(ctx: HelmContext): void {
  const [path = ''] = ctx.args
  const name = path.split('/').at(-1)!
  writeStdout(ctx.session, `Creating ${path}\n`)
  if (!NAME.test(name)) fail(`chart name must match the regular expression ${goQuote(NAME.source)}`)
  const folder = absolutePath(ctx.session.client, path)
  const parent = folder.slice(0, folder.lastIndexOf('/')) || '/'
  if (ctx.session.client.files.list(parent) === undefined) fail(`stat ${parent}: no such file or directory`)
  writeChart(ctx, folder, scaffold(name))
}

function addRepository(ctx: HelmContext): void {
  const [name = '', url = ''] = ctx.args
  const repositories = repositoriesOf(ctx)
  const existing = repositories.find((entry) => entry.name === name)
  if (name.includes('/')) fail(`repository name (${name}) contains '/', please specify a different name without '/'`)
  if (existing && !ctx.flags.on('force-update')) {
    if (existing.url !== url) fail(`repository name (${name}) already exists, please specify a different name`)
    return writeStdout(ctx.session, `${goQuote(name)} already exists with the same configuration, skipping\n`)
  }
  const found = catchTemplateError(() => fetchIndex(url))
  if (isTemplateError(found))
    fail(`looks like ${goQuote(url)} is not a valid chart repository or cannot be reached: ${found.message}`)
  saveRepositories(ctx, [...repositories.filter((entry) => entry.name !== name), { name, url }])
  writeStdout(ctx.session, `${goQuote(name)} has been added to your repositories\n`)
}

function listRepositories(ctx: HelmContext): void {
  const repositories = repositoriesOf(ctx)
  if (repositories.length === 0 && ctx.flags.text('output') === 'table') {
    ctx.session.output.err += 'no repositories to show\n'
    return
  }
  printAs(
    ctx,
    () => repositories.map(({ name, url }) => ({ name, url })),
    () => tableText([['NAME', 'URL'], ...repositories.map(({ name, url }) => [name, url])]),
  )
}

function updateRepositories(ctx: HelmContext): void {
  const repositories = repositoriesOf(ctx)
  if (repositories.length === 0) fail('no repositories found. You must add one before updating')
  const unknown = ctx.args.find((name) => !repositories.some((entry) => entry.name === name))
  if (unknown !== undefined) fail(`no repositories found matching '${unknown}'.  Nothing will be updated`)
  refreshRepositories(
    ctx,
    repositories.filter((entry) => ctx.args.length === 0 || ctx.args.includes(entry.name)),
  )
}

function removeRepositories(ctx: HelmContext): void {
  if (repositoriesOf(ctx).length === 0) fail('no repositories configured')
  for (const name of ctx.args) {
    const repositories = repositoriesOf(ctx)
    if (!repositories.some((entry) => entry.name === name)) fail(`no repo named ${goQuote(name)} found`)
    saveRepositories(
      ctx,
      repositories.filter((entry) => entry.name !== name),
    )
    writeStdout(ctx.session, `${goQuote(name)} has been removed from your repositories\n`)
  }
}

const REPO: readonly HelmCommand[] = [
  {
    name: 'add',
    usage: '[NAME] [URL]',
    short: 'add a chart repository',
    argCount: [2, 2],
    flags: { 'force-update': { kind: 'bool', help: 'replace an existing repository with the same name' } },
    run: addRepository,
  },
  {
    name: 'list',
    aliases: ['ls'],
    usage: '',
    short: 'list chart repositories',
    argCount: [0, 0],
    flags: OUTPUT_FLAG,
    run: listRepositories,
  },
  {
    name: 'remove',
    aliases: ['rm'],
    usage: '[REPO1 [REPO2 ...]]',
    short: 'remove one or more chart repositories',
    argCount: [1, 99],
    flags: {},
    run: removeRepositories,
  },
  {
    name: 'update',
    aliases: ['up'],
    usage: '[REPO1 [REPO2 ...]]',
    short: 'update information of available charts locally from chart repositories',
    argCount: [0, 99],
    flags: {},
    run: updateRepositories,
  },
]

type SearchResult = {
  readonly name: string
  readonly version: string
  readonly app_version: string
  readonly description: string
}

function search(ctx: HelmContext): void {
  const { flags, args } = ctx
  const repositories = repositoriesOf(ctx)
  if (repositories.length === 0) fail('no repositories configured')
  const constraint = parseConstraint(flags.text('version') || (flags.on('devel') ? '>0.0.0-0' : '>0.0.0'))
  if (!constraint)
    return fail(`an invalid version/constraint format: improper constraint: ${goQuote(flags.text('version'))}`)
  const keyword = args.join(' ').toLowerCase()
  const hits = repositories.flatMap((repository) =>
    searchRepository(repository.name, fetchIndex(repository.url), keyword),
  )
  const matching = hits.filter(({ version }) => satisfies(constraint, parseSemver(version)!))
  const isFirst = (hit: SearchResult, at: number): boolean => matching.findIndex(({ name }) => name === hit.name) === at
  const shown = flags.on('versions') ? matching : matching.filter(isFirst)
  const cells = shown.map((hit) => Object.values(hit))
  printAs(
    ctx,
    () => shown,
    () =>
      shown.length === 0
        ? 'No results found\n'
        : tableText([['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'], ...cells], flags.number('max-col-width')),
  )
}

function searchRepository(repository: string, charts: readonly Chart[], keyword: string): readonly SearchResult[] {
  return charts
    .map(({ metadata }) => ({ metadata, name: `${repository}/${metadata.name}` }))
    .filter(({ metadata, name }) =>
      [name, metadata.description ?? '', ...(metadata.keywords ?? [])].some((text) =>
        text.toLowerCase().includes(keyword),
      ),
    )
    .map(({ metadata, name }) => ({
      name,
      version: metadata.version,
      app_version: metadata.appVersion ?? '',
      description: metadata.description ?? '',
    }))
}

const commandGroup = (
  name: string,
  short: string,
  commands: readonly HelmCommand[],
  aliases: readonly string[] = [],
): HelmCommand => ({
  name,
  aliases,
  usage: '',
  short,
  argCount: [0, 0],
  flags: {},
  commands,
})

export const CHART_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'template',
    usage: '[NAME] [CHART]',
    short: 'locally render templates',
    argCount: [1, 99],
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
        noOptDefault: 'client',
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
    argCount: [0, 99],
    flags: {
      ...VALUE_FLAGS,
      quiet: { kind: 'bool', help: 'only warnings and errors' },
      strict: { kind: 'bool', help: 'warnings are errors' },
    },
    run: lint,
  },
  commandGroup(
    'show',
    'show information of a chart',
    [
      showCommand('all', 'show all information of the chart', allText),
      showCommand('chart', "show the chart's definition", (chart) => `${metadataText(chart)}\n`),
      showCommand('crds', "show the chart's CRDs", (chart) =>
        crdFilesOf(chart)
          .map(([, text]) => `---\n${text}\n`)
          .join(''),
      ),
      showCommand('readme', "show the chart's README", (chart) => (readmeText(chart) ? `${readmeText(chart)}\n` : '')),
      showCommand('values', "show the chart's values", (chart) => `${chart.raw['values.yaml'] ?? ''}\n`),
    ],
    ['inspect'],
  ),
  {
    name: 'create',
    usage: 'NAME',
    short: 'create a new chart with the given name',
    argCount: [1, 1],
    flags: {},
    run: create,
  },
  ...PACKAGE_COMMANDS,
  commandGroup('dependency', "manage a chart's dependencies", DEPENDENCY_COMMANDS, ['dep', 'dependencies']),
  commandGroup('repo', 'add, list, remove, update, and index chart repositories', REPO),
  commandGroup('search', 'search for a keyword in charts', [
    {
      name: 'repo',
      usage: '[keyword]',
      short: 'search repositories for a keyword in charts',
      argCount: [0, 99],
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
