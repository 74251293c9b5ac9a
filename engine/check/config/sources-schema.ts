/** The schema of `sources` in `kubefold.yaml`. */
import * as z from 'zod'
import { dnsLabel } from '../../api/validate/formats.ts'
import type { SourceConfig } from '../model/applications/config.ts'
import { reject } from '../schema/problems.ts'
import { formatted } from '../schema/scalars.ts'

export const filePath = z.string().min(1)

const assignment = z.string().check((context) => {
  if (!/^[^=]+=/.test(context.value))
    reject(context, `"${context.value}" assigns no value`, 'Write key=value, as for helm --set.')
})

const fields = z.strictObject({
  path: filePath.optional().meta({
    description:
      'A manifest file, a folder of manifests, or a folder with a kustomization. An entry has either `path` or `chart`.',
    examples: ['deploy/overlays/prod'],
  }),
  chart: filePath
    .optional()
    .meta({ description: 'The folder of a Helm chart, which kubefold renders itself.', examples: ['charts/web'] }),
  values: z
    .array(filePath)
    .optional()
    .meta({
      description:
        'The values files for the chart, as for `helm --values`. If two files set the same value, the later one wins.',
      examples: [['prod.yaml']],
    }),
  set: z
    .array(assignment)
    .optional()
    .meta({
      description: 'Single values for the chart, as for `helm --set`. They override the values files.',
      examples: [['replicaCount=3']],
    }),
  release: z
    .string()
    .min(1)
    .optional()
    .meta({
      description: 'The name of the Helm release, which templates read as `.Release.Name`.',
      examples: ['shop'],
    }),
  namespace: formatted(dnsLabel, 'a namespace', 'Use at most 63 lowercase letters, digits and "-".')
    .optional()
    .meta({
      description: 'The namespace for objects that do not specify one, as for `kubectl apply --namespace`.',
      examples: ['shop'],
    }),
  name: z
    .string()
    .min(1)
    .optional()
    .meta({
      description: 'The name under which reports show this application. By default, they show its path.',
      examples: ['shop-prod'],
    }),
})

export const CHART_ONLY_FIELDS = ['values', 'set', 'release'] as const

function toSource(source: z.output<typeof fields>, context: z.core.ParsePayload): SourceConfig {
  const { path, chart, values = [], set = [], release, name, namespace } = source
  const common = { ...(name && { name }), ...(namespace && { namespace }) }
  if (path && chart) return reject(context, 'has both "path" and "chart"', 'Make them two sources.')
  if (chart) return { ...common, chart, values, set, ...(release && { release }) }
  if (!path) return reject(context, 'has neither "path" nor "chart"', 'Add one of them.')
  for (const field of CHART_ONLY_FIELDS.filter((field) => source[field] !== undefined))
    reject(context, 'applies only to a Helm chart', 'Remove it, or write "chart" instead of "path".', [field])
  return { ...common, path }
}

const pathOnly = filePath.transform((path): SourceConfig => ({ path }))

export const source = z.union([pathOnly, fields.transform(toSource)])

/** An entry of a Check's `manifests`. */
export const unnamedSource = z.union([pathOnly, fields.omit({ name: true }).transform(toSource)])
