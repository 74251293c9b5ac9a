/**
 * `helm package` and `helm pull`: write charts as archives.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/package.go, pull.go
 * Left out: provenance signatures.
 */
import { absolutePath, joinPath } from '../../kubectl/paths.ts'
import { say } from '../../kubectl/session.ts'
import { fail } from '../../lang/go-template/fault.ts'
import type { Chart } from '../chart/chart.ts'
import { missingParts } from '../chart/parts.ts'
import { readVersion } from '../chart/versions.ts'
import { CHART_FLAGS, UNSIGNED } from '../flags.ts'
import { chartIn, folderOf, locate, writeChart } from '../locate.ts'
import { packageName, packed } from '../package.ts'
import type { HelmCommand, Work } from '../work.ts'
import { updateParts } from './dependencies.ts'

/** Writes the archive and returns the path to print. */
function written(work: Work, chart: Chart): string {
  const { client } = work.session
  const destination = work.flags.text('destination')
  const name = packageName(chart.metadata)
  const path = joinPath(absolutePath(client, destination), name)
  client.files.write(path, packed(chart))
  return destination === '.' ? path : joinPath(destination, name)
}

function chartToPack(work: Work, path: string): Chart {
  const folder = folderOf(work, path)
  const file = absolutePath(work.session.client, path)
  if (folder === undefined)
    return work.session.client.files.read(file) === undefined
      ? fail(`stat ${path}: no such file or directory`)
      : fail(`unable to detect chart at ${file}/Chart.yaml: open ${file}/Chart.yaml: not a directory`)
  if (work.flags.on('dependency-update')) updateParts(work, folder, true)
  const { metadata, ...chart } = chartIn(work, folder)
  const [version, appVersion] = ['version', 'app-version'].map((name) => work.flags.text(name))
  return {
    ...chart,
    metadata: { ...metadata, ...(version && { version }), ...(appVersion && { appVersion }) },
  }
}

function pack(work: Work): void {
  if (work.args.length === 0) fail('need at least one argument, the path to the chart')
  work.session.client.files.makeDirectory(absolutePath(work.session.client, work.flags.text('destination')))
  for (const path of work.args) {
    const chart = chartToPack(work, path)
    if (!readVersion(chart.metadata.version)) fail('invalid semantic version')
    const missing = missingParts(chart)
    if (missing.length > 0) fail(`found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`)
    say(work.session, `Successfully packaged chart and saved it to: ${written(work, chart)}\n`)
  }
}

function unpackedInto(work: Work, chart: Chart): void {
  const folder = joinPath(work.flags.text('untardir'), chart.metadata.name)
  if (folderOf(work, folder) !== undefined)
    fail(`failed to untar: a file or directory with the name ${folder} already exists`)
  writeChart(work, absolutePath(work.session.client, folder), chart.raw)
}

function pull(work: Work): void {
  const { flags, session } = work
  const destination = flags.text('destination')
  const own = work.args.find((reference) => !reference.includes('/') && !flags.text('repo'))
  if (own !== undefined) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${own}`)
  for (const chart of work.args.map((reference) => locate(work, reference)))
    if (flags.on('untar')) unpackedInto(work, chart)
    else if (folderOf(work, destination) === undefined)
      fail(
        `open ${joinPath(destination, packageName(chart.metadata))}${Math.floor(session.client.draw('temporary') * 1e10)}: no such file or directory`,
      )
    else written(work, chart)
}

const DESTINATION: HelmCommand['flags'] = {
  destination: { kind: 'string', short: 'd', default: '.', help: 'where the package is written' },
}

export const PACKAGE_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'package',
    usage: '[CHART_PATH] [...]',
    short: 'package a chart directory into a chart archive',
    takes: [0, 99],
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
    takes: [1, 99],
    flags: {
      ...CHART_FLAGS,
      ...DESTINATION,
      untar: { kind: 'bool', help: 'unpack it into a folder' },
      untardir: { kind: 'string', default: '.', help: 'the directory to unpack into' },
    },
    run: pull,
  },
]
