import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { programsStatedByDockerfiles, rulesWithBuiltPrograms, withDockerfileFacts } from './built-program-rules.ts'

const WEB = 'registry.example/web'
const STATED = { match: WEB, onSigterm: 'ignore' }
const built = (image = WEB) => [{ image, file: 'Dockerfile', onSigterm: 'ignore' }]

test.each([
  ['no rule', [], [STATED]],
  [
    'a rule for the image',
    [{ match: `${WEB}:2`, listens: [80] }],
    [{ match: `${WEB}:2`, listens: [80], onSigterm: 'ignore' }, STATED],
  ],
  [
    'a rule that states the shutdown',
    [{ match: WEB, onSigterm: 'drain' }],
    [{ match: WEB, onSigterm: 'drain' }, STATED],
  ],
  ['a pattern', [{ match: '*', startup: 1 }], [{ ...STATED, startup: 1 }, { match: '*', startup: 1 }, STATED]],
  ['a rule for another image', [{ match: `${WEB}-2`, startup: 1 }], [{ match: `${WEB}-2`, startup: 1 }, STATED]],
  ['a rule with only traits', [{ match: WEB, user: 1 }], [{ match: WEB, user: 1 }, STATED]],
])('a Dockerfile completes %s', (_title, rules, completed) => {
  expect(rulesWithBuiltPrograms(rules, built(), { steps: [] })).toEqual(completed)
})

test('a pattern that a step changes keeps applying to the image', () => {
  const rules = [{ match: '*', startup: 1 }]
  expect(rulesWithBuiltPrograms(rules, built(), { steps: [{ image: '*' }] })).toEqual([...rules, STATED])
})

test('a Dockerfile that states nothing, or has the name of a modelled image, adds no rule', () => {
  const programs = [{ image: WEB, file: 'Dockerfile' }, ...built('nginx')]
  expect(rulesWithBuiltPrograms([], programs, { steps: [] })).toEqual([])
})

test.each([
  ['no rule', [], built(), true],
  ['a rule that states another fact', [{ match: WEB, startup: 1 }], built(), true],
  ['a rule that states the shutdown', [{ match: `${WEB}:2`, onSigterm: 'drain' }], built(), false],
  ['a pattern that states the shutdown', [{ match: '*', onSigterm: 'drain' }], built(), false],
  ['a modelled image', [], built('nginx'), false],
])('whether the report names the Dockerfile, with %s', (_title, rules, programs, isNamed) => {
  const stated = programsStatedByDockerfiles(rules, programs, { steps: [] })
  expect(withDockerfileFacts({ runs: 1, triedPrograms: 'Tried.' }, stated).triedPrograms).toMatch(
    isNamed
      ? /^Tried\. Taken from Dockerfile: registry\.example\/web never gets SIGTERM.*state onSigterm/
      : /^Tried\.$/,
  )
})
