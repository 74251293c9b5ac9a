/**
 * Walks every tool of the workstation, a node and the database images. No tool may deny an option or a subcommand that the
 * real tool has, and none may accept an unknown option in silence.
 */
import { describe, expect, test } from 'vitest'
import { cluster, clusterFrom } from '../../engine/index.ts'
import { findCommand } from '../../engine/kubectl/find-command.ts'
import { parseFlags } from '../../engine/kubectl/flags.ts'
import { ROOT as KUBECTL } from '../../engine/kubectl/kubectl.ts'
import { isRuleOption } from '../../engine/node/programs/tools/iptables/parse-rule.ts'
import generated from '../../engine/shell/options/real-names.generated.json' with { type: 'json' }
import { realOptions, realSubcommands } from '../../engine/shell/options/real-names.ts'
import kubectlNames from '../data/kubectl-names.generated.json' with { type: 'json' }

const DENIAL =
  /(unrecognized|unknown|invalid|illegal) (shorthand )?(option|flag|predicate|command|subcommand)|is unknown/i

const ready = cluster({ nodes: 1 })
ready.run('kubectl run cache --image=redis; kubectl run db --image=postgres --env=POSTGRES_PASSWORD=x')
ready.run('kubectl wait --for=condition=Ready pod --all --timeout=2m')

const quote = (text) => `'${text.replaceAll("'", "'\\''")}'`

const PLACES = {
  workstation: (script) => script,
  node: (script) => `ssh -n node-1 -- ${quote(script)}`,
  redis: (script) => `kubectl exec cache -- sh -c ${quote(script)}`,
  postgres: (script) => `kubectl exec db -- sh -c ${quote(script)}`,
}

/** What each command line prints first. One that would wait or go on for ever is ended. */
function outputsOf(place, lines) {
  const batches = Array.from({ length: Math.ceil(lines.length / 50) }, (_, at) => lines.slice(at * 50, at * 50 + 50))
  return batches.flatMap((batch) => {
    const script = batch.map((line) => `timeout 0.3 ${line} </dev/null 2>&1 | head -n 3; echo '<end>'`).join('; ')
    const outputs = clusterFrom(ready.world()).run(PLACES[place](script)).out.split('<end>\n').slice(0, -1)
    expect(outputs, batch[outputs.length]).toHaveLength(batch.length)
    return batch.map((line, at) => ({ line, output: outputs[at] }))
  })
}

const words = (text) => text.trim().split(/\s+/)

const TOOLS = {
  workstation: words(ready.run('help --all').out.replace(/ .*/g, '')),
  node: words(ready.run('ssh node-1 ls /usr/bin').out),
  redis: ['redis-cli'],
  postgres: ['psql'],
}

/** The commands of a tool that have options of their own, such as `helm install`. */
const commandsOf = (tool) => [
  ...new Set([tool, ...Object.keys(generated.options).filter((key) => key.startsWith(`${tool} `))]),
]

/** Without those of the commands above it. A match's options are unknown to the real iptables too until `-m` names the match. */
const ownOptions = (command, names = generated) =>
  (realOptions(command, names) ?? [])
    .filter((option) => !realOptions(command.replace(/ ?\S+$/, ''), names)?.includes(option))
    .filter((option) => command !== 'iptables' || !isRuleOption(option))

/** These take any argument as an operand, or are builtins under another name. */
const WITHOUT_OPTIONS = words('echo exit expr false help printf pwd test true')

/** kubectl declares every real flag, and `why` is kubefold's own command, so both can call a flag unknown. */
const KNOWS_ALL_OPTIONS = /^(k|kubectl|why) /

/** The node runs the same code as the workstation for the shared commands, except for ls. */
const isRepeated = (place, tool) => place === 'node' && tool !== 'ls' && TOOLS.workstation.includes(tool)

describe.each(Object.keys(PLACES))('%s', (place) => {
  const tools = TOOLS[place].filter((tool) => !WITHOUT_OPTIONS.includes(tool) && !isRepeated(place, tool))

  test('no real option is denied', () => {
    const lines = tools
      .flatMap(commandsOf)
      .flatMap((command) => ownOptions(command).map((option) => `${command} ${quote(option)}`))
      .map((line) => line.replace(/^bash (.*)/, (_all, builtin) => `bash -c ${quote(builtin)}`))
      .map((line) => line.replace(/^iptables /, 'iptables -C OUTPUT '))
    expect(lines.length).toBeGreaterThan(20)
    expect(outputsOf(place, lines).filter(({ output }) => DENIAL.test(output))).toEqual([])
  }, 120_000)

  test('an unknown option is reported, and denied only if the real options are known', () => {
    const commands = tools.flatMap((tool) => (tool === 'bash' ? [tool] : commandsOf(tool)))
    const results = outputsOf(
      place,
      commands.map((command) => `${command} --zzz-nonsense`),
    )
    expect(results.filter(({ output }) => !/zzz-nonsense|kubefold|usage/i.test(output))).toEqual([])
    const unlisted = results.filter(({ line }, at) => !realOptions(commands[at]) && !KNOWS_ALL_OPTIONS.test(line))
    expect(unlisted.filter(({ output }) => DENIAL.test(output))).toEqual([])
  }, 120_000)
})

/** These stop the node, and with it the rest of a batch. engine/node/host/power.long.test.ts runs them. */
const ENDS_SESSION = ['systemctl poweroff', 'systemctl reboot']

test.each([
  ['workstation', /^(helm|podman|docker)\b/],
  ['node', /^(kubeadm|etcdctl|etcdutl|systemctl)\b/],
  ['redis', /^redis\b/],
])(
  'no real subcommand is denied: %s',
  (place, pattern) => {
    const lines = Object.keys(generated.subcommands)
      .filter((command) => pattern.test(command))
      .flatMap((command) => realSubcommands(command)!.map((name) => `${command.replace('redis', 'redis-cli')} ${name}`))
      .filter((line) => !ENDS_SESSION.includes(line))
    expect(lines.length).toBeGreaterThan(50)
    expect(outputsOf(place, lines).filter(({ output }) => DENIAL.test(output))).toEqual([])
  },
  120_000,
)

test('kubectl declares every real subcommand and flag', () => {
  const paths = Object.entries(kubectlNames.subcommands).flatMap(([path, names]) =>
    words(names).map((name) => `${path} ${name}`),
  )
  expect(paths.length).toBeGreaterThan(100)
  const missing = paths
    .filter((path) => path !== 'kubectl help')
    .flatMap((path) => {
      const found = findCommand(words(path).slice(1), KUBECTL)
      if (found.args.length > 0) return path
      const unknown = [...ownOptions('kubectl', kubectlNames), ...ownOptions(path, kubectlNames)].filter(
        (option) => parseFlags(found.flags, [option]).unknown,
      )
      return unknown.map((option) => `${path} ${option}`)
    })
  expect(missing).toEqual([])
})
