/** The options of the tools that have no strict parser. ignored-options.ts reports all others. */

export interface ModelledOptions {
  /** Options that are implemented or would have no effect here. `-u root` matches an option only with that value. */
  readonly modelled: RegExp
  /** Options whose value is the next argument. */
  readonly withValue?: RegExp
  /** What an option looks like, if not everything that starts with a hyphen. */
  readonly option?: RegExp
  /** Whether everything from the first operand on belongs to another command. */
  readonly stopsAtOperand?: true
  /** Whether `-name` is one option instead of a group of letters. */
  readonly hasWords?: true
  /** The real tool's error for an option that it does not have; getopt's by default. */
  readonly invalid?: (option: string, command: string) => string
  /** The exit code of that error; 1 by default. */
  readonly code?: number
}

const NONE: ModelledOptions = { modelled: /^$/ }

const NONE_BEFORE_COMMAND: ModelledOptions = { ...NONE, stopsAtOperand: true }

const APT: ModelledOptions = {
  modelled: /^(-[yqf]+|--(yes|assume-yes|force-yes|quiet|no-install-recommends|allow-[a-z-]+))$/,
}

const MODPROBE: ModelledOptions = { modelled: /^(-[aqr]+|--remove)$/ }

/** Simulated keys and signatures have no algorithm, so any may be chosen. */
const openssl = (modelled: RegExp): ModelledOptions => ({
  modelled,
  withValue: /^-(subj|passin|passout|hmac)$/,
  hasWords: true,
  invalid: (option, command) =>
    `Unknown option: ${option}\nUse -help for summary.`.replace(/^/gm, `${command.slice(8)}: `),
})

const CONVERT_KEY = openssl(/^-(in|out|outform|pubin|pubout|noout)$/)

export const MODELLED_OPTIONS: Readonly<Record<string, ModelledOptions>> = {
  apk: { modelled: /^(-[qU]+|--(no-cache|update|update-cache|quiet))$/ },
  apt: APT,
  'apt-cache': { modelled: /^-q+$/ },
  'apt-get': APT,
  'apt-mark': { modelled: /^-q+$/ },
  arp: { modelled: /^-[an]+$/ },
  bridge: NONE,
  cfssl: { modelled: /^--?(ca|ca-key|config|profile|hostname|initca)(=|$)/ },
  cfssljson: { modelled: /^--?(bare)(=|$)/ },
  chroot: { ...NONE_BEFORE_COMMAND, code: 125 },
  clear: NONE,
  ctr: { modelled: /^--?(n|namespace|q|quiet|a|address|timeout|connect-timeout)(=|$)/ },
  dd: { modelled: /^(if|of|bs|count|status)=|^conv=(fsync|fdatasync)$|^[io]flag=(direct|d?sync)$/, option: /=|^-/ },
  dig: {
    modelled: /^(-[xt4]|\+(short|noall|answer|tcp|search))$/,
    option: /^[-+]./,
    invalid: (option) => `Invalid option: ${option}`,
  },
  dmesg: { modelled: /^(-T|--ctime)$/ },
  getent: { ...NONE, code: 64 },
  gpg: { modelled: /^(-o|--(dearmor|output|yes|batch|no-tty))$/ },
  history: NONE,
  ifconfig: { modelled: /^-a$/ },
  ip: { modelled: /^-(4|6|br|o|c)$/, stopsAtOperand: true },
  ipset: { modelled: /^-(L|n|name)$/ },
  killall: { modelled: /^-([qsgu]|\d+|[A-Z]{3,}\d?|-signal)$/ },
  lsmod: NONE,
  modprobe: MODPROBE,
  mysql: {
    modelled:
      /^(-[NsB]*([uhPDep]|$)|-V$|--(version|batch|silent|skip-column-names|user|host|port|database|execute|password)(=|$))/,
    withValue: /^(-[NsB]*[uhPDe]|--execute)$/,
  },
  nc: { modelled: /^-[zuvn]*(w\d*)?$/ },
  nproc: { modelled: /^--all$/ },
  nslookup: { modelled: /^-(q|qt|query|querytype|ty|type)=/i },
  'openssl dgst': openssl(/^-(md5|sha(1|256|512)|hex)$/),
  'openssl ecparam': openssl(/^-(out|genkey|name|noout)$/),
  'openssl genpkey': openssl(/^-(out|algorithm|pkeyopt|quiet)$/),
  'openssl genrsa': openssl(/^-(out)$/),
  'openssl pkey': CONVERT_KEY,
  'openssl rand': openssl(/^-(out|hex|base64)$/),
  'openssl req': openssl(
    /^-(md5|sha(1|256|512)|in|out|new|newkey|pkeyopt|x509|key|keyout|nodes|noenc|batch|days|subj|addext|config|extensions|reqexts|text|subject|verify|noout)$/,
  ),
  'openssl rsa': CONVERT_KEY,
  'openssl verify': openssl(/^-(CAfile)$/),
  'openssl version': openssl(/^-(v)$/),
  'openssl x509': openssl(
    /^-(md5|sha(1|256|512)|in|out|noout|text|subject|issuer|dates|startdate|enddate|serial|fingerprint|pubkey|ext|checkend|req|CA|CAkey|CAcreateserial|signkey|key|days|extfile|extensions)$/,
  ),
  pgrep: { modelled: /^-[fxlacgtuvGPU]+$/, code: 2 },
  pidof: NONE,
  pkill: { modelled: /^-([fxgtuvGPU]+|(?:sig)?(?:hup|int|quit|kill|term|usr[12])|\d+|[A-Z]{3,}\d?|-signal)$/ },
  printenv: { ...NONE, code: 2 },
  ps: { modelled: /^-([eAfw]*[opC]?|aux|-no-headers)$/ },
  psql: {
    modelled:
      /^(-[tAwWX]*([Uhpdcf]|$)|-V$|--(version|file|tuples-only|no-align|password|username|host|port|dbname|command|no-password|no-psqlrc)(=|$))/,
    withValue: /^(-[tAwWX]*[Uhpdcfv]|--command)$/,
  },
  'redis-cli': {
    modelled: /^(-[hpau]|-n 0|--user|--pass|--raw|--no-auth-warning)$/,
    withValue: /^(-[hpanu]|--(user|pass))$/,
    stopsAtOperand: true,
    invalid: (option) => `Unrecognized option or bad number of args for: '${option}'`,
  },
  rmmod: MODPROBE,
  route: { modelled: /^-(n|net|host)$/ },
  sleep: { ...NONE, option: /^-[^\d.]/ },
  sudo: {
    modelled: /^(-[EHinsS]+|(-u|--user) root|--(preserve-env|login|shell|non-interactive))$/,
    withValue: /^(-[ugCDhpRTU]|--(user|group|host|prompt))$/,
    stopsAtOperand: true,
  },
  swapoff: { modelled: /^(-a|--all)$/ },
  systemctl: {
    modelled:
      /^(-n\d*|--lines(=\d+)?|--now|--no-pager|-l|--full|-t\w*|--(type|state)(=.*)?|-a|--all|--failed|--no-legend|-q|--quiet|--system|--no-ask-password|--plain)$/,
  },
  telnet: NONE,
  time: { ...NONE_BEFORE_COMMAND, code: 125 },
  uptime: NONE,
  watch: { modelled: /^(-n|--interval)/, withValue: /^(-n|--interval)$/, stopsAtOperand: true },
  wget: {
    modelled:
      /^(-[qS4]*([OTUt].*)?|--(quiet|spider|no-check-certificate|server-response|no-cache|(header|post-data|timeout|tries|user-agent|output-document)(=.*)?))$/s,
    withValue: /^(-[qS4]*[OTUt]|--(header|post-data|user-agent))$/,
    code: 2,
  },
  whereis: { modelled: /^-b$/ },
  yes: NONE,
}
