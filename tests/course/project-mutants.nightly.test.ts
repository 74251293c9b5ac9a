/** The project's trials judge the changes and spellings that `kubefold exercise test --mutate` tries on exercises. */
import { expect, test } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { changesTo } from '../../cli/exercise/mutate/object-changes.ts'
import { PROJECT_STAGES, type StageId } from '../../exercises/project/stages.ts'
import { runTrials } from '../../exercises/project/trials/run.ts'
import { edited, set } from './project-edits.ts'
import { filesAfter } from './project-files.ts'

/** The task lets `web` use any port of the database. */
const ALLOWED = /^widen:db:ingress:0:ports:/

function mutantsOf(stage: StageId, file: string) {
  const files = filesAfter(stage)
  // The API server defaults the protocol.
  const text = files[file].replace(/^( +)- port: \d+$/gm, '$&\n$1  protocol: TCP')
  return changesTo(parseAllDocuments(text)[0].toJS()).map(({ id, path, value, isCorrect }) => {
    const documents = parseAllDocuments(text)
    documents[0].setIn(path.split('/').slice(1), value)
    return { stage, id, passes: isCorrect ?? ALLOWED.test(id), files: { ...files, [file]: documents.join('') } }
  })
}

/** These fields of the solution are needed, and an equal spelling of its value passes. */
const FIELDS_OF_SALE = [
  { path: 'spec.template.spec.containers.0.resources.requests.cpu', spelling: 0.5 },
  { path: 'spec.template.spec.containers.0.livenessProbe.httpGet.path', spelling: '/readme.html?a' },
].flatMap(({ path, spelling }) =>
  [undefined, spelling].map((value) => ({
    stage: 'sale',
    id: `${value ? 'spelling' : 'remove'}:${path.split('.').at(-1)}`,
    passes: value !== undefined,
    files: edited('sale', [set('web.yaml', path, value)]),
  })),
)

const MUTANTS = [
  ...mutantsOf('zones', 'web.yaml'),
  ...mutantsOf('neighbours', 'policy.yaml'),
  ...mutantsOf('data', 'db.yaml'),
  ...mutantsOf('sale', 'web.yaml'),
  ...FIELDS_OF_SALE,
]

test.each(MUTANTS)('in the stage $stage, $id passes: $passes', ({ stage, passes, files }) => {
  const trials = PROJECT_STAGES.find(({ id }) => id === stage).trials.filter((trial) => trial !== 'check')
  // `opens` comes first, and the trials after a failure need not run.
  const failed = runTrials(files, trials).find(({ failure }) => failure)
  expect(failed?.trial).not.toBe('opens')
  expect(failed === undefined).toBe(passes)
})
