/**
 * Renders the templates of an Argo CD ApplicationSet, in either syntax: `{{name}}`, or Go templates with Sprig's functions.
 *
 * Upstream: github.com/argoproj/argo-cd/applicationset/utils
 */
import { PURE_FUNCTIONS } from '../../../helm/chart/render.ts'
import { comparingFunctions } from '../../../helm/functions/collections.ts'
import { withHelmCosts } from '../../../helm/functions/costs.ts'
import { dateFunctions } from '../../../helm/functions/dates.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { randomFunctions } from '../../../helm/functions/random.ts'
import { functions } from '../../../lang/go-template/call.ts'
import { catchTemplateError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { addDefinitions, executeDefinition, parseFor, type TemplateSet } from '../../../lang/go-template/execute.ts'
import { newMeter } from '../../../lang/go-template/meter.ts'
import { isMap as isValueMap, typed, type Value } from '../../../lang/go-template/values.ts'
import { enforce, type Limit, newBudget, spend } from '../../../std/budget.ts'
import { memoizeByString } from '../../../std/cache.ts'
import { drawForSeed } from '../../../std/draw.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { getOwn } from '../../../std/own.ts'
import { invalidTemplateRule } from '../../findings/gitops/invalid-template.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { RENDER_TIME } from '../files/offline-client.ts'
import { isTrueAt, type LocatedField, locatedAt, locatedItemsAt, locationOfField, textOrEmptyAt } from './field.ts'

const APPLICATION_SET_OUTPUT: Limit = { what: 'characters rendered by one ApplicationSet', max: 32_000_000 }

/** Fixed, so that random functions render the same in every run. */
const RANDOM_SEED = 1

const ONLY_IN_HELM = ['toToml', 'mustToToml', 'fromToml', 'mustToYaml', 'toYamlPretty', 'fromJsonArray']

/** A name with only the characters that DNS allows. */
export const normalizedDnsName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^-a-z0-9.]/gu, '-')
    .slice(0, 253)
    .replace(/^[-.]+|[-.]+$/g, '')

/** `slugify [LENGTH [KEEPS_WORDS]] NAME` */
function slugify(...args: readonly Value[]): string {
  const [length = 50, keepsWords = true] = args.slice(0, -1)
  const slug = normalizedDnsName(String(args.at(-1) ?? '')).replace(/[-.]+/g, '-')
  if (Number(length) <= 0 || slug.length <= Number(length)) return slug
  const boundary = keepsWords ? slug.lastIndexOf('-', Number(length)) : -1
  return slug.slice(0, boundary > 0 ? boundary : Number(length)).replace(/-$/, '')
}

/** The labels and annotations of a cluster are maps of strings, in which `index` gives "" for a missing key. */
function templateData(parameters: JsonObject): Value {
  // Only the parameters of the cluster generator have `nameNormalized`.
  const data = fromJson(parameters)
  if (!isValueMap(data) || data.nameNormalized === undefined || !isValueMap(data.metadata)) return data
  const fields = Object.entries(data.metadata).map(([key, value]) => {
    const hasStrings = ['labels', 'annotations'].includes(key) && isValueMap(value)
    return [key, hasStrings ? typed(value, 'map[string]string') : value]
  })
  return { ...data, metadata: Object.fromEntries(fields) }
}

/** Returns a function that renders one Go template. Each text is parsed, and each set of parameters converted, only once. */
function goTemplates(spec: LocatedField): (text: string, parameters: JsonObject) => string {
  const meter = newMeter()
  const option = locatedItemsAt(spec, 'goTemplateOptions').findLast((item) =>
    textOrEmptyAt(item).startsWith('missingkey='),
  )
  // `invalid` is Go's name for its default, with which a missing key prints `<no value>`.
  const missingKey = (['error', 'zero'] as const).find((mode) => option?.value === `missingkey=${mode}`) ?? 'invalid'
  const all = withHelmCosts({
    ...Object.fromEntries(Object.entries(PURE_FUNCTIONS).filter(([name]) => !ONLY_IN_HELM.includes(name))),
    ...dateFunctions(() => RENDER_TIME),
    ...randomFunctions(drawForSeed(RANDOM_SEED), RENDER_TIME, { draws: 0 }),
    ...comparingFunctions(meter.steps),
    ...functions({ 'normalize(string) string': normalizedDnsName, 'slugify(...any) string': slugify }),
  })
  const set: TemplateSet = { definitions: new Map(), functions: all, missingKey, meter }
  const parse = memoizeByString((text) => parseFor(set, 'base', text))
  const data = new Map<JsonObject, Value>()
  return (text, parameters) => {
    if (!data.has(parameters)) data.set(parameters, templateData(parameters))
    const definitions = parse(text)
    set.definitions.clear()
    addDefinitions(set, definitions)
    return executeDefinition(set, definitions[0]!, data.get(parameters))
  }
}

/** An unknown parameter stays as it is written. */
function substituteParameters(text: string, parameters: JsonObject): string {
  let added = 0
  return text.replace(/\{\{([^{}]*)\}\}/g, (whole, name: string) => {
    const value = getOwn(parameters, name.trim())
    if (typeof value !== 'string') return whole
    added += value.length
    enforce(APPLICATION_SET_OUTPUT, added)
    return value
  })
}

/** Renders every string and key in a field. What cannot be rendered is added to `findings`. */
export type Renderer = (field: LocatedField, parameters: JsonObject, findings: Finding[]) => JsonValue

export function rendererOf(spec: LocatedField, title: string): Renderer {
  const replace = isTrueAt(spec, 'goTemplate') ? goTemplates(spec) : substituteParameters
  const budget = newBudget(APPLICATION_SET_OUTPUT)
  const render: Renderer = (field, parameters, findings) => {
    const renderText = (text: string): string => {
      const result = text.includes('{{') ? catchTemplateError(() => replace(text, parameters)) : text
      if (isTemplateError(result))
        findings.push(
          createFinding(invalidTemplateRule, locationOfField(field), {
            type: 'template-error',
            applicationSet: title,
            error: result.message,
          }),
        )
      const rendered = isTemplateError(result) ? text : result
      spend(budget, rendered.length)
      return rendered
    }
    const { value = null } = field
    spend(budget)
    if (isList(value)) return locatedItemsAt(field).map((item) => render(item, parameters, findings))
    if (!isMap(value)) return typeof value === 'string' ? renderText(value) : value
    // Argo CD loses null entries here, so a null in `valuesObject` does not remove a default of the chart.
    const keys = Object.keys(value).filter((key) => value[key] !== null)
    return Object.fromEntries(keys.map((key) => [renderText(key), render(locatedAt(field, key), parameters, findings)]))
  }
  return render
}
