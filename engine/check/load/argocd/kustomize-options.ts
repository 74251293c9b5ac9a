/**
 * Checks that Argo CD's own settings allow what a kustomization needs: files outside its folder, Helm charts, or another version of
 * kustomize. Argo CD allows none of them by default.
 *
 * A missing setting is an error if `argocd-cm` is deployed before the Application. Otherwise it is a warning or an assumption, because the
 * real settings may differ.
 *
 * Upstream: github.com/argoproj/argo-cd/util/settings, util/kustomize
 * Left out: the other flags in `kustomize.buildOptions`.
 */
import { invalidSourceRule } from '../../findings/gitops/invalid-source.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { BuiltKustomization } from '../kustomize/kustomize-charts.ts'
import { fieldPlace, textOrEmptyAt } from './field.ts'
import { argoSetting } from './settings.ts'
import type { ArgoSource } from './source.ts'

const BUILD_OPTIONS = 'kustomize.buildOptions'

/** kustomize 3 spelt it `--load_restrictor none`. */
const LIFTS_LOAD_RESTRICTIONS = /--load[-_]restrictor[=\s]+(LoadRestrictionsNone|none)/
const ENABLES_HELM = /--enable[-_]helm(?!=false)/

interface NeededSetting {
  readonly key: string
  readonly value: string
}

const readsOutsideRoot = ({ type }: Assumption): boolean => type === 'reads-outside-root'

function missingSettings({ scope, settings }: ArgoSource, built: BuiltKustomization): readonly NeededSetting[] {
  const version = textOrEmptyAt(settings, 'kustomize', 'version')
  const setting = (key: string): string => argoSetting(scope, key).text
  const options = `${setting(BUILD_OPTIONS)} ${setting(`${BUILD_OPTIONS}.${version}`)}`
  const missing: NeededSetting[] = []
  if (built.assumptions.some(readsOutsideRoot) && !LIFTS_LOAD_RESTRICTIONS.test(options))
    missing.push({ key: BUILD_OPTIONS, value: '--load-restrictor LoadRestrictionsNone' })
  if (built.repeatableBuild && !ENABLES_HELM.test(options)) missing.push({ key: BUILD_OPTIONS, value: '--enable-helm' })
  if (version && !setting(`kustomize.path.${version}`) && !setting(`kustomize.version.${version}`))
    missing.push({ key: `kustomize.path.${version}`, value: 'the path of that version' })
  return missing
}

/** A missing setting is a finding if the input has Argo CD's settings, and otherwise an assumption. */
export function withRequiredSettings(source: ArgoSource, built: BuiltKustomization): BuiltKustomization {
  const { scope, settings, title } = source
  const place = fieldPlace(settings, 'path')
  const findings = [...built.findings]
  const assumptions = built.assumptions.filter((assumption) => !readsOutsideRoot(assumption))
  const assume = (message: string): void => void assumptions.push({ topic: 'input', subject: title, message, place })
  for (const { key, value } of missingSettings(source, built)) {
    const { isKnown, isDeployed } = argoSetting(scope, key)
    const cause = { type: 'needs-argocd-setting', application: title, key, value, isDeployed } as const
    if (isKnown) findings.push(createFinding(invalidSourceRule, { place }, cause))
    else assume(`builds only if ${key} in argocd-cm has ${value}, which was assumed`)
  }
  if (textOrEmptyAt(settings, 'kustomize', 'version'))
    assume("was built with kubefold's own kustomize, whatever kustomize.version says")
  return { ...built, findings, assumptions }
}
