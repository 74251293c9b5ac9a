/** From two revisions to the severity and the text of `replicas-removed`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { autoscaler, deployment } from '../../rules/fixtures.ts'

const running = (replicas) => ({ ...deployment(), spec: { ...deployment().spec, replicas } })
const change = (from, to, ...others) => ({ before: [running(from), ...others], objects: [running(to), ...others] })
const RESET = 'warning reset-to-default at spec:'

test('removing spec.replicas is a warning if it costs Pods', () =>
  expectFindings({ rules: ['replicas-removed'], wording: 'wording/replicas-removed.txt' }, [
    ['beside an autoscaler', change(3, undefined, autoscaler()), RESET],
    ['with Helm', { ...change(3, undefined), tool: 'Helm' }, RESET],
    ['a deliberate scale-down', change(3, 1)],
    ['a single replica', change(1, undefined)],
  ]))
