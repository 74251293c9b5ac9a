/** The rule `undefined-template`. */
import type { FindingText, Rule } from '../rule.ts'
import { quote } from '../wording.ts'

export interface UndefinedTemplateCause {
  readonly type: 'template-not-defined'
  readonly name: string
  /** A template with a similar name that the chart does define. */
  readonly meant: string | undefined
}

const describeUndefinedTemplate = ({ name, meant }: UndefinedTemplateCause): FindingText => ({
  message: `the template ${quote(name)} is not defined, so Helm fails with any values that reach this line`,
  fix: meant === undefined ? 'Define it, or call a template that the chart has.' : `Did you mean ${quote(meant)}?`,
})

export const undefinedTemplateRule: Rule<UndefinedTemplateCause> = {
  name: 'undefined-template',
  severity: 'warning',
  description: 'A chart calls a template that it does not define, in a branch that your values do not reach.',
  why: 'Helm looks a template up only when the call runs, so the chart fails for the first user who enables the feature.',
  fix: 'Correct the name, or define the template.',
  describe: describeUndefinedTemplate,
}
