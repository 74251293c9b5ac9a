/** How to ask each real program for the names of its options and subcommands. A program that lists all of them with `--help` needs no entry. */

export interface RealTool {
  /** Command lines that print the options. `man PAGE` reads a manual page. */
  readonly help: readonly string[]
  /** Its long options start with one hyphen, as in `find -name`. */
  readonly hasWords?: true
  /** Options that the help does not spell out. */
  readonly hidden?: readonly string[]
  /** Captures the names of subcommands in the help. */
  readonly subcommands?: RegExp
}

const each = (names: string, tool: (name: string) => RealTool): Record<string, RealTool> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, tool(name)]))

const BUILTINS = 'jobs mapfile printf read shopt trap type umask unalias unset wait'

const NEWER = [...'aBcm'].flatMap((own) => [...'aBcmt'].map((other) => `-newer${own}${other}`))

const OPENSSL = 'dgst ecparam genpkey genrsa pkey rand req rsa verify version x509'

export const REAL_TOOLS: Readonly<Record<string, RealTool>> = {
  ...each('iptables-restore iptables-save nc nginx pidof ping scp ssh top', (name) => ({
    help: [`${name} -h`, `man ${name}`],
  })),
  ...Object.fromEntries(BUILTINS.split(' ').map((name) => [`bash ${name}`, { help: [`bash -c help\t-s\t${name}`] }])),
  ...Object.fromEntries(
    OPENSSL.split(' ').map((name) => [`openssl ${name}`, { help: [`openssl ${name} -help`], hasWords: true }]),
  ),
  ...each('grep journalctl ss sudo tar wget', (name) => ({ help: [`${name} --help`, `man ${name}`] })),
  // Many subcommands accept the name of any digest or cipher as an option.
  openssl: { help: ['openssl dgst -list', 'openssl enc -list'], hasWords: true },
  awk: { help: ['gawk --help', 'mawk -W usage'] },
  curl: { help: ['curl --help all'] },
  dig: { help: ['dig -h', 'man dig'] },
  find: { help: ['find --help', 'man find'], hasWords: true, hidden: NEWER },
  iptables: { help: ['man iptables', 'man iptables-extensions'] },
  jq: { help: ['jq --help', 'man jq'] },
  // The images have a later version than Debian.
  'redis-cli': {
    help: ['redis-cli --help'],
    hidden: ['-t', '--keystats', '--keystats-samples', '--cursor', '--top', '--name'],
  },
  systemctl: { help: ['systemctl --help', 'man systemctl'], subcommands: /^ {2}([a-z][a-z-]+)/gm },
  tcpdump: { help: ['tcpdump --help', 'man tcpdump'] },
  yq: { help: ['yq --help'] },
}

/** Programs whose help lists subcommands, each with a help of its own. */
export const COMMAND_TREES: readonly string[] = ['helm', 'kubeadm']

/** Programs whose names are read from their Go module. */
export const GO_MODULES: Readonly<Record<string, string>> = {
  etcdctl: 'go.etcd.io/etcd/etcdctl/v3@v3.6.8',
  etcdutl: 'go.etcd.io/etcd/etcdutl/v3@v3.6.8',
}

/** Subcommands that no help lists: hidden ones, old names, and Docker's plugins. */
export const HIDDEN_SUBCOMMANDS: Readonly<Record<string, readonly string[]>> = {
  docker: ['buildx', 'compose'],
  helm: ['docs'],
  kubeadm: ['alpha'],
  systemctl: ['condreload', 'condrestart', 'condstop', 'force-reload', 'reload-or-try-restart'],
}
