/**
 * Renders the Secrets of a deferred chart: one that a check with `--base` has read but not rendered (see `deferrable.ts`). The values of
 * a Secret are masked in the results of all applications, so they are needed even if the rest of the chart is not.
 */
import { isPartial } from '../../../helm/chart/render.ts'
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { ReleaseOrigin } from '../../model/objects/secrets.ts'
import type { ParsedChart, ReadChart } from '../charts/chart-cache.ts'
import { withOnlySecretTemplates } from '../secrets/chart-values.ts'
import { CREATES_SECRET, holdsSecret } from '../secrets/secret-data.ts'

/** Renders the installation of a chart with the values and the options of the deferred release. */
export type DeferredRender = (chart: ParsedChart) => SourceLoadResult

/** A template or a variable gives all or part of a kind. */
const COMPUTED_KIND = /\bkind["']?: *["']?\w*(?:\{\{|\$\{)/

/** A JSON patch that sets the kind of an object, or data that may be that of a Secret. */
const PATCHES_KIND_OR_DATA = /\bpath\W+\/(?:kind\b|data\/)/

/**
 * Whether the text of a file may produce a Secret. Besides a manifest with secret data, that is a `create secret` command, a
 * `secretGenerator`, whose data may all be in other files, a patch, or a text with `data` that computes a `kind`.
 *
 * A template can hide a Secret from this test, for example by decoding a whole manifest from base64. Copies of its
 * values are then masked only with `--render-all`.
 */
export const mayWriteSecret = (text: string): boolean =>
  holdsSecret(text) ||
  CREATES_SECRET.test(text) ||
  /secretGenerator/i.test(text) ||
  PATCHES_KIND_OR_DATA.test(text) ||
  (COMPUTED_KIND.test(text) && /\bdata["']?:/.test(text))

const filesWithSecrets = memoize(({ files }: ReadChart) =>
  [...files].filter(([name, { text }]) => !name.endsWith('.md') && mayWriteSecret(text)),
)

const DEFINES_TEMPLATE = /\{\{-?\s*(?:define|block)\b/

/** Whether the file is a template that writes its Secret itself, so that no other template is expected to write it. */
function writesOwnSecret(name: string, text: string): boolean {
  const isTemplate = /(^|\/)templates\//.test(name)
  const isRenderedDirectly = !isPartial(name)
  const definesNamedTemplates = DEFINES_TEMPLATE.test(text)
  // `withOnlySecretTemplates` selects by `holdsSecret`, which is stricter than `mayWriteSecret`.
  const isSelected = holdsSecret(text)
  return isTemplate && isRenderedDirectly && !definesNamedTemplates && isSelected
}

/**
 * The part of the chart that renders its Secrets. It is the whole chart if a Secret is in a named template, a value or another file,
 * because any template may write that one.
 */
const partWithSecrets = memoize((read: ReadChart): ParsedChart => {
  const whole = read.parsed()
  const areInOwnTemplates = filesWithSecrets(read).every(([name, { text }]) => writesOwnSecret(name, text))
  return areInOwnTemplates ? { ...whole, chart: withOnlySecretTemplates(whole.chart) } : whole
})

/**
 * Returns one of three results:
 * - undefined, if no file of the chart may write a Secret, or if the chart cannot be parsed;
 * - the chart, its values and `manifests` that include its Secrets, if it renders;
 * - the chart and its values without `manifests`, if it fails to render.
 */
export function renderSecrets(read: ReadChart, values: ValueMap, render: DeferredRender): ReleaseOrigin | undefined {
  if (filesWithSecrets(read).length === 0) return undefined
  const whole = catchTemplateOrLimitError(read.parsed)
  if (isTemplateError(whole)) return undefined
  // The part fails if it includes a template that was left out. The whole chart is then tried, unless the part already was all of it.
  for (const parsed of new Set([partWithSecrets(read), whole])) {
    const loaded = catchTemplateOrLimitError(() => render(parsed))
    if (isTemplateError(loaded)) continue
    const { manifests, findings } = loaded
    // A failed render has findings and no manifests. With neither, these values produce no objects.
    const didRender = manifests.length > 0 || findings.length === 0
    if (didRender) return { chart: whole.chart, values, manifests }
  }
  return { chart: whole.chart, values }
}
