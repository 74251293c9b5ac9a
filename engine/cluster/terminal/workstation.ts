/**
 * The user's workstation: its identity, local commands such as `history`, and hints for programs that are
 * not installed.
 *
 * Left out: the workstation's processes, disks and packages.
 */

import { hostname, type Identity, type IdentityCommand, id, uname, whoami } from '../../images/identity.ts'
import { type Command, simpleCommand, wrapperCommand } from '../../shell/command.ts'
import { lazyCommand, lazyTool } from '../../shell/commands/lazy-tools.ts'
import type { ProcessSearch } from '../../shell/commands/process-search.ts'
import { type Bilingual, bilingual } from '../../std/bilingual.ts'
import { getOwn } from '../../std/own.ts'
import { lazyPart } from '../../std/part.ts'
import { sortedEntries } from '../../std/sorted.ts'
import { isReplayingWith } from '../earlier-session.ts'
import type { World } from '../world.ts'
import type { Terminal } from './terminal.ts'

const remoteCopy = lazyPart<typeof import('../../shell/commands/scp.ts')>('extras')

const searches = lazyPart<typeof import('../../shell/commands/process-search.ts')>('extras')

const NAME = 'learner'
const HOST = 'desk'

const CLEAR = '\u001b[2J\u001b[3J\u001b[H'

const PROMPT = /^\S*[$#] /

/** The command history, oldest first. */
const historyOf = ({ printed }: Terminal): string =>
  sortedEntries(printed)
    .filter(([, { stream, text }]) => stream === 'typed' && PROMPT.test(text) && !text.endsWith('^C\n'))
    .map(([, { text }], index) => `${String(index + 1).padStart(5)}  ${text.replace(PROMPT, '')}`)
    .join('')

const ACCOUNTS: Readonly<Record<string, string>> = {
  '/etc/hosts': `127.0.1.1 ${HOST}`,
  '/etc/passwd': `root:x:0:0\n${NAME}:x:1000:1000`,
  '/etc/group': `root:x:0\n${NAME}:x:1000`,
}

const IDENTITY: Identity = {
  hostname: HOST,
  user: { uid: 1000, gid: 1000, groups: [1000] },
  kernelVersion: () => '6.12.0',
  read: (path) => getOwn(ACCOUNTS, path),
}

/** The wrapper script of a Java project would download the build tool, and then run it. */
const BUILD_WRAPPERS: Readonly<Record<string, string>> = { './gradlew': 'gradle', './mvnw': 'mvn' }

export function buildWrapperNamed(name: string): Command | undefined {
  const tool = getOwn(BUILD_WRAPPERS, name)
  return tool ? wrapperCommand(({ argv }) => ({ runs: { argv: [tool, ...argv.slice(1)] } }), '') : undefined
}

const identityCommand = (about: string, print: IdentityCommand): Command =>
  simpleCommand(({ argv }) => print(IDENTITY, argv), about)

export function workstationCommands(terminal: Terminal, world: World): Readonly<Record<string, Command>> {
  const jobSearch = (name: ProcessSearch): Command =>
    lazyCommand(() => searches().processSearch(name, !isReplayingWith(world, 'unsignalled-jobs')))
  return {
    cfssl: lazyTool('cfssl'),
    cfssljson: lazyTool('cfssljson'),
    clear: simpleCommand(() => ({ out: CLEAR }), 'Clear the screen.'),
    history: simpleCommand(() => ({ out: historyOf(terminal) }), 'Show the command history.'),
    killall: jobSearch('killall'),
    kustomize: lazyTool('kustomize'),
    nohup: lazyTool('nohup'),
    pgrep: jobSearch('pgrep'),
    pkill: jobSearch('pkill'),
    openssl: lazyTool(isReplayingWith(world, 'lenient-subjects') ? 'lenientOpenssl' : 'openssl'),
    scp: lazyCommand(() => remoteCopy().scp),
    tree: lazyTool('tree'),
    hostname: identityCommand('Print the host name.', hostname),
    id: identityCommand('Print the user and group IDs.', id),
    uname: identityCommand('Print system information.', uname),
    whoami: identityCommand('Print the user name.', whoami),
  }
}

const ON_NODES = bilingual('Run this on a node: ssh NODE', '请在节点上运行：ssh NODE')
const NO_PACKAGES = bilingual(
  'Packages cannot be installed. Run `help` to list the available commands.',
  '这里无法安装软件包。`help` 会列出可用的命令。',
)
const NO_CLUSTERS = bilingual('A cluster is already running: kubectl get nodes', '集群已在运行：kubectl get nodes')

const NO_LANGUAGES = bilingual(
  'Go on with the next step. If this command would have made files, `docker build` uses placeholders for them.',
  '请继续下一步。如果这条命令本应生成文件，`docker build` 会使用占位文件。',
)
const NO_GIT = bilingual(
  'To bring the files of a repository, download it on your own computer. Then drop its folder or zip file on the page, or start with `kubefold shell --files DIR`.',
  '要使用仓库中的文件，请先下载到你的电脑，再把文件夹或 zip 文件拖到页面上，或运行 `kubefold shell --files DIR`。',
)

/** Compilers, interpreters and package managers. */
const LANGUAGE_TOOLS =
  'bundle cargo composer dotnet gcc go gradle jar java javac make mvn ng node npm npx pip pip3 pnpm python python3 ruby yarn'

/** Arguments with which a program only describes itself. */
const VERSION_OR_HELP = /^(?:-[vVh]|-{0,2}version|--info)$|^help\b|--?help\b/

/** Remembers where the user tried to run one of them. */
export function withSkippedProgram(world: World, name: string, args: readonly string[], directory: string): World {
  if (hintForMissingCommand(name) !== NO_LANGUAGES || VERSION_OR_HELP.test(args.join(' '))) return world
  const others = (world.skippedPrograms ?? []).filter((one) => one.directory !== directory)
  return { ...world, skippedPrograms: [...others, { name, directory }] }
}

export const isNodeProgram = (name: string): boolean => hintForMissingCommand(name) === ON_NODES

/** Hints for missing programs. */
const HINTS: readonly (readonly [advice: Bilingual, programs: string])[] = [
  [NO_PACKAGES, 'apk apt apt-get brew choco dnf snap yum'],
  [NO_CLUSTERS, 'kubeadm'],
  [
    ON_NODES,
    'bridge conntrack crictl ctr dmesg etcdctl etcdutl free ip ipset iptables iptables-save ipvsadm journalctl lsof modprobe netstat nft nsenter ps reboot shutdown ss sysctl systemctl tcpdump top',
  ],
  [NO_LANGUAGES, LANGUAGE_TOOLS],
  [NO_GIT, 'git'],
  [
    bilingual(
      'Build each image with `docker build -t NAME DIRECTORY`, and run it in the cluster.',
      '请用 `docker build -t NAME DIRECTORY` 构建每个镜像，然后在集群中运行。',
    ),
    'docker-compose',
  ],
  [
    bilingual(
      'To send many requests: `while true; do curl -s URL; done`',
      '要发送大量请求：`while true; do curl -s URL; done`',
    ),
    'ab hey siege wrk',
  ],
  [
    bilingual(
      'Run `curl URL`, or in the playground enter the address in the Browser tab.',
      '请运行 `curl URL`，或在练习场的“浏览器”标签页中输入地址。',
    ),
    'open xdg-open',
  ],
  [
    bilingual(
      '`kubectl config get-contexts`, `kubectl config use-context`',
      '请使用 `kubectl config get-contexts` 和 `kubectl config use-context`',
    ),
    'kubectx',
  ],
  [
    bilingual(
      '`kubectl config set-context --current --namespace=NAME`',
      '请使用 `kubectl config set-context --current --namespace=NAME`',
    ),
    'kubens',
  ],
  [bilingual('`kubectl logs -f -l LABEL=VALUE --prefix`', '请使用 `kubectl logs -f -l LABEL=VALUE --prefix`'), 'stern'],
  [bilingual('`watch kubectl get pods` shows what changes', '请使用 `watch kubectl get pods`'), 'k9s'],
  [
    bilingual(
      '`help` lists the commands; `COMMAND --help` describes one.',
      '`help` 会列出可用的命令，`COMMAND --help` 会说明命令的用法。',
    ),
    'man',
  ],
]

export const hintForMissingCommand = (name: string): Bilingual | undefined =>
  HINTS.find(([, programs]) => programs.split(' ').includes(name))?.[0]
