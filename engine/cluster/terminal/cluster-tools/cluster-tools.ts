/**
 * minikube, kind, k3d, k3s and MicroK8s, with which tutorials start a cluster. kubefold does not model them, but says
 * what to do instead of each of their commands. In the preset `laptop`, a command succeeds if its goal is met.
 *
 * There, the commands that create a cluster ignore their options, and those that load an image or open a tunnel have
 * nothing to do. Enabling an add-on succeeds if the cluster has it, and `default-storageclass` creates the class
 * `standard` again. `minikube ip` and `minikube service` print addresses, and `minikube kubectl`, `ssh` and `image build`
 * run the simulated tools. Any other command exits with 1. In other presets, every command exits with 127.
 */

import { type Command, wrapperCommand } from '../../../shell/command.ts'
import { type Bilingual, bilingual, joinBilingual } from '../../../std/bilingual.ts'
import { raiseRefusal } from '../../../std/notice.ts'
import { sortedKeys } from '../../../std/sorted.ts'
import { START_LAPTOP } from '../../presets/how-to-start.ts'
import type { World } from '../../world.ts'
import { enableAdvice, listAdvice, NO_DASHBOARD } from './add-on-advice.ts'
import { ipAdvice, serviceAdvice, tunnelAdvice } from './address-advice.ts'
import { type Advice, instead } from './advice.ts'

interface Call {
  readonly world: World
  /** The operands after the subcommand. */
  readonly operands: readonly string[]
  /** The arguments, including flags, after the last word of the subcommand. */
  readonly rest: readonly string[]
  /** The value of -n, which is a namespace for `service` and a node for `ssh`. */
  readonly scope: string | undefined
}

const MAX_NAMED_NODES = 6

function running({ world }: Call): Advice {
  const nodes = sortedKeys(world.machines)
  const names =
    nodes.length > MAX_NAMED_NODES
      ? bilingual(`${nodes.length} nodes`, `它有 ${nodes.length} 个节点。`)
      : bilingual(`the nodes ${nodes.join(', ')}`, `它的节点是 ${nodes.join('、')}。`)
  const cluster = bilingual(
    `A cluster${nodes.length > 0 ? ` with ${names.en}` : ''} is already running, and kubectl uses it.`,
    `集群已在运行，kubectl 正在使用它。${nodes.length > 0 ? names['zh-cn'] : ''}`,
  )
  return { text: cluster, output: '' }
}

function start(call: Call): Advice {
  const ports = call.world.isLaptop
    ? bilingual(
        ' localhost has the ports 80 and 443 of its Ingress controller, every node port, and the ports of LoadBalancer Services.',
        'localhost 上开放了 Ingress 控制器的 80 和 443 端口、所有节点端口，以及 LoadBalancer 类型 Service 的端口。',
      )
    : ''
  const ignored =
    call.rest.length > 0
      ? joinBilingual(bilingual(' The options of this command have no effect.', '这条命令的选项不起作用。'), ports)
      : ''
  return { text: joinBilingual(running(call).text, ignored), output: '' }
}

const stop = (): Advice => ({
  text: bilingual(
    'The cluster keeps running. For a new one, choose "More" and then "Start over" in the playground, or start `kubefold shell` again.',
    '集群会继续运行。如需新集群，请在练习场的“更多”菜单中选择“重新开始”，或重新运行 `kubefold shell`。',
  ),
})

const images = ({ world }: Call): Advice =>
  world.isLaptop
    ? {
        text: bilingual(
          'Every node already has the images that you build with `docker build`, and pulls any other.',
          '每个节点都已有你用 `docker build` 构建的镜像，其他镜像则会自动拉取。',
        ),
        output: '',
      }
    : {
        text: bilingual(
          `The nodes pull their images. Name yours learner/NAME with \`docker tag\` and push it with \`docker push\`. For nodes that share your images, ${START_LAPTOP.en}.`,
          `节点会自行拉取镜像。请用 \`docker tag\` 把你的镜像命名为 learner/NAME，再用 \`docker push\` 推送。如需共享镜像的节点，请${START_LAPTOP['zh-cn']}。`,
        ),
      }

function ssh({ world, scope, rest }: Call): Advice {
  const nodes = sortedKeys(world.machines)
  const node = nodes.find((name) => name === scope) ?? nodes[0] ?? 'NODE'
  const advice = instead('ssh', node, ...rest.filter((word) => word !== '--'))
  const cordoned = nodes.filter((name) => name !== node).join(' ')
  const others = bilingual(
    ` Each node has its own files. For a hostPath volume, keep new Pods on this node: run \`kubectl cordon ${cordoned}\` on the workstation.`,
    `每个节点都有自己的文件。使用 hostPath 卷时，请在工作站上运行 \`kubectl cordon ${cordoned}\`，让新的 Pod 留在这个节点上。`,
  )
  return nodes.length > 1 && nodes.length <= MAX_NAMED_NODES
    ? { ...advice, text: joinBilingual(advice.text, others) }
    : advice
}

const withoutSeparator = (args: readonly string[]): readonly string[] =>
  args.includes('--') && args.indexOf('--') < 2 ? args.toSpliced(args.indexOf('--'), 1) : args

/** By the words that follow the name of the tool. The first match applies. */
const SUBCOMMANDS: readonly (readonly [words: RegExp, advise: (call: Call) => Advice])[] = [
  [/^(?:start|create cluster|cluster (?:create|start))\b/, start],
  [/^(?:stop|delete(?: clusters?)?|pause|reset|cluster (?:delete|stop))\b/, stop],
  [/^(?:status|get clusters|cluster list|profile|update-context|export kubeconfig|kubeconfig merge)\b/, running],
  [/^(?:get nodes|node list)\b/, () => instead('kubectl', 'get', 'nodes')],
  [
    /^node\b/,
    () => ({
      text: bilingual(
        'The number of nodes is fixed. For another, start with another preset, such as six-nodes.',
        '节点数量是固定的。如需其他数量，请换用其他预设，例如 six-nodes。',
      ),
    }),
  ],
  [/^config set\b/, start],
  [/^(?:get kubeconfig|kubeconfig get|config)\b/, () => instead('kubectl', 'config', 'view', '--raw')],
  [/^version\b/, () => instead('kubectl', 'version')],
  [/^(?:docker-env|podman-env|load|image (?:load|import)|cache add)\b/, images],
  [/^image build\b/, ({ rest }) => instead('docker', 'build', ...rest)],
  [/^image (?:ls|list)\b/, () => instead('docker', 'images')],
  [/^(?:addons )?enable(?= )/, ({ world, operands }) => enableAdvice(world, operands)],
  [
    /^(?:addons )?disable\b/,
    () => ({
      text: bilingual(
        'The add-on stays installed. To remove it, delete its objects with kubectl.',
        '插件仍然保持安装。要移除它，请用 kubectl 删除它的对象。',
      ),
    }),
  ],
  [/^addons\b/, ({ world }) => listAdvice(world)],
  [/^ip\b/, ({ world }) => ipAdvice(world)],
  [/^service\b/, ({ world, operands, scope }) => serviceAdvice(world, operands[0], scope ?? 'default')],
  [/^tunnel\b/, ({ world }) => tunnelAdvice(world)],
  [/^dashboard\b/, () => ({ text: NO_DASHBOARD })],
  [/^ssh(?!-)\b/, ssh],
  [
    /^(?:mount|cp)\b/,
    () => ({
      text: bilingual(
        'Copy files to a node with `scp FILE NODE:PATH`.',
        '请用 `scp FILE NODE:PATH` 把文件复制到节点。',
      ),
    }),
  ],
  [
    /^logs\b/,
    () => ({
      text: bilingual(
        'For the log of a kubelet, run `ssh NODE journalctl -u kubelet`.',
        '要查看 kubelet 的日志，请运行 `ssh NODE journalctl -u kubelet`。',
      ),
    }),
  ],
]

const VALUE_FLAGS = ['-p', '--profile', '-n', '--namespace', '--node', '--name', '--format']

/** Separates the flags that select a cluster, a namespace or a node from the other arguments. */
function parse(args: readonly string[]): Pick<Call, 'rest' | 'scope'> {
  const rest: string[] = []
  let scope: string | undefined
  for (let index = 0; index < args.length; index++) {
    const word = args[index]!
    if (word === '--') return { rest: [...rest, ...args.slice(index)], scope }
    const [flag = '', attached] = word.split('=')
    if (!VALUE_FLAGS.includes(flag)) rest.push(word)
    else {
      const value = attached ?? args[++index]
      if (['-n', '--namespace', '--node'].includes(flag)) scope = value
    }
  }
  return { rest, scope }
}

function adviceFor(world: World, [tool = '', ...given]: readonly string[]): Advice {
  // MicroK8s also installs its subcommands as programs, such as `microk8s.kubectl`.
  const args = [...tool.split('/').at(-1)!.split('.').slice(1), ...given]
  const { rest, scope } = parse(args)
  const client = /^(kubectl|helm)3?$/.exec(rest[0] ?? '')?.[1]
  if (client) {
    const own = args.slice(args.indexOf(rest[0]!) + 1)
    return { ...instead(client), equivalent: [client, ...withoutSeparator(own)] }
  }
  const words = rest.filter((word) => !word.startsWith('-'))
  for (const [pattern, advise] of SUBCOMMANDS) {
    const matched = pattern.exec(words.join(' '))?.[0].split(' ')
    if (!matched) continue
    const after = rest.slice(rest.indexOf(matched.at(-1)!) + 1)
    return advise({ world, scope, rest: after, operands: words.slice(matched.length) })
  }
  return { text: running({ world, scope, rest, operands: words }).text }
}

/** The hint after the notice that the program is not modelled. */
export const clusterToolHint = (world: World, argv: readonly string[]): Bilingual => adviceFor(world, argv).text

export const clusterToolCommand = (ctx: { readonly world: World }, language: keyof Bilingual = 'en'): Command =>
  wrapperCommand(({ argv }) => {
    const { text, output, equivalent } = adviceFor(ctx.world, argv)
    if (equivalent) return { runs: { argv: equivalent } }
    if (output === undefined)
      return { stderr: raiseRefusal(`${argv[0]}: kubefold does not model this program\n${text[language]}\n`), exit: 1 }
    // The output of `docker-env` is meant for `eval`.
    const comment = argv.some((word) => word.endsWith('-env')) ? '# ' : ''
    return { stdout: output || `${comment}${text[language]}\n`, exit: 0 }
  }, 'Says what to do in this cluster instead.')
