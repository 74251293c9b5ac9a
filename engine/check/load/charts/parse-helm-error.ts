/**
 * Reads the text of an error of Helm into a `HelmError`.
 *
 * Parses text from: Helm.
 *
 * The root context is the object `$` of a chart, which has `.Values`, `.Release` and so on. Inside `range`, `with` or a named template,
 * the dot may be something else, which is a common cause of errors.
 */
import type {
  HelmError,
  HelmErrorKind,
  SchemaViolations,
  TemplateCall,
  TemplatePosition,
} from '../../model/findings/helm-error.ts'
import { valuesNamedIn } from './value-positions.ts'

/** `execution error at (web/templates/secret.yaml:7:14): password is required` */
const REQUIRED_OR_FAIL = /^execution error at \(.*?\): /

/** `web/charts/db/templates/service.yaml:12:20`, where the line and the column are optional. */
const TEMPLATE_POSITION = /([\w.-]+\/(?:charts\/[^/\s]+\/)*templates\/[^\s:)"]+)(?::(\d+))?(?::(\d+))?/g

/** The errors of Go templates and of Sprig about the type of a value, such as `range can't iterate over example`. */
const TEMPLATE_TYPE_ERROR =
  /nil pointer|can't evaluate field|wrong type for value|can't iterate|can't index|cannot index|incompatible types|invalid value; expected|interface conversion|index out of range|of untyped nil|of nil|Cannot \w+ .*type/

/**
 * A message that says that a value is empty or missing. Charts word their own refusals freely, often as the API server does: `you must
 * specify at least one host`.
 */
const EMPTY_VALUE =
  /Required value|required field|Invalid value: (?:""|0|null|"null"|\[\])|Unsupported value: ""|at least|must (?:specify|have|be specified)|\bnil\b|out of range|invalid value; expected|got interface \{\}/

function helmErrorKind(text: string): HelmErrorKind {
  if (text.startsWith('execution error at')) return 'required-or-fail'
  if (text.startsWith("values don't meet")) return 'schema-violation'
  if (text.startsWith('chart requires kubeVersion')) return 'kube-version'
  if (text.startsWith('parse error')) return 'template-syntax'
  return 'other'
}

/** A trace starts with a position and ends with what is wrong. Any other error starts with what is wrong. */
function summaryAndDetails(text: string): Pick<HelmError, 'summary' | 'details'> {
  const lines = text
    .replace(REQUIRED_OR_FAIL, '')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean)
  const isTrace = /^\S+:\d+(:\d+)?$/.test(lines[0] ?? '')
  if (isTrace) return { summary: lines.at(-1)!, details: lines.slice(0, -1) }
  return { summary: String(lines[0]), details: lines.slice(1) }
}

const optionalNumber = (digits: string | undefined): number | undefined =>
  digits === undefined ? undefined : Number(digits)

/** The template positions that the text names, the outermost first. */
const templatePositionsIn = (text: string): readonly TemplatePosition[] =>
  [...text.matchAll(TEMPLATE_POSITION)].map(([, helmPath, line, column]) => ({
    helmPath: helmPath!,
    line: optionalNumber(line),
    column: optionalNumber(column),
  }))

/** Helm writes the name of each chart on a line, and below it lines such as `- at '/image': additional properties 'tga' not allowed`. */
function schemaViolationsIn(text: string): SchemaViolations {
  const [, chartName = '', lines = ''] = /\n(.*):\n((?: *- at .*\n?)*)/.exec(text) ?? []
  const paths = [...lines.matchAll(/- at '(.*?)': (?:additional properties '(.*?)')?/g)].map(
    ([, pointer, extraKey]) => {
      const keys = pointer!.split('/').slice(1)
      return extraKey === undefined ? keys : [...keys, extraKey]
    },
  )
  return { chartName, paths, lacksRequiredValue: text.includes('missing propert') }
}

/** `nil pointer evaluating interface {}.a` at `<.Values.a.b>`: the dot is a map without `Values`. */
function lacksValuesObject(text: string, expression: string): boolean {
  const field = /nil pointer evaluating interface \{\}\.(\w+)/.exec(text)?.[1]
  const keys = /^\.Values\.([\w.]+)$/.exec(expression)?.[1]?.split('.')
  return field !== undefined && keys?.lastIndexOf(field) === 0
}

/** `can't evaluate field Values in type string`, or a failure `at <.Release.Name>`. */
const hasLostRootContext = (text: string, expression = ''): boolean =>
  lacksValuesObject(text, expression) ||
  /(?:field |\{\}\.)(?:Values|Release|Chart|Capabilities|Template|Files)\b/.test(text) ||
  /^\.(?:Release|Chart|Capabilities|Template|Files)\b/.test(expression)

/** The context that an action starts from or passes on: `$` in `include "name" $`, and the dot in `.Values.port`. */
function contextOf(expression: string): TemplateCall['context'] {
  if (/^\$|\s\$$/.test(expression)) return 'dollar'
  return /^\.|\s\.$/.test(expression) ? 'dot' : 'other'
}

/** The calls that led to the failing `expression`, if it failed because it was not given the root context. */
function wrongContextTraceIn(text: string, expression = ''): readonly TemplateCall[] | undefined {
  const [, root, key] = /^\$?\.(Values|Release|Chart|Capabilities|Template|Files)\.(\w+)/.exec(expression) ?? []
  const isRootNil =
    root === 'Values'
      ? lacksValuesObject(text, expression.replace(/^\$/, ''))
      : text.trimEnd().endsWith(`interface {}.${key}`)
  const lacksRoot = isRootNil || text.includes(`can't evaluate field ${root} `)
  if (root === undefined || !lacksRoot) return undefined
  return [...text.matchAll(/^(.*)\n *executing "[^"]*" at <(.*)>:/gm)].flatMap(([, place = '', action = '']) =>
    templatePositionsIn(place).map((position) => ({ ...position, context: contextOf(action) })),
  )
}

export function parseHelmError(text: string): HelmError {
  const kind = helmErrorKind(text)
  const { summary, details } = summaryAndDetails(text)
  const positions = templatePositionsIn(text)
  const expression = [...[...details, summary].join('\n').matchAll(/at <(.*?)>:/g)].at(-1)?.[1]
  return {
    kind,
    summary,
    details,
    summaryWithoutLine: summary.replace(/line \d+.*/s, ''),
    renderedTemplate: positions[0]?.helmPath,
    position: positions.findLast(({ line }) => line !== undefined) ?? positions[0],
    expression,
    wrongContextTrace: wrongContextTraceIn(text, expression),
    valuePath: /<\$?\.Values\.([\w.]+)>/.exec([summary, ...details].join('\n'))?.[1]?.split('.'),
    namedValues: valuesNamedIn(text),
    chartMessage: REQUIRED_OR_FAIL.test(text) ? text.replace(REQUIRED_OR_FAIL, '') : undefined,
    violations: kind === 'schema-violation' ? schemaViolationsIn(text) : undefined,
    isYamlError: /YAML|JSON/.test(summary),
    yamlLine: optionalNumber(/yaml: line (\d+)/.exec(text)?.[1]),
    unparsedFile: /^failed to parse (.*?): cannot/.exec(text)?.[1],
    isAboutDefaultValues: /values\.yaml|values don't meet/.test(text),
    missingTemplate: /no template "([^"]*)/.exec(text)?.[1],
    missingTemplatePrefix: /no template "([^".]+)\./.exec(summary)?.[1],
    lacksSubchartPart: /no template "|template "[^"]*" not defined|\.Subcharts/.test(text),
    hasFailedCall: text.includes('error calling '),
    isNilPointer: text.includes('nil pointer'),
    mayBeUnsetValue: /nil pointer|wrong type for value|invalid value/.test(text),
    isAboutEmptyValue: EMPTY_VALUE.test(summary),
    isTypeError: TEMPLATE_TYPE_ERROR.test(text),
    hasLostRootContext: hasLostRootContext(text, expression),
  }
}
