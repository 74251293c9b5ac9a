import { describe, expect, test } from 'vitest'
import '../../parts/index.ts'
import { gitopsRepository, IMAGE_EDIT } from '../../../tests/bench/gitops-repository.ts'
import { loadRevision } from '../load/revision.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { memoryFiles } from '../model/files/file-tree.ts'
import { checkApplication } from './application.ts'
import { contextOfInputs, inputsOfContext, otherApplicationsFinder } from './other-applications.ts'

const REPOSITORY = gitopsRepository({ applications: 6, environments: 1 })

function load(files) {
  const tree = memoryFiles(files)
  const revision = loadRevision(tree, { paths: ['.'], config: DEFAULT_CONFIG })
  const othersOf = otherApplicationsFinder(revision.applications)
  const inputsOf = (application) => ({
    ...inputsOfContext(othersOf(application)),
    schemas: revision.schemasOf(application),
  })
  return { ...revision, othersOf, inputsOf }
}

const textOf = (answer) => JSON.stringify(answer, (key, value) => (key === 'place' ? undefined : value))

const mapValues = (record, map) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, value && map(value, key)]))

/** Checks the application through wrappers that log each call with its answer. */
function checkWithLog({ environment, inputsOf }, application) {
  const calls = []
  const { schemas, ...others } = mapValues(inputsOf(application), (functions, input) =>
    mapValues(functions, (query, name) => (...parameters) => {
      const answer = query(...parameters)
      calls.push({ input, name, parameters: JSON.stringify(parameters), answer: textOf(answer) })
      return answer
    }),
  )
  const options = { environment, seed: 1, ...contextOfInputs(others), schemasOf: () => schemas }
  return { name: application.name, result: checkApplication(application, options), calls }
}

describe('the calls of a plain check', () => {
  const before = load(REPOSITORY)
  const checks = before.applications.map((application) => checkWithLog(before, application))

  /** The applications for which a logged call has another answer after the edit. */
  function affectedBy(editedFiles) {
    const after = load({ ...REPOSITORY, ...editedFiles })
    const affected = checks.filter(({ name: applicationName, calls }) => {
      const inputs = after.inputsOf(after.applications.find(({ name }) => name === applicationName))
      return calls.some(
        ({ input, name, parameters, answer }) => textOf(inputs[input][name](...JSON.parse(parameters))) !== answer,
      )
    })
    return affected.map(({ name }) => /service-\d+|releases/.exec(name)?.[0] ?? name).sort()
  }

  const replacing = (file, from, to) => ({ [file]: REPOSITORY[file].replace(from, to) })

  const withObject = (kind, name, fields) => ({
    'releases/env-0/new.yaml': `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}, namespace: team-0}, ${fields}}`,
  })

  test('go to inputs that have only functions', () => {
    const inputs = Object.values(before.inputsOf(before.applications[0])).filter(Boolean)
    expect(new Set(inputs.flatMap(Object.values).map((member) => typeof member))).toEqual(new Set(['function']))
  })

  test('give the same results through wrappers', () => {
    const { applications, environment, othersOf, schemasOf } = before
    const results = applications.map((one) =>
      checkApplication(one, { environment, seed: 1, schemasOf, ...othersOf(one) }),
    )
    expect(results).toHaveLength(8)
    expect(textOf(checks.map(({ result }) => result))).toBe(textOf(results))
  })

  test('keep their answers without an edit', () => expect(affectedBy({})).toEqual([]))

  test('show a new image only to the application and its caller', () =>
    expect(affectedBy(replacing(IMAGE_EDIT.file, IMAGE_EDIT.from, 'newTag: 2.0.0'))).toEqual([
      'service-0',
      'service-1',
    ]))

  test('show a new port of a Service to its caller', () =>
    expect(affectedBy(replacing('apps/service-2/base/service.yaml', 'port: 80', 'port: 81'))).toContain('service-3'))

  test('do not show an unrelated Secret', () =>
    expect(affectedBy(withObject('Secret', 'unrelated', 'stringData: {key: value}'))).toEqual([]))

  test('show a quota to every application with Pods in its namespace', () =>
    expect(affectedBy(withObject('ResourceQuota', 'pods', 'spec: {hard: {pods: "1"}}'))).toEqual(
      [0, 1, 2, 3, 4, 5].map((service) => `service-${service}`),
    ))
})
