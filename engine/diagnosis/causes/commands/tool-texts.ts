/** The texts of mistakes with the small tools, such as sed, jq and openssl. */

import type { MisuseText } from '../../text/cause-text.ts'

export type ToolMisuse =
  | 'sed-substitution'
  | 'jq-input'
  | 'jq-structure'
  | 'base64-input'
  | 'certificate-subject'
  | 'certificate-and-key-swapped'
  | 'certificate-of-other-key'
  | 'certificate-unreadable'
  | 'certificate-not-approved'
  | 'certificate-untrusted'
  | 'certificate-of-other-host'
  | 'unit-unknown'
  | 'container-id-required'
  | 'sql-no-database'
  | 'sql-unknown-table'
  | 'directory-operand'
  | 'etcd-certificates'
  | 'tool-subcommand'
  | 'tool-option'
  | 'empty-file'
  | 'variable-not-set'

export const TOOL_TEXTS: Readonly<Record<ToolMisuse, MisuseText>> = {
  'sed-substitution': () => ({
    en: [
      '`sed` cannot read the substitution. It needs exactly three separators, as in `s/OLD/NEW/`, and only flags such as `g` may follow them.',
      'Check the last separator, and put the expression in single quotes. If the text contains a slash, use another separator, as in `s#OLD#NEW#`.',
    ],
    'zh-cn': [
      '`sed` 无法解析这条替换命令。它应当恰好有三个分隔符，例如 `s/OLD/NEW/`，后面只能跟 `g` 这样的标志。',
      '检查最后一个分隔符，并用单引号把表达式括起来。如果文本中含有斜杠，请换一个分隔符，例如 `s#OLD#NEW#`。',
    ],
  }),
  'jq-input': () => ({
    en: [
      '`jq` reads only JSON, and its input is something else.',
      'Ask the command before it for JSON. For `kubectl get`, add `-o json`.',
    ],
    'zh-cn': [
      '`jq` 只能读取 JSON，而它的输入不是 JSON。',
      '让前一条命令输出 JSON。对于 `kubectl get`，请加上 `-o json`。',
    ],
  }),
  'jq-structure': () => ({
    en: [
      'The filter of `jq` does not fit the structure of its input.',
      'Look at the input with `jq .`. A list from kubectl has its objects under `.items[]`, and a single object has no `items`.',
    ],
    'zh-cn': [
      '`jq` 的过滤器与输入的结构不符。',
      '用 `jq .` 查看输入。kubectl 返回的列表把对象放在 `.items[]` 下，而单个对象没有 `items`。',
    ],
  }),
  'base64-input': () => ({
    en: [
      'The input of `base64 -d` is not a single value in base64.',
      "Print the input without decoding it. From a Secret, select one key, as in `-o jsonpath='{.data.KEY}'`. The `data` of a ConfigMap is not encoded.",
    ],
    'zh-cn': [
      '`base64 -d` 的输入不是单个 base64 值。',
      "先不解码，直接查看输入。对于 Secret，请只选取一个键，例如 `-o jsonpath='{.data.KEY}'`。ConfigMap 的 `data` 没有经过编码。",
    ],
  }),
  'certificate-subject': () => ({
    en: [
      'Each part of the subject must begin with a slash, including the first.',
      'Write it as in `-subj /O=GROUP/CN=NAME`.',
    ],
    'zh-cn': ['主体（subject）的每一部分都必须以斜杠开头，第一部分也不例外。', '请写成 `-subj /O=GROUP/CN=NAME`。'],
  }),
  'certificate-and-key-swapped': () => ({
    en: [
      'A private key was given in place of the certificate, or a certificate in place of the key.',
      'Give the certificate (`.crt`) to the flag for the certificate, and the private key (`.key`) to the flag for the key.',
    ],
    'zh-cn': [
      '该给证书的地方给了私钥，或者该给私钥的地方给了证书。',
      '把证书（`.crt`）传给证书参数，把私钥（`.key`）传给私钥参数。',
    ],
  }),
  'certificate-of-other-key': () => ({
    en: [
      'The certificate was issued for another private key.',
      'Use the key from which it was made. If you have generated the key again since then, make a new certificate too.',
    ],
    'zh-cn': [
      '这张证书是为另一把私钥签发的。',
      '请使用生成该证书时所用的私钥。如果之后重新生成过私钥，证书也要重新生成。',
    ],
  }),
  'certificate-unreadable': () => ({
    en: [
      'The file does not hold the certificate or the key that the command expects.',
      'Its first line says what it holds, as in `-----BEGIN CERTIFICATE-----`. A certificate request is not yet a certificate, and a value from the API needs `base64 -d` first.',
    ],
    'zh-cn': [
      '文件中没有命令所需的证书或私钥。',
      '文件的第一行说明了它的内容，例如 `-----BEGIN CERTIFICATE-----`。证书请求还不是证书，从 API 取得的值需要先用 `base64 -d` 解码。',
    ],
  }),
  'certificate-not-approved': ({ value }) => ({
    en: [
      `CertificateSigningRequest ${value} has not been approved, so it has no certificate yet.`,
      'Approve it with `kubectl certificate approve`, and then save the certificate again.',
    ],
    'zh-cn': [
      `CertificateSigningRequest ${value} 还没有被批准，所以还没有证书。`,
      '用 `kubectl certificate approve` 批准它，然后重新保存证书。',
    ],
  }),
  'certificate-untrusted': () => ({
    en: [
      'The server answered, but `curl` does not trust the signer of its certificate.',
      "Give `curl` the signer's certificate with `--cacert FILE`. If you did, check that file. The server may also present another certificate, which `curl -kv` shows.",
    ],
    'zh-cn': [
      '服务器有响应，但 `curl` 不信任其证书的签发者。',
      '用 `--cacert FILE` 把签发者的证书交给 `curl`。如果已经这样做了，请检查该文件。服务器也可能出示了另一张证书，可以用 `curl -kv` 查看。',
    ],
  }),
  'certificate-of-other-host': ({ value }) => ({
    en: [
      `The server's certificate is not valid for ${value}, which is the host in the URL.`,
      'Use a name that the certificate lists. `curl --resolve NAME:PORT:ADDRESS` sends that name to the address of your choice.',
    ],
    'zh-cn': [
      `服务器的证书对 URL 中的主机 ${value} 无效。`,
      '请使用证书中列出的名称。`curl --resolve NAME:PORT:ADDRESS` 可以把该名称指向你指定的地址。',
    ],
  }),
  'unit-unknown': ({ value }) => ({
    en: [
      `This machine has no systemd unit ${value}.`,
      'Check the spelling. The kubelet and the container runtime are units, but etcd and the other control plane components are static Pods.',
    ],
    'zh-cn': [
      `这台机器上没有 systemd 单元 ${value}。`,
      '请检查拼写。kubelet 和容器运行时是 systemd 单元，而 etcd 和其他控制平面组件是静态 Pod。',
    ],
  }),
  'container-id-required': ({ value }) => ({
    en: [
      `\`crictl\` takes the ID of a container, and no container on this node has the ID ${value}.`,
      'Take the ID from the first column of `crictl ps -a`. A restarted container has a new ID.',
    ],
    'zh-cn': [
      `\`crictl\` 需要容器的 ID，而这个节点上没有 ID 为 ${value} 的容器。`,
      '请使用 `crictl ps -a` 第一列中的 ID。容器重启后会有新的 ID。',
    ],
  }),
  'sql-no-database': () => ({
    en: [
      'The login worked, but the command does not say which database to use.',
      'Put its name after the options of `mysql`. The statement `SHOW DATABASES` lists the names.',
    ],
    'zh-cn': [
      '登录成功了，但命令没有指明使用哪个数据库。',
      '把数据库名称写在 `mysql` 的选项之后。语句 `SHOW DATABASES` 会列出所有名称。',
    ],
  }),
  'sql-unknown-table': ({ value }) => ({
    en: [
      `The server that answered has no table ${value}.`,
      '`SHOW TABLES` lists its tables. If you created this one earlier, check that this is the same server, and that its data is on a volume that outlives the Pod.',
    ],
    'zh-cn': [
      `作出响应的服务器上没有表 ${value}。`,
      '`SHOW TABLES` 会列出它的表。如果之前创建过这张表，请确认这是同一台服务器，并且数据所在的卷不会随 Pod 消失。',
    ],
  }),
  'directory-operand': ({ value }) => ({
    en: [
      `${value} is a directory, and by default the command handles only files.`,
      'Name a file in it, which you can find with `ls`. `cp`, `rm` and `grep` take a whole directory with `-r`.',
    ],
    'zh-cn': [
      `${value} 是目录，而该命令默认只处理文件。`,
      '请指定其中的文件，可以用 `ls` 查看。`cp`、`rm` 和 `grep` 加上 `-r` 后可以处理整个目录。',
    ],
  }),
  'etcd-certificates': () => ({
    en: [
      'etcd and its client must verify each other with TLS, and that failed. Most likely, `etcdctl` was not given the right certificates.',
      'Use an `https://` endpoint, and pass `--cacert`, `--cert` and `--key`. With kubeadm, the files are in `/etc/kubernetes/pki/etcd`.',
    ],
    'zh-cn': [
      'etcd 和客户端必须通过 TLS 互相验证，而验证失败了。最可能的原因是 `etcdctl` 没有拿到正确的证书。',
      '请使用 `https://` 端点，并传入 `--cacert`、`--cert` 和 `--key`。在 kubeadm 集群中，这些文件位于 `/etc/kubernetes/pki/etcd`。',
    ],
  }),
  'tool-subcommand': ({ value }) => ({
    en: [`The command has no subcommand ${value}.`, 'Put `--help` in its place to list the subcommands.'],
    'zh-cn': [`该命令没有子命令 ${value}。`, '把它换成 `--help` 可以列出所有子命令。'],
  }),
  'tool-option': ({ value }) => ({
    en: [
      `${value} does not know one of the options on this line.`,
      'Check the option that its message names. Upper and lower case differ.',
    ],
    'zh-cn': [`${value} 不认识这一行中的某个选项。`, '请核对它的报错中提到的选项，注意区分大小写。'],
  }),
  'empty-file': ({ value }) => ({
    en: [
      `The file ${value} is empty. \`>\` creates a file even if its command prints nothing.`,
      'Run the command that wrote the file without `>`, to see what it prints. Then write the file again.',
    ],
    'zh-cn': [
      `文件 ${value} 是空的。即使命令没有任何输出，\`>\` 也会创建文件。`,
      '去掉 `>` 再运行写入该文件的命令，看看它输出什么，然后重新写入文件。',
    ],
  }),
  'variable-not-set': () => ({
    en: [
      '`printenv` was asked for a variable that is not set there.',
      '`printenv` without a name lists all variables. A container gets its variables when it starts, so it lacks those that were added later.',
    ],
    'zh-cn': [
      '`printenv` 要查的变量在那里没有设置。',
      '不带名称的 `printenv` 会列出所有变量。容器在启动时获得变量，所以之后添加的变量不在其中。',
    ],
  }),
}
