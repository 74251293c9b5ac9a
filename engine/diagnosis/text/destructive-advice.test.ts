import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

/** The lines of code, without comments, in the folders that write advice. */
const linesIn = (...folders) =>
  folders.flatMap((folder) =>
    readdirSync(join(import.meta.dirname, folder), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
      .flatMap((file) => readFileSync(join(import.meta.dirname, folder, file), 'utf8').split('\n'))
      .filter((line) => !/^\s*(?:\/?\*|\/\/)/.test(line)),
  )

const SWEEPING =
  /kubectl (?:replace\b[^`"']* (?:-f|--force)|apply\b[^`"']* --(?:force(?!-)|prune)|delete\b[^`"']* (?:-[fklA]|--all|--selector)\b|delete (?:ns|namespace|crd)\b)|docker \w+ prune|compose down -v/

test.each([
  ['kubectl replace --force -f FILE', true],
  ['kubectl replace -f FILE', true],
  ['kubectl delete -f FILE', true],
  ['kubectl delete pods --all', true],
  ['kubectl delete pod -l app=web', true],
  ['kubectl apply -f FILE --prune', true],
  ['kubectl apply --force-conflicts', false],
  ['kubectl delete pod web -n shop', false],
])('%s may remove several objects: %s', (command, expected) => expect(SWEEPING.test(command)).toBe(expected))

test('no written advice has a command that may remove several objects', () =>
  expect(linesIn('.', '../causes', '../../check/findings').filter((line) => SWEEPING.test(line))).toEqual([]))

test('advice with a command that deletes says what is lost', () => {
  const deletes = /kubectl delete \w|deletionOf\(|helm uninstall|unblockingCommand\(|\$\{command\.(?:en|zh)\}/
  // An APIService keeps no data, and a release that is uninstalled has only its history left.
  const saysLoss = /lost|丢失|POD_FILES_LOST|delete apiservice|remove the history|删除历史记录/
  const advice = linesIn('.', '../causes').filter((line) => /^\s*(?:fix|en|zh)\w*: /.test(line) && deletes.test(line))
  expect(advice.length).toBeGreaterThan(10)
  expect(advice.filter((line) => !saysLoss.test(line))).toEqual([])
})
