/** `kubefold render`: prints the objects that `kubefold check` would deploy. */

import { findingText, placeText } from '../../engine/check/model/findings/finding.ts'
import { type Rendering, renderSources } from '../../engine/check/render.ts'
import { unique } from '../../engine/std/lists.ts'
import { EXIT, type ParsedArgs, parseFlags, type Subcommand } from '../arguments/command.ts'
import { CHECK_FLAGS, SOURCE_FLAGS } from '../check/flags.ts'
import { optionsOf, withFetched } from '../check/run-options.ts'
import { CACHE_FLAG, NETWORK_FLAGS } from '../fetch/flags.ts'
import { BUG, INPUT_TASKS } from '../help/shared.ts'
import { flagWords } from '../parallel/flags.ts'
import { errorText } from '../process/printable.ts'
import { requireEmptyFolder, writeFolder, yamlStream } from '../render/output.ts'
import { check } from './check.ts'

/** The flags that `check` does not have. */
const RENDER_FLAGS: Subcommand['flags'] = {
  application: {
    value: 'NAME',
    example: 'web',
    help: 'Print only this application. Give its name as `kubefold check` shows it, or the last part of that name.',
  },
  output: {
    value: 'DIR',
    completion: 'file',
    example: '../rendered',
    help: 'Write files to this folder instead of printing. Each application becomes ENVIRONMENT/APPLICATION.yaml. The folder must be new or empty.',
  },
  'show-secrets': {
    help: 'Print the values of Secrets. By default, these values and their copies in other objects are replaced with `***`.',
  },
}

function printProblems({ findings, dummyValues }: Rendering): void {
  const notes = dummyValues.map(({ place, subject, message }) => `${placeText(place)}: note: ${subject} ${message}`)
  for (const text of unique([...findings.map(findingText), ...notes])) console.error(errorText(text))
}

function renderExitCode({ findings }: Rendering): number {
  if (findings.some(({ severity }) => severity === 'error')) return EXIT.failed
  return findings.length > 0 ? EXIT.inconclusive : EXIT.ok
}

async function run(args: ParsedArgs): Promise<number> {
  const folder = args.text('output')
  if (folder !== undefined) requireEmptyFolder(folder)
  const checkFlags = flagWords(render, args, Object.keys(RENDER_FLAGS))
  const checkArgs = parseFlags(check, [...checkFlags, '--', ...args.positionals])
  const options = await withFetched(checkArgs, await optionsOf(checkArgs))
  const choices = { applicationName: args.text('application'), showsSecrets: args.isSet('show-secrets') }
  const rendering = renderSources(options.files, options, choices)
  if (folder === undefined) console.log(yamlStream(rendering.applications).replace(/\n$/, ''))
  else console.error(errorText(writeFolder(folder, rendering.applications, choices)))
  printProblems(rendering)
  return renderExitCode(rendering)
}

export const render: Subcommand = {
  name: 'render',
  usage: '[PATH…] [flags]',
  summary: 'Prints the objects that `kubefold check` would deploy, as YAML.',
  details: [
    'The command builds charts and kustomizations, and follows Flux and Argo CD objects to what they deploy. It does not validate or simulate anything. A comment above each object names its application and its environment. Problems are printed to standard error, so you can pipe the YAML into another tool.',
  ],
  examples: [
    ['Print everything, after downloading remote charts.', 'kubefold render . --fetch'],
    [
      'Test what is deployed to production with your own policies.',
      'kubefold render . --environment prod | conftest test -',
    ],
    ['Write one file for each application.', 'kubefold render . --output ../rendered'],
    [
      'Compare one application with what your cluster runs.',
      'kubefold render . --application web --show-secrets | kubectl diff -f -',
    ],
  ],
  commonFlags: ['environment', 'application', 'output', 'show-secrets', 'values', 'fetch'],
  tasks: { 'choose what is printed': ['environment', 'application', 'output', 'show-secrets'], ...INPUT_TASKS },
  exitCodes: {
    0: 'Everything was rendered.',
    1: 'An application has an error. The other applications are printed.',
    2: 'The command line or kubefold.yaml is invalid, a file cannot be read or written, or there is nothing to render.',
    3: BUG,
    4: 'Something was left out, such as a chart that has not been downloaded.',
  },
  pages: ['sources.md'],
  flags: {
    environment: {
      value: 'NAME',
      example: 'prod',
      help: 'Print what Flux or Argo CD deploys to one cluster. Give its name as `kubefold check` shows it, or the last part of that name.',
    },
    ...RENDER_FLAGS,
    ...SOURCE_FLAGS,
    'no-ci-values': {
      help: 'Ignore the test values of charts. By default, a chart is also rendered with each of its files `ci/*-values.yaml`.',
    },
    fetch: CHECK_FLAGS.fetch!,
    cache: CACHE_FLAG,
    ...NETWORK_FLAGS,
  },
  maxPositionals: Number.POSITIVE_INFINITY,
  completion: 'file',
  run,
}
