/**
 * Finds the sentences of kubefold's own that stay English on the Chinese core path. It reads the transcripts of the lessons, and asks
 * `why`, `hint`, `kubefold check` and the shop's window about each exercise: at its start, and after each recorded mistake.
 */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import '../../engine/parts/index.ts'
import { readExerciseFolder } from '../../cli/exercise/folder.ts'
import { initialWorld } from '../../cli/exercise/proofs.ts'
import { beginHistory } from '../../engine/cluster/history.ts'
import type { HelpSettings } from '../../engine/cluster/terminal/help-state.ts'
import { newTerminal } from '../../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World, withTerminal } from '../../engine/cluster/world.ts'
import { typeScript } from '../../engine/grading/scripts.ts'
import { lastKey } from '../../engine/std/sorted.ts'
import { FOLDERS, PATHS } from '../../lessons/site/build/course.ts'
import { continueStep, startStep } from '../../lessons/site/features/steps/worker/play.ts'
import { liveVisit } from '../../lessons/site/features/storefront/live-visit.ts'
import { inChinese } from '../../lessons/site/session/chinese/output.ts'
import { isOwnProgram, programsIn } from '../../lessons/site/session/chinese/own-commands.ts'
import { chineseChunks } from '../../lessons/site/session/chinese/terminal.ts'

const CORE_LESSONS = PATHS.find(({ id }) => id === 'core')!.lessons.map((id) => FOLDERS.get(id)!)

/** Code, quotations, commands and the lines of a file or a diff are not kubefold's sentences. */
const NOT_PROSE =
  /`[^`]*`|"[^"]*"|'[^']*'|^\s*\d* \| .*|^\s*(?:[+-]|@@).*|\b(?:kubectl|kubefold (?:check|risks|init)) [ -~]*/g

/** These introduce what a real program prints, which stays English. `why` wraps it with a deeper indent. */
const REAL_OUTPUT = /(?:留意|日志|状态|报告|返回)：.*(?:\n {10}.*)*|Error from server .*/g

/** Two words in a row, or a sentence of one word. */
const PROSE = /(?<![\w./=-])(?:[A-Za-z][a-z]* [a-z]{2,}(?![\w/=-]|\.\w)|^\s*[A-Z][a-z]+[.:](?: |$))/

/** The expectations of a Check are quoted as their author wrote them, and objects have their kind and name. */
const EXPECTATION =
  /\b(?:always|never|eventually|sometimes|steady|wait until) [\w{!(](?:(?! \()[ -~])*|\bCheck [\w-]+|\b[A-Z]\w+ [\w.-]+\/[\w.-]+/g

const englishLines = (text: string): readonly string[] =>
  text
    .replace(REAL_OUTPUT, '')
    .split('\n')
    .filter((line) => PROSE.test(line.replace(NOT_PROSE, '…').replace(EXPECTATION, '…')))

/** Piped output stays English, because it is data. Its translation follows as a note, which must cover each line. */
function englishInTranscripts(essay: string): readonly string[] {
  return [...essay.matchAll(/^\$ (.*)(?:\n>.*)*((?:\n(?!\$ |\+\d|```).*)*)/gm)].flatMap(
    ([, command = '', text = '']) => {
      const ownCommand = command.split(/ \| /)[0]!
      const programs = programsIn(ownCommand)
      if (programs.length > 0 && programs.every(isOwnProgram))
        return englishLines(inChinese({ command: ownCommand, text }).text)
      const mentions = text.split('\n').filter((line) => /\bkubefold[ ':]/.test(line))
      return mentions.filter((line) => {
        const shown = inChinese({ command, text: line })
        return shown.notes.length === 0 && englishLines(shown.text).length > 0
      })
    },
  )
}

const SETTINGS: HelpSettings = { language: 'zh-cn', help: 'hints', showsShop: true, width: 100 }

/** What the Chinese terminal shows. */
function shownFor(world: World, command: string): string {
  const step = { type: 'command', command, output: '', exitCodes: [] } as const
  const [history] = continueStep(...startStep(beginHistory('chinese', 1, world), step, SETTINGS))
  const from = (lastKey(terminalOf(world, 'main').printed) ?? 0) + 1
  return chineseChunks(terminalOf(history.world, 'main'), from)
    .flatMap(({ stream, text }) => (stream === 'typed' ? [] : text))
    .join('')
}

const COMMANDS = ['why', 'why --fix', 'hint', 'kubefold check .']

function englishAbout(world: World): readonly string[] {
  // A mistake may leave a command running.
  const idle = withTerminal(world, 'main', { ...newTerminal(), files: terminalOf(world, 'main').files })
  const texts = [...COMMANDS.map((command) => shownFor(idle, command)), liveVisit(idle, 0, 'zh-cn').cause ?? '']
  return texts.flatMap(englishLines)
}

describe.each(CORE_LESSONS)('%s', (lesson) => {
  test('the transcripts are Chinese', () => {
    expect(englishInTranscripts(readFileSync(`${lesson}/zh-cn.mdx`, 'utf8'))).toEqual([])
  })

  test('the help for the exercise is Chinese', () => {
    const folder = readExerciseFolder(lesson.replace(/^lessons/, 'exercises'))
    const start = initialWorld(folder)
    const mistaken = Object.values(folder.mistakes).map((script) => typeScript(start, `${script}\nsleep 60`)[0])
    expect([...new Set([start, ...mistaken].flatMap(englishAbout))]).toEqual([])
  })
})

const OWN_APPLICATION = 'beyond/your-own-application'

const CHECK = `apiVersion: kubefold/v1
kind: Check
metadata: {name: release}
spec:
  manifests: [../deploy]
  runs: 2
  duration: 30s
  steps: [{run: kubectl rollout restart deployment/my-app}]
  expect:
    - always: answers('http://my-app/')
    - always: pods.labelled('app=my-app').ready().size() >= 2
    - {eventually: rolledOut(), within: 2m}`

const WITH_HOOK = `echo '          lifecycle: { preStop: { sleep: { seconds: 5 } } }' >> deploy/app.yaml`

const edit = (script: string): string => `${WITH_HOOK}; sed -i '${script}' deploy/app.yaml`

const stating = (fact: string): string =>
  `${WITH_HOOK}; echo '  images: [{match: nginx, ${fact}}]' >> checks/release.yaml`

test.each([
  ['no hook', 'true', 'deploy checks --find-fixes'],
  ['no hook, in full', 'true', '. --verbose'],
  ['no probe, in full', edit('/readinessProbe/d'), 'checks --verbose'],
  ['an unknown image, in full', edit('s|nginx:1.27|registry.example/my-app:1.0|'), 'deploy --verbose'],
  ['a misspelt label in its Check', `${WITH_HOOK}; sed -i 's/app=my-app/app=myapp/' checks/release.yaml`, 'checks'],
  ['one replica', edit('s/replicas: 2/replicas: 1/'), '.'],
  ['a slow start', stating('startup: 90s'), '.'],
  ['another port', stating('listens: [8080]'), '.'],
  ['too little memory', stating('memory: 300Mi'), '.'],
  ['a missing database', stating('needs: ["db:5432"]'), '.'],
  ['an unknown image without a probe', edit('s|nginx:1.27|registry.example/my-app:1.0|; /readinessProbe/d'), '.'],
  ['the strategy Recreate', edit('s/replicas: 2/&\\n  strategy: {type: Recreate}/'), '.'],
  ['a misspelt targetPort', edit('s/targetPort: http/targetPort: htpp/'), 'deploy'],
  ['a misspelt field', edit('s/replicas:/replica:/'), 'deploy'],
  ['a misspelt selector', edit('s/selector: { app: my-app/selector: { app: myapp/'), 'deploy'],
  [
    'a misspelt ConfigMap',
    edit('s/configMapRef: { name: my-app/configMapRef: { name: myapp/'),
    'deploy --self-contained',
  ],
  ['a missing tag', edit('s/nginx:1.27/nginx:9.99/'), 'deploy'],
  ['no tag', edit('s/nginx:1.27/nginx/'), 'deploy --fail-on advice'],
  ['a wrong indent', edit('s/^  replicas/   replicas/'), 'deploy'],
  ['a misspelt function', `sed -i 's/answers/anwsers/' checks/release.yaml`, 'checks'],
  ['a misspelt Deployment', `sed -i 's|deployment/my-app|deployment/myapp|' checks/release.yaml`, 'checks'],
  ['an empty folder', 'mkdir empty', 'empty'],
])('the report on the template of an application with %s is Chinese', (_slip, command, args) => {
  const start = initialWorld(readExerciseFolder(FOLDERS.get(OWN_APPLICATION)!.replace(/^lessons/, 'exercises')))
  const template = readFileSync(`${FOLDERS.get(OWN_APPLICATION)}/scene/app.yaml`, 'utf8')
  const files = `cat > deploy/app.yaml <<'END'\n${template}END\ncat > checks/release.yaml <<'END'\n${CHECK}\nEND`
  const [world, problems] = typeScript(start, `mkdir -p my-app/deploy my-app/checks; cd my-app\n${files}\n${command}`)
  expect(problems).toEqual([])
  expect(englishLines(shownFor(world, `kubefold check ${args}`))).toEqual([])
})
