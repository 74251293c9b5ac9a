/** An error of Helm as data. `load/charts/parse-helm-error.ts` reads it from Helm's text. */

export type HelmErrorKind =
  /** A template refuses the values on purpose, through `required` or `fail`. */
  | 'required-or-fail'
  /** The values do not match the chart's values.schema.json. */
  | 'schema-violation'
  /** The `kubeVersion` of Chart.yaml excludes the version of the cluster. */
  | 'kube-version'
  /** The syntax of a template is invalid. */
  | 'template-syntax'
  /** Any other error. The other fields of a `HelmError` tell more about it. */
  | 'other'

/** A line of a template, under the path that Helm reports: `web/charts/db/templates/service.yaml`. */
export interface TemplatePosition {
  readonly helmPath: string
  readonly line: number | undefined
  /** 0-based. */
  readonly column: number | undefined
}

/** The violations of the first chart that Helm lists. */
export interface SchemaViolations {
  readonly chartName: string
  /** The path of each violating value, within the values of that chart. */
  readonly paths: readonly (readonly string[])[]
  readonly lacksRequiredValue: boolean
}

export interface HelmError {
  /** A function, such as `include`, returned the error. */
  readonly hasFailedCall: boolean
  /** The steps of the trace, outermost first, if the last one failed because it lacks the root context. */
  readonly wrongContextTrace?: readonly TemplateCall[] | undefined
  readonly kind: HelmErrorKind
  /** The line of Helm's text that says what is wrong. */
  readonly summary: string
  /** The other lines, such as the trace of includes or the list of schema violations. */
  readonly details: readonly string[]
  /** The summary up to a line number. For invalid YAML that is a line of the output, which moves with the values. */
  readonly summaryWithoutLine: string

  /** The template that Helm was rendering. */
  readonly renderedTemplate: string | undefined
  /** The innermost line that failed, which may be in a named template that the rendered one includes. */
  readonly position: TemplatePosition | undefined
  /** The innermost expression that failed: `.Values.image.tag`. */
  readonly expression: string | undefined
  /** The keys of the first expression that is only a value: `['image', 'tag']` for `.Values.image.tag`. */
  readonly valuePath: readonly string[] | undefined
  /** The paths of all values that the error names. */
  readonly namedValues: readonly (readonly string[])[]
  /** The text that the chart passes to `required` or `fail`. */
  readonly chartMessage: string | undefined
  readonly violations: SchemaViolations | undefined

  /** A file or the output of a template is not valid YAML, or not the JSON of an object. */
  readonly isYamlError: boolean
  readonly yamlLine: number | undefined
  /** The values file of the release that cannot be parsed. */
  readonly unparsedFile: string | undefined
  /** The text names values.yaml, or says that the values do not meet the schema. */
  readonly isAboutDefaultValues: boolean

  /** The name of a template that is included and not defined: `common.names.fullname`. */
  readonly missingTemplate: string | undefined
  /** Its first part, if the summary names it. By convention that is the chart that defines it: `common`. */
  readonly missingTemplatePrefix: string | undefined
  /** A named template or an entry of `.Subcharts` is missing, as when a subchart is absent. */
  readonly lacksSubchartPart: boolean
  /** A template reads a field of a value that is not set. */
  readonly isNilPointer: boolean
  /** A nil pointer, or an argument of a function that is unset or of the wrong type. */
  readonly mayBeUnsetValue: boolean
  /** The summary says that a value is nil, empty, required or too short. */
  readonly isAboutEmptyValue: boolean
  /** A value has a type or a structure that the template cannot use. This includes a nil pointer. */
  readonly isTypeError: boolean
  /** The template reads `.Values`, `.Release` or the like where the dot is not the root, as inside `range` or `with`. */
  readonly hasLostRootContext: boolean
}

/** Whether the chart itself refuses its values, through `required`, `fail` or its schema. */
export const rejectsValues = ({ kind }: HelmError): boolean =>
  kind === 'required-or-fail' || kind === 'schema-violation'

/** A step of a trace, with the context that it passes on or reads: `.`, `$` or something else. */
export interface TemplateCall extends TemplatePosition {
  readonly context: 'dot' | 'dollar' | 'other'
}
