/** The rules about accepting findings, from manifests to causes. */
import { manifests, testRule } from '../../../../tests/helpers/rule-cases.ts'
import { annotated, pod } from '../../rules/fixtures.ts'

const ignoring = (annotations) => manifests(annotated(annotations, pod({ image: 'nginx' })))

testRule('invalid-ignore-annotation', [
  ['a lint and a reason', ignoring({ 'ignore.kubefold/latest-tag': 'a demo' })],
  ['another annotation without a value', ignoring({ 'example.com/latest-tag': '' })],
  [
    'a reason of spaces',
    ignoring({ 'ignore.kubefold/latest-tag': ' ' }),
    'warning no-reason at ignore.kubefold/latest-tag',
  ],
  [
    'a misspelt rule',
    ignoring({ 'ignore.kubefold/not-redy': 'a demo' }),
    'warning unknown-rule at ignore.kubefold/not-redy',
  ],
  [
    'a name that resembles no rule',
    ignoring({ 'ignore.kubefold/everything': 'a demo' }),
    'warning unknown-rule at ignore.kubefold/everything',
  ],
])
