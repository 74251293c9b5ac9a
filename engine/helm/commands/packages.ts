/**
 * `helm package` and `helm pull`: write charts as archives.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/package.go, pull.go
 * Left out: provenance signatures.
 */
import { absolutePath, joinPath } from '../../kubectl/paths.ts'
import { writeStdout } from '../../kubectl/session.ts'
import { fail } from '../../lang/go-template/errors.ts'
import { packageName, packChart } from '../archive.ts'
import type { Chart } from '../chart/chart.ts'
import { missingDependencies } from '../chart/dependencies.ts'
import { parseSemver } from '../chart/semver.ts'
import type { HelmCommand, HelmContext } from '../context.ts'
import { CHART_FLAGS, UNSIGNED } from '../flags.ts'
import { folderOf, loadChartDirectory, locateChart, writeChart } from '../locate.ts'
import { updateDependencies } from './dependencies.ts'

/** Writes the archive and returns the path to print. */
function saveArchive(ctx: HelmContext, chart: Chart): string {
  const { client } = ctx.session
  const destination = ctx.flags.text('destination')
  const name = packageName(chart.metadata)
  const path = joinPath(absolutePath(client, destination), name)
  client.files.write(path, packChart(chart))
  return destination === '.' ? path : joinPath(destination, name)
}

function chartToPack(ctx: HelmContext, path: string): Chart {
  const folder = folderOf(ctx, path)
  const file = absolutePath(ctx.session.client, path)
  if (folder === undefined)
    return ctx.session.client.files.read(file) === undefined
      ? fail(`stat ${path}: no such file or directory`)
      : fail(`unable to detect chart at ${file}/Chart.yaml: open ${file}/Chart.yaml: not a directory`)
  if (ctx.flags.on('dependency-update')) updateDependencies(ctx, folder, true)
  const { metadata, ...chart } = loadChartDirectory(ctx, folder)
  const [version, appVersion] = ['version', 'app-version'].map((name) => ctx.flags.text(name))
  return {
    ...chart,
    metadata: { ...metadata, ...(version && { version }), ...(appVersion && { appVersion }) },
  }
}

function pack(ctx: HelmContext): void {
  if (ctx.args.length === 0) fail('need at least one argument, the path to the chart')
  ctx.session.client.files.makeDirectory(absolutePath(ctx.session.client, ctx.flags.text('destination')))
  for (const path of ctx.args) {
    const chart = chartToPack(ctx, path)
    if (!parseSemver(chart.metadata.version)) fail('invalid semantic version')
    const missing = missingDependencies(chart)
    if (missing.length > 0) fail(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`)
    writeStdout(ctx.session, `Successfully packaged chart and saved it to: ${saveArchive(ctx, chart)}\n`)
  }
}

function untarChart(ctx: HelmContext, chart: Chart): void {
  const folder = joinPath(ctx.flags.text('untardir'), chart.metadata.name)
  if (folderOf(ctx, folder) !== undefined)
    fail(`failed to untar: a file or directory with the name ${folder} already exists`)
  writeChart(ctx, absolutePath(ctx.session.client, folder), chart.raw)
}

function pull(ctx: HelmContext): void {
  const { flags, session } = ctx
  const destination = flags.text('destination')
  const bareName = ctx.args.find((reference) => !reference.includes('/') && !flags.text('repo'))
  if (bareName !== undefined) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${bareName}`)
  for (const chart of ctx.args.map((reference) => locateChart(ctx, reference)))
    if (flags.on('untar')) untarChart(ctx, chart)
    else if (folderOf(ctx, destination) === undefined)
      fail(
        `open ${joinPath(destination, packageName(chart.metadata))}${Math.floor(session.client.draw('temporary') * 1e10)}: no such file or directory`,
      )
    else saveArchive(ctx, chart)
}

const DESTINATION: HelmCommand['flags'] = {
  destination: { kind: 'string', short: 'd', default: '.', help: 'where the package is written' },
}

export const PACKAGE_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'package',
    usage: '[CHART_PATH] [...]',
    short: 'package a chart directory into a chart archive',
    argCount: [0, 99],
    flags: {
      ...DESTINATION,
      'app-version': { kind: 'string', help: 'override the appVersion of the chart' },
      'dependency-update': { kind: 'bool', short: 'u', help: 'update the dependencies before packaging' },
      sign: { kind: 'bool', help: 'sign it', notModelled: UNSIGNED },
      version: { kind: 'string', help: 'override the chart version' },
    },
    run: pack,
  },
  {
    name: 'pull',
    aliases: ['fetch'],
    usage: '[chart URL | repo/chartname] [...]',
    short: 'download a chart from a repository and (optionally) unpack it in local directory',
    argCount: [1, 99],
    flags: {
      ...CHART_FLAGS,
      ...DESTINATION,
      untar: { kind: 'bool', help: 'unpack it into a folder' },
      untardir: { kind: 'string', default: '.', help: 'the directory to unpack into' },
    },
    run: pull,
  },
]
