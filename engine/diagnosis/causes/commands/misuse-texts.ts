/** The texts of mistakes in the use of the shell, kubectl, kustomize and Helm. */

import type { MisuseText } from '../../text/cause-text.ts'
import { DOCKER_TEXTS, type DockerMisuse } from './docker-texts.ts'
import { TOOL_TEXTS, type ToolMisuse } from './tool-texts.ts'

/** Mistakes in the use of a tool. Each has at most one value, such as the word that is wrong. */
export type Misuse =
  | DockerMisuse
  | ToolMisuse
  | 'copied-prompt'
  | 'typographic-dash'
  | 'typographic-quote'
  | 'missing-space'
  | 'extra-space'
  | 'empty-variable'
  | 'jsonpath-empty'
  | 'placeholder'
  | 'shell-syntax'
  | 'not-executable'
  | 'kubectl-omitted'
  | 'verb-omitted'
  | 'single-dash'
  | 'flag-without-value'
  | 'flag-value'
  | 'flag-required'
  | 'type-required'
  | 'type-twice'
  | 'type-as-pod-name'
  | 'name-required'
  | 'too-many-names'
  | 'name-with-all-namespaces'
  | 'file-flag-required'
  | 'create-pod'
  | 'run-replicas'
  | 'rm-without-attach'
  | 'image-reference'
  | 'exec-without-dashes'
  | 'exec-without-command'
  | 'exec-quoted-command'
  | 'ports-required'
  | 'expose-without-port'
  | 'expose-without-selector'
  | 'not-scalable'
  | 'no-rollout'
  | 'no-earlier-revision'
  | 'no-such-revision'
  | 'rollout-paused'
  | 'set-image-pair'
  | 'label-exists'
  | 'pair-required'
  | 'label-value'
  | 'taint-format'
  | 'patch-required'
  | 'patch-syntax'
  | 'patch-is-list'
  | 'patch-not-applicable'
  | 'patch-value-type'
  | 'patch-needs-merge'
  | 'edit-not-saved'
  | 'not-modelled'
  | 'subcommand-required'
  | 'label-selector'
  | 'field-selector'
  | 'custom-columns'
  | 'sort-path'
  | 'flag-rule'
  | 'taint-absent'
  | 'job-source'
  | 'jsonpath-syntax'
  | 'explain-field'
  | 'wait-condition'
  | 'service-port-required'
  | 'not-exposable'
  | 'negative-replicas'
  | 'role-incomplete'
  | 'service-account-format'
  | 'ingress-rule'
  | 'protected-namespace'
  | 'file-not-in-container'
  | 'run-image-not-pulled'
  | 'namespace-mismatch'
  | 'manifest-without-name'
  | 'no-objects-in-file'
  | 'no-manifests-in-folder'
  | 'no-kustomization'
  | 'kustomization-as-manifest'
  | 'kustomize-patch-target'
  | 'kustomize-duplicate'
  | 'kustomize-field'
  | 'file-on-node'
  | 'program-on-node'
  | 'type-not-expected'
  | 'helm-chart-not-listed'
  | 'not-a-manifest'
  | 'no-credentials'
  | 'header-unquoted'
  | 'kustomize-file-argument'
  | 'helm-extra-argument'
  | 'helm-value-unread'
  | 'helm-arguments'
  | 'helm-repository'
  | 'helm-not-a-chart'
  | 'helm-name-in-use'
  | 'helm-not-installed'
  | 'helm-foreign-object'
  | 'helm-nil-value'
  | 'helm-template'
  | 'helm-invalid-yaml'
  | 'helm-dependencies'
  | 'claim-not-expandable'
  | 'claim-not-shrinkable'
  | 'several-budgets'
  | 'annotations-too-long'
  | 'apply-generate-name'
  | 'rollout-on-delete'
  | 'helm-hook-order'
  | 'helm-scope'
  | 'helm-named-template'
  | 'helm-dash-in-key'
  | 'helm-argument-type'
  | 'unquoted-string'
  | 'undeclared-field'
  | 'helm-release-name'
  | 'helm-set-syntax'
  | 'kustomize-outside-root'
  | 'kustomize-merge-target'
  | 'kustomize-generator-exists'
  | 'kustomize-patch-path'
  | 'kustomize-patch-entry'
  | 'cp-without-tar'
  | 'job-generated-selector'
  | 'helm-other-release'
  | 'helm-kube-version'
  | 'helm-reused-values'
  | 'helm-rolled-back'
  | 'progress-deadline'
  | 'min-ready-seconds'
  | 'patch-merge-key'
  | 'duplicate-entries'
  | 'lookup-search-domains'
  | 'lookup-partial-name'
  | 'ping-service'
  | 'login-refused'

export const MISUSE_TEXTS: Readonly<Record<Misuse, MisuseText>> = {
  ...DOCKER_TEXTS,
  ...TOOL_TEXTS,
  'copied-prompt': () => ({
    en: [
      'The line starts with `$`, which is the prompt in the text that you copied and not part of the command.',
      'Type the line without the `$`.',
    ],
    'zh-cn': ['这一行以 `$` 开头，它是所复制文本中的提示符，不是命令的一部分。', '去掉 `$` 后重新输入。'],
  }),
  'typographic-dash': ({ value }) => ({
    en: [
      `${value} starts with a typographic dash, as in text copied from a web page, so it is not read as a flag.`,
      'Type it again with plain hyphens: `-` before a letter, `--` before a word.',
    ],
    'zh-cn': [
      `${value} 以排版用的破折号开头（常见于从网页复制的文本），所以没有被当作参数。`,
      '用普通连字符重新输入：字母前用 `-`，单词前用 `--`。',
    ],
  }),
  'typographic-quote': ({ value }) => ({
    en: [
      `The line contains the typographic quotation mark ${value}, which the shell passes on as an ordinary character.`,
      'Type the quotation marks again as plain `"` or `\'`.',
    ],
    'zh-cn': [`这一行含有排版用的引号 ${value}，Shell 会把它当作普通字符。`, '改用普通的 `"` 或 `\'`。'],
  }),
  'missing-space': ({ value }) => ({
    en: [`A space is missing, so ${value} was read as one word.`, `Write ${value}.`],
    'zh-cn': [`少了一个空格，所以 ${value} 被当成了一个单词。`, `请写成 ${value}。`],
  }),
  'extra-space': ({ value }) => ({
    en: [
      `A space has split ${value}, so the command got its parts as separate words.`,
      `Write ${value} without spaces.`,
    ],
    'zh-cn': [`${value} 被空格拆开了，命令收到的是几个独立的单词。`, `请写成 ${value}，中间不要有空格。`],
  }),
  'empty-variable': ({ value }) => ({
    en: [
      `The variable ${value} is empty in this terminal, so the shell replaced it with nothing.`,
      'Run the line that sets it, in this terminal. If it is a variable of a container, put the script in single quotes.',
    ],
    'zh-cn': [
      `变量 ${value} 在这个终端中是空的，所以 Shell 把它替换成了空内容。`,
      '请在这个终端中运行给它赋值的那一行。如果它是容器中的变量，请用单引号把脚本括起来。',
    ],
  }),
  'jsonpath-empty': () => ({
    en: [
      'The JSONPath expression found no value. kubectl prints nothing for a field that does not exist, and field names are case-sensitive.',
      'Compare the path with the output of `-o yaml`. For a list of objects, begin it with `.items[*]`.',
    ],
    'zh-cn': [
      'JSONPath 表达式没有找到任何值。字段不存在时 kubectl 不会输出内容，而且字段名区分大小写。',
      '请对照 `-o yaml` 的输出检查路径。对于对象列表，路径要以 `.items[*]` 开头。',
    ],
  }),
  placeholder: ({ value }) => ({
    en: [
      `${value} is a placeholder, and the shell takes its \`<\` and \`>\` for redirections.`,
      'Replace it with the real value, without the angle brackets.',
    ],
    'zh-cn': [`${value} 是占位符，Shell 会把其中的 \`<\` 和 \`>\` 当作重定向。`, '把它替换为实际的值，不要带尖括号。'],
  }),
  'shell-syntax': () => ({
    en: [
      'The shell cannot parse the line, so nothing in it has run.',
      'Put quotes around text that contains characters such as `(`, `)`, `<`, `>`, `;` or `&`.',
    ],
    'zh-cn': [
      'Shell 无法解析这一行，所以其中的命令都没有运行。',
      '给含有 `(`、`)`、`<`、`>`、`;` 或 `&` 等字符的文本加上引号。',
    ],
  }),
  'not-executable': ({ value }) => ({
    en: [`The file ${value} is not executable.`, 'Run `chmod +x FILE`, or start it with `sh FILE`.'],
    'zh-cn': [`文件 ${value} 没有执行权限。`, '运行 `chmod +x FILE`，或用 `sh FILE` 启动它。'],
  }),
  'kubectl-omitted': ({ value }) => ({
    en: [`${value} is a subcommand of kubectl, not a program.`, 'Put `kubectl` at the start of the line.'],
    'zh-cn': [`${value} 是 kubectl 的子命令，不是程序。`, '在行首加上 `kubectl`。'],
  }),
  'verb-omitted': ({ value }) => ({
    en: [
      `${value} is a resource type, and kubectl needs a subcommand before it that says what to do.`,
      'Put `get`, `describe` or another subcommand first, as in `kubectl get pods`.',
    ],
    'zh-cn': [
      `${value} 是资源类型，kubectl 需要在它前面有一个表示操作的子命令。`,
      '先写 `get`、`describe` 等子命令，例如 `kubectl get pods`。',
    ],
  }),
  'single-dash': ({ value }) => ({
    en: [
      `${value} has one hyphen, so kubectl reads it as a flag of one letter.`,
      'Write two hyphens before a flag that is a word.',
    ],
    'zh-cn': [`${value} 只有一个连字符，kubectl 会把它当作单字母参数。`, '单词形式的参数前要写两个连字符。'],
  }),
  'flag-without-value': ({ value }) => ({
    en: [`The flag ${value} needs a value, and none follows it.`, 'Write the value after the flag.'],
    'zh-cn': [`参数 ${value} 需要一个值，但它后面没有值。`, '在参数后写上值。'],
  }),
  'flag-value': ({ value }) => ({
    en: [
      `The value of the flag ${value} has the wrong form.`,
      'Look up the form with `--help`. A count is a whole number, and a duration has a unit, as in `30s`.',
    ],
    'zh-cn': [`参数 ${value} 的值格式不对。`, '用 `--help` 查看格式。数量是整数，时长要带单位，例如 `30s`。'],
  }),
  'flag-required': ({ command, value }) => ({
    en: [`${command} needs the flag ${value}.`, 'Add it with its value, in the form `--NAME=VALUE`.'],
    'zh-cn': [`${command} 需要参数 ${value}。`, '以 `--NAME=VALUE` 的形式加上该参数和它的值。'],
  }),
  'type-required': ({ command }) => ({
    en: [
      `${command} needs to be told the type of resource.`,
      'Add a type, and for one object its name, as in `deployment web`.',
    ],
    'zh-cn': [`${command} 需要知道资源类型。`, '加上类型；针对单个对象时再加上名称，例如 `deployment web`。'],
  }),
  'type-twice': ({ command }) => ({
    en: [
      `The arguments of ${command} mix the forms \`TYPE NAME\` and \`TYPE/NAME\`.`,
      'Use one form only, as in `pod web` or `pod/web`.',
    ],
    'zh-cn': [
      `${command} 的参数混用了 \`TYPE NAME\` 和 \`TYPE/NAME\` 两种形式。`,
      '只用一种形式，例如 `pod web` 或 `pod/web`。',
    ],
  }),
  'type-as-pod-name': ({ command, value }) => ({
    en: [
      `${command} takes its first argument for the name of a Pod, and here that is a resource type.`,
      `Join the type and the name with a slash: ${value}.`,
    ],
    'zh-cn': [`${command} 把第一个参数当作 Pod 的名称，而这里写的是资源类型。`, `用斜杠连接类型和名称：${value}。`],
  }),
  'name-required': ({ command }) => ({
    en: [`${command} needs the name of an object, and none is given.`, 'Add the name. `--help` shows where it goes.'],
    'zh-cn': [`${command} 需要对象的名称，但没有给出。`, '加上名称。`--help` 会显示它的位置。'],
  }),
  'too-many-names': ({ command, value }) => ({
    en: [
      `${command} takes one name, but ${value} words on the line are not flags.`,
      'Give one name. Check for a missing flag name, and put quotes around a value with a space or `*`.',
    ],
    'zh-cn': [
      `${command} 只接受一个名称，但这一行有 ${value} 个词不是参数。`,
      '只给一个名称。检查是否漏写了参数名，并给含有空格或 `*` 的值加上引号。',
    ],
  }),
  'name-with-all-namespaces': () => ({
    en: [
      'A name is unique only within a namespace, so it cannot be combined with `-A`.',
      'Use `-n NAMESPACE`, or list with `-A` and no name.',
    ],
    'zh-cn': ['名称只在命名空间内唯一，所以不能与 `-A` 同时使用。', '使用 `-n NAMESPACE`，或用 `-A` 列出且不带名称。'],
  }),
  'file-flag-required': ({ command }) => ({
    en: [
      `${command} reads a manifest from the file that follows \`-f\`, and takes no other arguments.`,
      'Write `-f FILE`, or `-k DIRECTORY` for a kustomization.',
    ],
    'zh-cn': [
      `${command} 从 \`-f\` 后面的文件读取清单，不接受其他位置参数。`,
      '写成 `-f FILE`；对于 kustomization，写成 `-k DIRECTORY`。',
    ],
  }),
  'create-pod': () => ({
    en: ['`kubectl create` has no subcommand for Pods.', 'Use `kubectl run NAME --image=IMAGE`.'],
    'zh-cn': ['`kubectl create` 没有用于 Pod 的子命令。', '使用 `kubectl run NAME --image=IMAGE`。'],
  }),
  'run-replicas': () => ({
    en: [
      '`kubectl run` creates a single Pod, so it has no `--replicas`.',
      'Use `kubectl create deployment NAME --image=IMAGE --replicas=COUNT`.',
    ],
    'zh-cn': [
      '`kubectl run` 只创建一个 Pod，所以没有 `--replicas`。',
      '使用 `kubectl create deployment NAME --image=IMAGE --replicas=COUNT`。',
    ],
  }),
  'rm-without-attach': () => ({
    en: [
      '`--rm` deletes the Pod when you leave it, so it needs a session that is attached to the Pod.',
      'Add `-it`, or leave out `--rm`.',
    ],
    'zh-cn': ['`--rm` 会在你退出时删除 Pod，所以需要挂接到该 Pod 的会话。', '加上 `-it`，或去掉 `--rm`。'],
  }),
  'image-reference': ({ value }) => ({
    en: [
      `${value} is not a valid image name.`,
      'Write `NAME` or `NAME:TAG`, with the name in lower case and no spaces.',
    ],
    'zh-cn': [`${value} 不是合法的镜像名称。`, '写成 `NAME` 或 `NAME:TAG`，名称用小写且不含空格。'],
  }),
  'exec-without-dashes': () => ({
    en: [
      '`kubectl exec` needs `--` between its own arguments and the command for the container.',
      'Write `kubectl exec POD -- COMMAND`.',
    ],
    'zh-cn': [
      '`kubectl exec` 需要用 `--` 分隔它自己的参数和要在容器中运行的命令。',
      '写成 `kubectl exec POD -- COMMAND`。',
    ],
  }),
  'exec-without-command': () => ({
    en: ['`kubectl exec` needs a command to run in the container.', 'For a shell, write `kubectl exec -it POD -- sh`.'],
    'zh-cn': ['`kubectl exec` 需要一条在容器中运行的命令。', '要打开 Shell，写成 `kubectl exec -it POD -- sh`。'],
  }),
  'exec-quoted-command': ({ value }) => ({
    en: [
      `The quotes make ${value} and its arguments one word, so the container looks for a program with that whole name.`,
      'Leave out the quotes, or write `-- sh -c "COMMAND"`.',
    ],
    'zh-cn': [
      `引号使 ${value} 及其参数成为一个词，容器会把整个字符串当作程序名来查找。`,
      '去掉引号，或写成 `-- sh -c "COMMAND"`。',
    ],
  }),
  'ports-required': () => ({
    en: [
      '`kubectl port-forward` needs an object and a port.',
      'Write `kubectl port-forward TYPE/NAME LOCAL_PORT:REMOTE_PORT`.',
    ],
    'zh-cn': [
      '`kubectl port-forward` 需要对象和端口。',
      '写成 `kubectl port-forward TYPE/NAME LOCAL_PORT:REMOTE_PORT`。',
    ],
  }),
  'expose-without-port': () => ({
    en: [
      'The containers declare no port, so `kubectl expose` does not know which port the Service should have.',
      'Add `--port=PORT`, and `--target-port` if the program listens on another one.',
    ],
    'zh-cn': [
      '容器没有声明端口，所以 `kubectl expose` 不知道 Service 该用哪个端口。',
      '加上 `--port=PORT`；如果程序监听的是其他端口，再加上 `--target-port`。',
    ],
  }),
  'expose-without-selector': () => ({
    en: ['The Pod has no labels, so a Service cannot select it.', 'Add one first: `kubectl label pod NAME app=NAME`.'],
    'zh-cn': ['该 Pod 没有标签，所以 Service 无法选择它。', '先添加标签：`kubectl label pod NAME app=NAME`。'],
  }),
  'not-scalable': () => ({
    en: [
      'This kind of object has no number of replicas, so it cannot be scaled.',
      'Scale a Deployment, a StatefulSet or a ReplicaSet.',
    ],
    'zh-cn': ['这类对象没有副本数，所以无法扩缩。', '对 Deployment、StatefulSet 或 ReplicaSet 进行扩缩。'],
  }),
  'no-rollout': ({ command }) => ({
    en: [`${command} does not work on this kind of object.`, 'Name a Deployment, as in `deployment/NAME`.'],
    'zh-cn': [`${command} 不适用于这类对象。`, '指定一个 Deployment，例如 `deployment/NAME`。'],
  }),
  'no-earlier-revision': ({ value }) => ({
    en: [
      `${value} has no earlier revision to go back to.`,
      'Change the Pod template directly, for example with `kubectl set image`.',
    ],
    'zh-cn': [`${value} 没有可回滚到的更早修订版本。`, '直接修改 Pod 模板，例如使用 `kubectl set image`。'],
  }),
  'no-such-revision': ({ value }) => ({
    en: [
      `The history has no revision ${value}.`,
      'List the revisions with `kubectl rollout history` or `helm history`.',
    ],
    'zh-cn': [`历史记录中没有修订版本 ${value}。`, '用 `kubectl rollout history` 或 `helm history` 列出修订版本。'],
  }),
  'rollout-paused': ({ command }) => ({
    en: [
      `The Deployment is paused, so ${command} cannot start a rollout.`,
      'Run `kubectl rollout resume deployment/NAME` first.',
    ],
    'zh-cn': [
      `该 Deployment 已暂停，所以 ${command} 无法开始上线。`,
      '先运行 `kubectl rollout resume deployment/NAME`。',
    ],
  }),
  'set-image-pair': () => ({
    en: [
      '`kubectl set image` needs the name of the container as well as the image.',
      'Write `kubectl set image deployment/NAME CONTAINER=IMAGE`.',
    ],
    'zh-cn': [
      '`kubectl set image` 除了镜像，还需要容器的名称。',
      '写成 `kubectl set image deployment/NAME CONTAINER=IMAGE`。',
    ],
  }),
  'label-exists': ({ command, value }) => ({
    en: [`The key ${value} already has a value, and ${command} does not replace one by default.`, 'Add `--overwrite`.'],
    'zh-cn': [`键 ${value} 已经有值，${command} 默认不会替换它。`, '加上 `--overwrite`。'],
  }),
  'pair-required': ({ command }) => ({
    en: [`${command} needs a key and a value that are joined by \`=\`.`, 'Write `KEY=VALUE`, without spaces.'],
    'zh-cn': [`${command} 需要用 \`=\` 连接的键和值。`, '写成 `KEY=VALUE`，不要带空格。'],
  }),
  'label-value': ({ value }) => ({
    en: [
      `${value} is not a valid label.`,
      'Use at most 63 letters, digits, `-`, `_` and `.` in the value, with a letter or a digit at each end.',
    ],
    'zh-cn': [`${value} 不是合法的标签。`, '值最多 63 个字符，只含字母、数字、`-`、`_` 和 `.`，且首尾为字母或数字。'],
  }),
  'taint-format': () => ({
    en: [
      'The taint does not have the form `KEY=VALUE:EFFECT`.',
      'End it with `:NoSchedule`, `:PreferNoSchedule` or `:NoExecute`. A final `-` removes a taint.',
    ],
    'zh-cn': [
      '污点不符合 `KEY=VALUE:EFFECT` 的格式。',
      '以 `:NoSchedule`、`:PreferNoSchedule` 或 `:NoExecute` 结尾。末尾加 `-` 表示删除污点。',
    ],
  }),
  'patch-required': () => ({
    en: [
      '`kubectl patch` needs the patch after `-p`.',
      'Write it in single quotes, as in `-p \'{"spec":{"replicas":2}}\'`.',
    ],
    'zh-cn': [
      '`kubectl patch` 需要在 `-p` 后给出补丁。',
      '把补丁写在单引号中，例如 `-p \'{"spec":{"replicas":2}}\'`。',
    ],
  }),
  'patch-syntax': () => ({
    en: [
      'The patch is not valid JSON as it arrives from the shell.',
      'Put the patch in single quotes and its keys in double quotes, and close every brace: `-p \'{"spec":{"replicas":2}}\'`.',
    ],
    'zh-cn': [
      '经 Shell 处理后的补丁不是合法的 JSON。',
      '整个补丁用单引号，键用双引号，并闭合所有花括号：`-p \'{"spec":{"replicas":2}}\'`。',
    ],
  }),
  'patch-is-list': () => ({
    en: [
      'The patch is a list of operations, which is a JSON Patch, but it was sent as a merge patch.',
      'Add `--type=json`.',
    ],
    'zh-cn': ['该补丁是操作列表，即 JSON Patch，却被当作合并补丁发送。', '加上 `--type=json`。'],
  }),
  'patch-not-applicable': () => ({
    en: [
      'An operation of the JSON Patch cannot be applied to the object.',
      'Compare each `path` with `kubectl get -o yaml`. `remove` needs the field to exist, and `add` needs its parent.',
    ],
    'zh-cn': [
      'JSON Patch 中有一个操作无法应用到该对象。',
      '对照 `kubectl get -o yaml` 检查每个 `path`。`remove` 要求字段存在，`add` 要求其父级存在。',
    ],
  }),
  'patch-value-type': () => ({
    en: [
      'A value in the change has another type than its field.',
      'Write numbers and booleans without quotes, and text with them. `kubectl explain` shows the type of a field.',
    ],
    'zh-cn': [
      '变更中有一个值的类型与其字段不符。',
      '数字和布尔值不加引号，文本要加引号。`kubectl explain` 会显示字段的类型。',
    ],
  }),
  'patch-needs-merge': () => ({
    en: [
      'Custom resources do not support the strategic merge patch that kubectl sends by default.',
      'Add `--type=merge`.',
    ],
    'zh-cn': ['定制资源不支持 kubectl 默认发送的策略合并补丁。', '加上 `--type=merge`。'],
  }),
  'edit-not-saved': ({ value }) => ({
    en: [
      'The edited object was not valid, so nothing has changed.',
      `Your version is in ${value}. Correct it there and apply it, or edit the object again.`,
    ],
    'zh-cn': ['编辑后的对象不合法，所以没有任何改变。', `你的版本保存在 ${value}。改正后应用它，或重新编辑对象。`],
  }),
  'not-modelled': ({ command }) => ({
    en: [
      `kubefold does not model the program ${command}, which a real machine may have.`,
      '`help` lists the commands of this terminal.',
    ],
    'zh-cn': [`kubefold 没有模拟程序 ${command}，真实的机器上可能有它。`, '`help` 会列出此终端的命令。'],
  }),
  'subcommand-required': ({ command }) => ({
    en: [`${command} needs a subcommand.`, 'Add one of those under "Available Commands" in its output.'],
    'zh-cn': [`${command} 需要一个子命令。`, '加上其输出中 “Available Commands” 下的某一个。'],
  }),
  'label-selector': ({ value }) => ({
    en: [`${value} is not a valid label selector.`, 'Write `KEY=VALUE`, and separate several with commas.'],
    'zh-cn': [`${value} 不是合法的标签选择算符。`, '写成 `KEY=VALUE`，多个条件用逗号分隔。'],
  }),
  'custom-columns': ({ value }) => ({
    en: [
      `The column ${value} does not say which field it shows.`,
      'Give each column a heading and a path, as in `NAME:.metadata.name,NODE:.spec.nodeName`.',
    ],
    'zh-cn': [
      `列 ${value} 没有说明要显示哪个字段。`,
      '请为每一列写上标题和路径，例如 `NAME:.metadata.name,NODE:.spec.nodeName`。',
    ],
  }),
  'sort-path': ({ value }) => ({
    en: [
      `\`--sort-by\` takes the path of a field, and ${value} is not one.`,
      'Look up the path with `-o yaml`. To sort by age, write `--sort-by=.metadata.creationTimestamp`.',
    ],
    'zh-cn': [
      `\`--sort-by\` 需要字段的路径，而 ${value} 不是路径。`,
      '可以用 `-o yaml` 查看路径。按创建时间排序时，写成 `--sort-by=.metadata.creationTimestamp`。',
    ],
  }),
  'flag-rule': ({ command, value }) => ({
    en: [
      `The flags of ${command} break one of its rules, which its message states: ${value}.`,
      'Correct the flags that the rule names. `--help` shows examples.',
    ],
    'zh-cn': [
      `${command} 的参数违反了它的一条规则，报错中写明了这条规则：${value}。`,
      '请改正规则中提到的参数。`--help` 会给出示例。',
    ],
  }),
  'taint-absent': ({ value }) => ({
    en: [
      `The node has no taint ${value} to remove.`,
      '`kubectl describe node` lists the taints of each node. The key and the effect must both match.',
    ],
    'zh-cn': [
      `该节点上没有可以移除的污点 ${value}。`,
      '`kubectl describe node` 会列出各节点的污点。键和效果都必须一致。',
    ],
  }),
  'job-source': ({ value }) => ({
    en: ['`--from` needs the type of the object before its name.', `Write ${value}.`],
    'zh-cn': ['`--from` 需要在名称前写上对象的类型。', `请写成 ${value}。`],
  }),
  'field-selector': ({ value }) => ({
    en: [
      `${value} is not a field that \`--field-selector\` can select for this resource type.`,
      'For a label, use `-l`. Every type supports `metadata.name`.',
    ],
    'zh-cn': [
      `对于这种资源类型，\`--field-selector\` 不能选择字段 ${value}。`,
      '选择标签请用 `-l`。所有类型都支持 `metadata.name`。',
    ],
  }),
  'jsonpath-syntax': () => ({
    en: [
      'The JSONPath expression is not valid as it arrives from the shell.',
      "Put it in single quotes and close every brace: `-o jsonpath='{.metadata.name}'`.",
    ],
    'zh-cn': [
      '经 Shell 处理后的 JSONPath 表达式不合法。',
      "把它写在单引号中并闭合所有花括号：`-o jsonpath='{.metadata.name}'`。",
    ],
  }),
  'explain-field': ({ value }) => ({
    en: [
      `There is no field ${value} at that place in the schema.`,
      'Run `kubectl explain` on the path before it, which lists the fields.',
    ],
    'zh-cn': [`模式中的该位置没有字段 ${value}。`, '对它前面的路径运行 `kubectl explain`，即可列出各字段。'],
  }),
  'wait-condition': () => ({
    en: [
      '`kubectl wait` does not understand what to wait for.',
      'Write `--for=condition=Ready`, `--for=delete` or `--for=jsonpath=...`.',
    ],
    'zh-cn': [
      '`kubectl wait` 不知道要等待什么。',
      '写成 `--for=condition=Ready`、`--for=delete` 或 `--for=jsonpath=...`。',
    ],
  }),
  'service-port-required': ({ command }) => ({
    en: [`${command} needs the port of the Service.`, 'Add `--tcp=PORT:TARGET_PORT`.'],
    'zh-cn': [`${command} 需要 Service 的端口。`, '加上 `--tcp=PORT:TARGET_PORT`。'],
  }),
  'not-exposable': ({ value }) => ({
    en: [
      `A ${value} cannot be exposed with \`kubectl expose\`.`,
      'Expose a Pod or a Deployment, or write a Service with a selector for the Pods.',
    ],
    'zh-cn': [
      `${value} 不能用 \`kubectl expose\` 暴露。`,
      '暴露 Pod 或 Deployment，或编写一个用选择算符选中这些 Pod 的 Service。',
    ],
  }),
  'negative-replicas': () => ({
    en: ['The number of replicas cannot be negative.', '`--replicas` takes the new total, which is 0 or more.'],
    'zh-cn': ['副本数不能为负。', '`--replicas` 的值是新的总数，不小于 0。'],
  }),
  'role-incomplete': ({ value }) => ({
    en: [`A role needs at least one ${value}.`, 'Give both, as in `--verb=get,list --resource=pods`.'],
    'zh-cn': [`角色至少需要一个 ${value}。`, '两者都要给出，例如 `--verb=get,list --resource=pods`。'],
  }),
  'service-account-format': () => ({
    en: [
      'The value of `--serviceaccount` lacks the namespace or the name.',
      'Write `--serviceaccount=NAMESPACE:NAME`.',
    ],
    'zh-cn': ['`--serviceaccount` 的值缺少命名空间或名称。', '写成 `--serviceaccount=NAMESPACE:NAME`。'],
  }),
  'ingress-rule': ({ value }) => ({
    en: [
      `The rule ${value} does not have the form that \`kubectl create ingress\` needs.`,
      'Write `--rule="HOST/PATH=SERVICE:PORT"`.',
    ],
    'zh-cn': [
      `规则 ${value} 不符合 \`kubectl create ingress\` 要求的格式。`,
      '写成 `--rule="HOST/PATH=SERVICE:PORT"`。',
    ],
  }),
  'protected-namespace': ({ value }) => ({
    en: [`Kubernetes needs the namespace ${value}, so it cannot be deleted.`, 'Delete the objects in it instead.'],
    'zh-cn': [`Kubernetes 需要命名空间 ${value}，所以它不能被删除。`, '改为删除其中的对象。'],
  }),
  'file-not-in-container': ({ value }) => ({
    en: [
      `The container has no file or directory ${value}.`,
      'Look at its files with `kubectl exec POD -- ls DIRECTORY`. It does not see those of your terminal.',
    ],
    'zh-cn': [
      `容器中没有文件或目录 ${value}。`,
      '用 `kubectl exec POD -- ls DIRECTORY` 查看它的文件。容器看不到你终端里的文件。',
    ],
  }),
  'run-image-not-pulled': ({ value }) => ({
    en: [
      `The Pod of \`kubectl run\` never started, because the image ${value} could not be pulled.`,
      'Check the name and the tag of the image.',
    ],
    'zh-cn': [`镜像 ${value} 拉取失败，所以 \`kubectl run\` 的 Pod 始终没有启动。`, '检查镜像的名称和标签。'],
  }),
  'namespace-mismatch': ({ value }) => ({
    en: [
      `The manifest names the namespace ${value}, and the command names another one.`,
      'Leave out `-n`, or change `metadata.namespace` in the manifest.',
    ],
    'zh-cn': [
      `清单指定的命名空间是 ${value}，而命令指定了另一个。`,
      '去掉 `-n`，或修改清单中的 `metadata.namespace`。',
    ],
  }),
  'manifest-without-name': () => ({
    en: ['An object in the manifest has no `metadata.name`.', 'Add `name`, indented under `metadata`.'],
    'zh-cn': ['清单中有对象缺少 `metadata.name`。', '添加 `name`，并缩进到 `metadata` 之下。'],
  }),
  'no-objects-in-file': ({ command }) => ({
    en: [
      `The input of ${command} contains no object.`,
      'Check with `cat` that the file has been saved and is not empty.',
    ],
    'zh-cn': [`${command} 的输入中没有任何对象。`, '用 `cat` 确认文件已保存且不为空。'],
  }),
  'no-manifests-in-folder': ({ value }) => ({
    en: [
      `The directory ${value} has no file that ends in \`.yaml\`, \`.yml\` or \`.json\`.`,
      'Name the directory that has the manifests, or add `-R` to include subdirectories.',
    ],
    'zh-cn': [
      `目录 ${value} 中没有以 \`.yaml\`、\`.yml\` 或 \`.json\` 结尾的文件。`,
      '指定含有清单的目录，或加上 `-R` 以包含子目录。',
    ],
  }),
  'no-kustomization': ({ value }) => ({
    en: [
      `The directory ${value} has no \`kustomization.yaml\`.`,
      'Name the directory that has one. For plain manifests, use `-f`.',
    ],
    'zh-cn': [`目录 ${value} 中没有 \`kustomization.yaml\`。`, '指定含有该文件的目录。普通清单请使用 `-f`。'],
  }),
  'kustomization-as-manifest': () => ({
    en: [
      '`kustomization.yaml` is an input of kustomize, and `-f` treats it as a Kubernetes object.',
      'Use `-k DIRECTORY` instead of `-f`.',
    ],
    'zh-cn': [
      '`kustomization.yaml` 是 kustomize 的输入，而 `-f` 把它当作 Kubernetes 对象。',
      '用 `-k DIRECTORY` 代替 `-f`。',
    ],
  }),
  'kustomize-patch-target': ({ value }) => ({
    en: [
      `A patch is for ${value}, which is not among the resources of the kustomization.`,
      'Give the patch the same `kind`, `metadata.name` and namespace as the object in the base.',
    ],
    'zh-cn': [
      `有一个补丁针对 ${value}，但它不在 kustomization 的资源之中。`,
      '让补丁的 `kind`、`metadata.name` 和命名空间与 base 中的对象一致。',
    ],
  }),
  'kustomize-duplicate': ({ value }) => ({
    en: [
      `The kustomization includes ${value} twice.`,
      'List it once under `resources`. A file that changes it belongs under `patches`.',
    ],
    'zh-cn': [
      `kustomization 两次包含了 ${value}。`,
      '在 `resources` 下只列一次。用于修改它的文件应放在 `patches` 下。',
    ],
  }),
  'kustomize-field': ({ value }) => ({
    en: [`\`kustomization.yaml\` has the unknown field ${value}.`, 'Check its spelling and its indentation.'],
    'zh-cn': [`\`kustomization.yaml\` 含有未知字段 ${value}。`, '检查它的拼写和缩进。'],
  }),
  'file-on-node': ({ value }) => ({
    en: [
      `That path does not exist where the command ran, but it does on node ${value}.`,
      `If you meant that one, run the command on ${value} with \`ssh\`.`,
    ],
    'zh-cn': [
      `运行命令的机器上没有该路径，但节点 ${value} 上有。`,
      `如果指的是它，请通过 \`ssh\` 在 ${value} 上运行命令。`,
    ],
  }),
  'program-on-node': ({ command }) => ({
    en: [
      `In kubefold, ${command} is available on the nodes, and this terminal is on your workstation.`,
      'Put `ssh` and the name of a node before the command, or log in with `ssh NODE` first.',
    ],
    'zh-cn': [
      `在 kubefold 中，${command} 要在节点上运行，而这个终端在你的工作站上。`,
      '请在命令前加上 `ssh` 和节点名称，或者先用 `ssh NODE` 登录。',
    ],
  }),
  'type-not-expected': ({ command, value }) => ({
    en: [
      `${command} took ${value} for the name of an object, because it already knows the type.`,
      `Leave out ${value}.`,
    ],
    'zh-cn': [`${command} 已经知道对象的类型，所以把 ${value} 当成了对象的名称。`, `请去掉 ${value}。`],
  }),
  'helm-chart-not-listed': ({ value }) => ({
    en: [
      `The repository has no chart ${value}, or not in that version.`,
      '`helm search repo --versions` lists its charts.',
    ],
    'zh-cn': [
      `仓库中没有 Chart ${value}，或者没有所要的版本。`,
      '`helm search repo --versions` 会列出仓库中的 Chart。',
    ],
  }),
  'not-a-manifest': ({ value }) => ({
    en: [
      `${value} has no \`apiVersion\`, \`kind\` or \`metadata\`, so it is not a whole Kubernetes object.`,
      'If it is a patch, use `kubectl patch TYPE NAME --patch-file FILE`. If it holds the values of a chart, give it to Helm with `-f`. Otherwise, add the missing fields.',
    ],
    'zh-cn': [
      `${value} 没有 \`apiVersion\`、\`kind\` 和 \`metadata\`，所以不是完整的 Kubernetes 对象。`,
      '如果它是补丁，请使用 `kubectl patch TYPE NAME --patch-file FILE`。如果它是 Chart 的值，请用 `-f` 传给 Helm。否则请补上缺少的字段。',
    ],
  }),
  'no-credentials': () => ({
    en: [
      'kubectl has no credentials for the user of this context, so it asked for a user name.',
      'Compare the column `AUTHINFO` of `kubectl config get-contexts` with `kubectl config get-users`. Correct the name, or add the user with `kubectl config set-credentials`.',
    ],
    'zh-cn': [
      'kubectl 没有当前上下文中用户的凭据，所以要求输入用户名。',
      '对比 `kubectl config get-contexts` 的 `AUTHINFO` 列和 `kubectl config get-users` 的输出。改正名称，或用 `kubectl config set-credentials` 添加该用户。',
    ],
  }),
  'header-unquoted': ({ value }) => ({
    en: [
      `The header ${value} has no quotes, so its value was read as another URL.`,
      "Put the whole header in quotes, as in `-H 'Host: shop.example'`.",
    ],
    'zh-cn': [
      `请求头 ${value} 没有加引号，所以它的值被当成了另一个 URL。`,
      "用引号把整个请求头括起来，例如 `-H 'Host: shop.example'`。",
    ],
  }),
  'kustomize-file-argument': ({ value }) => ({
    en: [
      `Kustomize builds a directory, and ${value} is a file.`,
      'Name the directory that holds `kustomization.yaml`. For a plain manifest, use `-f`.',
    ],
    'zh-cn': [
      `Kustomize 构建的是目录，而 ${value} 是文件。`,
      '请指定 `kustomization.yaml` 所在的目录。普通清单请使用 `-f`。',
    ],
  }),
  'helm-extra-argument': ({ command, value }) => ({
    en: [
      `${command} takes only a release and a chart, so ${value} is left over.`,
      'Put `-f` before a file of values, `--set` before each `KEY=VALUE`, and quotes around a value with a space.',
    ],
    'zh-cn': [
      `${command} 只接受 Release 和 Chart 两个参数，所以 ${value} 是多余的。`,
      '在值文件前加 `-f`，在每个 `KEY=VALUE` 前加 `--set`，并给含空格的值加上引号。',
    ],
  }),
  'helm-value-unread': ({ command, value }) => ({
    en: [
      `No template of the chart reads the value ${value}, so Helm has ignored it.`,
      `Compare ${command} with \`helm show values CHART\`, and upgrade the release with the name that the chart uses.`,
    ],
    'zh-cn': [
      `Chart 中没有任何模板读取值 ${value}，所以 Helm 忽略了它。`,
      `对比 ${command} 和 \`helm show values CHART\` 的输出，再用 Chart 实际使用的名称升级该 Release。`,
    ],
  }),
  'helm-arguments': ({ command }) => ({
    en: [
      `${command} has been given too few or too many arguments.`,
      '`--help` lists them. To install, write `helm install RELEASE CHART`.',
    ],
    'zh-cn': [`${command} 的参数过少或过多。`, '`--help` 会列出参数。安装时写成 `helm install RELEASE CHART`。'],
  }),
  'helm-repository': ({ value }) => ({
    en: [
      `Helm knows no chart repository named ${value}.`,
      'Check the name with `helm repo list`. For a chart in a directory, start the path with `./`.',
    ],
    'zh-cn': [
      `Helm 中没有名为 ${value} 的 Chart 仓库。`,
      '用 `helm repo list` 核对名称。对于目录中的 Chart，路径以 `./` 开头。',
    ],
  }),
  'helm-not-a-chart': () => ({
    en: [
      'The argument for the chart is not a directory with a `Chart.yaml`.',
      'Name the release first and then the directory of the chart: `helm install RELEASE ./CHART`.',
    ],
    'zh-cn': [
      '表示 Chart 的参数不是含有 `Chart.yaml` 的目录。',
      '先写 Release 名称，再写 Chart 目录：`helm install RELEASE ./CHART`。',
    ],
  }),
  'helm-name-in-use': () => ({
    en: [
      'A Helm release with this name already exists in the namespace.',
      'Use `helm upgrade` to change it, or choose another name.',
    ],
    'zh-cn': ['该命名空间中已有同名的 Helm Release。', '用 `helm upgrade` 修改它，或换一个名称。'],
  }),
  'helm-not-installed': ({ value }) => ({
    en: [`There is no release ${value} to upgrade in this namespace.`, 'Use `helm install`, or add `--install`.'],
    'zh-cn': [`该命名空间中没有可升级的 Release ${value}。`, '使用 `helm install`，或加上 `--install`。'],
  }),
  'helm-foreign-object': ({ value }) => ({
    en: [
      `The chart contains ${value}, which already exists and does not belong to this release.`,
      'Delete that object, choose another release name, or adopt it with `--take-ownership`.',
    ],
    'zh-cn': [
      `Chart 包含的 ${value} 已经存在，且不属于该 Release。`,
      '删除该对象、换一个 Release 名称，或用 `--take-ownership` 接管它。',
    ],
  }),
  'helm-nil-value': ({ value }) => ({
    en: [
      `A template reads ${value}, but a key on that path is not set.`,
      'Add the key to `values.yaml`, or correct its spelling in the template.',
    ],
    'zh-cn': [`模板读取了 ${value}，但该路径上有一个键没有设置。`, '在 `values.yaml` 中添加该键，或改正模板中的拼写。'],
  }),
  'helm-template': ({ value }) => ({
    en: [
      `Helm cannot render a template: ${value}.`,
      'Correct that line of the template, or set the value that it asks for.',
    ],
    'zh-cn': [`Helm 无法渲染模板：${value}。`, '改正模板中的那一行，或设置它要求的值。'],
  }),
  'helm-invalid-yaml': ({ value }) => ({
    en: [
      `The template ${value} renders to text that is not valid YAML.`,
      'See the text with `helm template --debug`, and check its indentation.',
    ],
    'zh-cn': [`模板 ${value} 渲染出的文本不是合法的 YAML。`, '用 `helm template --debug` 查看该文本，并检查缩进。'],
  }),
  'helm-dependencies': () => ({
    en: [
      '`Chart.yaml` lists a dependency that is not in the `charts` directory.',
      'Run `helm dependency update CHART`.',
    ],
    'zh-cn': ['`Chart.yaml` 列出的依赖不在 `charts` 目录中。', '运行 `helm dependency update CHART`。'],
  }),
  'claim-not-expandable': () => ({
    en: [
      'A claim can grow only if its StorageClass has `allowVolumeExpansion: true`, and this claim has no such class.',
      'If the provisioner can expand volumes, set that field in the StorageClass. Otherwise create a larger claim, and copy the data.',
    ],
    'zh-cn': [
      '只有 StorageClass 设置了 `allowVolumeExpansion: true` 的申领才能扩容，而这个申领没有这样的存储类。',
      '如果制备器支持扩容，请在 StorageClass 中设置该字段。否则请新建更大的申领并复制数据。',
    ],
  }),
  'claim-not-shrinkable': () => ({
    en: [
      'The manifest asks for less storage than the claim already has, and a claim cannot shrink.',
      'Write the current size in the manifest. For a smaller volume, create a new claim and copy the data.',
    ],
    'zh-cn': [
      '清单请求的存储少于该申领已有的容量，而申领不能缩容。',
      '请在清单中写上当前的容量。如需更小的卷，请新建申领并复制数据。',
    ],
  }),
  'several-budgets': () => ({
    en: [
      'Several PodDisruptionBudgets select the same Pod, and the API server refuses to evict such a Pod.',
      'Find them with `kubectl get pdb -A`, and delete one or narrow its selector.',
    ],
    'zh-cn': [
      '多个 PodDisruptionBudget 选中了同一个 Pod，API 服务器拒绝驱逐这样的 Pod。',
      '用 `kubectl get pdb -A` 找到它们，删除其中一个或缩小其选择算符的范围。',
    ],
  }),
  'annotations-too-long': () => ({
    en: [
      'The annotations of an object may have 256 KiB in all, and `kubectl apply` stores a copy of the whole manifest in one of them.',
      'Use `kubectl apply --server-side`, or `kubectl create`. Neither stores that copy.',
    ],
    'zh-cn': [
      '一个对象的注解总共不能超过 256 KiB，而 `kubectl apply` 会把整个清单的副本存入一个注解。',
      '请使用 `kubectl apply --server-side` 或 `kubectl create`，它们都不保存这个副本。',
    ],
  }),
  'apply-generate-name': () => ({
    en: [
      '`kubectl apply` finds an object by its name, and this manifest has only `generateName`.',
      'Use `kubectl create -f`, or give the object a `name`.',
    ],
    'zh-cn': [
      '`kubectl apply` 按名称查找对象，而这个清单只有 `generateName`。',
      '请使用 `kubectl create -f`，或给对象指定 `name`。',
    ],
  }),
  'rollout-on-delete': () => ({
    en: [
      'The update strategy of this workload is `OnDelete`, which replaces a Pod only when it is deleted, so there is no rollout to wait for.',
      'Delete the old Pods one at a time, or set `spec.updateStrategy.type` to `RollingUpdate`.',
    ],
    'zh-cn': [
      '该工作负载的更新策略是 `OnDelete`，只在 Pod 被删除时才替换它，因此没有可以等待的滚动更新。',
      '请逐个删除旧 Pod，或把 `spec.updateStrategy.type` 设为 `RollingUpdate`。',
    ],
  }),
  'helm-hook-order': () => ({
    en: [
      'A hook needs an object that does not exist, and Helm runs `pre-install` and `pre-upgrade` hooks before it creates the other objects of the chart.',
      'If the chart has that object, make it a hook too, with a lower `helm.sh/hook-weight`, or run the Job as a `post-install` hook. Otherwise correct its name, or create it.',
    ],
    'zh-cn': [
      '一个钩子（hook）需要的对象不存在，而 Helm 在创建 chart 的其他对象之前运行 `pre-install` 和 `pre-upgrade` 钩子。',
      '如果该对象属于这个 chart，请把它也设为钩子并给它更小的 `helm.sh/hook-weight`，或把 Job 改为 `post-install` 钩子。否则请更正名称或创建该对象。',
    ],
  }),
  'helm-scope': ({ value }) => ({
    en: [
      `A template reads ${value} where the dot is not the root object: inside \`range\` or \`with\`, or in a named template that was given another value.`,
      'Start the path with `$`, as in `$.Values`, or pass the root object to `include`.',
    ],
    'zh-cn': [
      `模板在点号（\`.\`）不是根对象的位置读取 ${value}：即在 \`range\` 或 \`with\` 内部，或在传入了其他值的命名模板中。`,
      '请让路径以 `$` 开头，例如 `$.Values`，或把根对象传给 `include`。',
    ],
  }),
  'helm-named-template': ({ value }) => ({
    en: [
      `A template includes ${value}, but no \`define\` in the chart has that name.`,
      'Use the name from `templates/_helpers.tpl`. Renaming a chart does not rename its templates.',
    ],
    'zh-cn': [
      `模板引用了 ${value}，但 chart 中没有这个名称的 \`define\`。`,
      '请使用 `templates/_helpers.tpl` 中的名称。重命名 chart 不会改变其中模板的名称。',
    ],
  }),
  'helm-dash-in-key': ({ value }) => ({
    en: [
      `The template at ${value} has a \`-\` in a name, which the dot notation does not allow.`,
      'Read such a key with `index .Values "my-key"`, or rename it.',
    ],
    'zh-cn': [
      `${value} 处的模板在名称中使用了 \`-\`，点号写法不允许这样做。`,
      '请用 `index .Values "my-key"` 读取这样的键，或重命名该键。',
    ],
  }),
  'helm-argument-type': ({ value }) => ({
    en: [
      `A template function at ${value} needs a string, and gets a number, another type or a value that is not set.`,
      'Set the value, and convert it with `toString`, or with `toYaml` if it is a map or a list.',
    ],
    'zh-cn': [
      `${value} 处的模板函数需要字符串，得到的却是数字、其他类型或未设置的值。`,
      '请设置该值，并用 `toString` 转换；映射或列表请用 `toYaml`。',
    ],
  }),
  'unquoted-string': ({ value }) => ({
    en: [
      `${value} must be a string, but the manifest has a number, a boolean or another type there.`,
      'Put the value in quotes. In a Helm template, add `| quote`.',
    ],
    'zh-cn': [
      `${value} 必须是字符串，但清单中这里是数字、布尔值或其他类型。`,
      '请给该值加上引号。在 Helm 模板中请添加 `| quote`。',
    ],
  }),
  'undeclared-field': ({ value }) => ({
    en: [
      `This kind of object has no field ${value}.`,
      'Check the spelling and the indentation of the field. For a chart, `helm template` shows what is sent.',
    ],
    'zh-cn': [
      `这种对象没有字段 ${value}。`,
      '请检查该字段的拼写和缩进。对于 chart，`helm template` 会显示实际发送的内容。',
    ],
  }),
  'helm-release-name': ({ value }) => ({
    en: [`${value} is not a valid name for a release.`, 'Use up to 53 lower-case letters, digits and `-`.'],
    'zh-cn': [`${value} 不是合法的 release 名称。`, '请使用小写字母、数字和 `-`，最多 53 个字符。'],
  }),
  'helm-set-syntax': ({ value }) => ({
    en: [
      `Helm cannot read the argument of \`--set\`: ${value}.`,
      'Write `key=value`. Put a backslash before a comma in a value and before a dot in a key, and quote the argument. Or use a values file.',
    ],
    'zh-cn': [
      `Helm 无法解析 \`--set\` 的参数：${value}。`,
      '请写成 `key=value`。值中的逗号和键中的点号前要加反斜杠，并给参数加上引号。也可以改用 values 文件。',
    ],
  }),
  'kustomize-outside-root': ({ value }) => ({
    en: [
      `The kustomization reads the file ${value}, but it may read only files in or below its own directory.`,
      'Put a `kustomization.yaml` beside that file, and list its directory under `resources`.',
    ],
    'zh-cn': [
      `kustomization 要读取文件 ${value}，但它只能读取自己所在目录及其子目录中的文件。`,
      '请在该文件旁放一个 `kustomization.yaml`，并在 `resources` 中列出那个目录。',
    ],
  }),
  'kustomize-merge-target': ({ value }) => ({
    en: [
      `A generator has \`behavior: merge\` or \`replace\`, but no base has an object ${value} of that kind in the same namespace.`,
      'Give the generator the name and the namespace that the object has in the base, or remove `behavior`.',
    ],
    'zh-cn': [
      `生成器设置了 \`behavior: merge\` 或 \`replace\`，但 base 的同一命名空间中没有这种类别的对象 ${value}。`,
      '请让生成器的名称和命名空间与 base 中的对象一致，或删除 `behavior`。',
    ],
  }),
  'kustomize-generator-exists': ({ value }) => ({
    en: [
      `A generator creates ${value}, which a base already has.`,
      'Add `behavior: merge` or `behavior: replace` to the generator.',
    ],
    'zh-cn': [
      `生成器要创建 ${value}，但 base 中已经有它。`,
      '请给生成器添加 `behavior: merge` 或 `behavior: replace`。',
    ],
  }),
  'kustomize-patch-path': ({ value }) => ({
    en: [
      `A JSON patch uses the path ${value}, but the object lacks it or its parent.`,
      'Use `add` for a new field, and add a missing list or map as a whole. In a key, write `/` as `~1`.',
    ],
    'zh-cn': [
      `JSON 补丁使用了路径 ${value}，但对象中没有该路径或它的上级。`,
      '新字段请使用 `add`，缺少的列表或映射要整体添加。键中的 `/` 要写成 `~1`。',
    ],
  }),
  'kustomize-patch-entry': () => ({
    en: ['An item of `patches` is a plain file name, but it must be a map.', 'Write it as `- path: FILE`.'],
    'zh-cn': ['`patches` 中有一项只是文件名，但它必须是映射。', '请写成 `- path: FILE`。'],
  }),
  'cp-without-tar': () => ({
    en: [
      '`kubectl cp` runs `tar` in the container, and its image has no `tar`.',
      'If the image has `cat`, use `kubectl exec POD -- cat FILE > COPY`. Otherwise reach the file from a container that `kubectl debug` adds.',
    ],
    'zh-cn': [
      '`kubectl cp` 要在容器中运行 `tar`，而该镜像没有 `tar`。',
      '如果镜像中有 `cat`，请使用 `kubectl exec POD -- cat FILE > COPY`。否则请通过 `kubectl debug` 添加的容器访问该文件。',
    ],
  }),
  'job-generated-selector': () => ({
    en: [
      'The manifest has the selector and the labels that the API server generated for an earlier Job, as in the output of `kubectl get`.',
      'Remove `spec.selector`, and the `controller-uid` and `job-name` labels of the Pod template.',
    ],
    'zh-cn': [
      '清单中带有 API 服务器为此前某个 Job 生成的选择算符和标签，`kubectl get` 的输出就是这样。',
      '请删除 `spec.selector`，以及 Pod 模板中的 `controller-uid` 和 `job-name` 标签。',
    ],
  }),
  'helm-other-release': ({ value }) => ({
    en: [
      `An object of the chart already belongs to another Helm release, whose name or namespace is ${value}.`,
      'If you mean that release, upgrade it under its own name and namespace. Otherwise give the object a name of its own in each release. Deleting it would break the other release.',
    ],
    'zh-cn': [
      `chart 中的一个对象已经属于另一个 Helm release，其名称或命名空间是 ${value}。`,
      '如果你要操作的就是那个 release，请用它自己的名称和命名空间升级。否则请让该对象在每个 release 中使用不同的名称。删除它会破坏另一个 release。',
    ],
  }),
  'helm-kube-version': ({ value }) => ({
    en: [
      `The chart requires the Kubernetes version ${value}, which the cluster does not have.`,
      'Use a version of the chart that supports the cluster. To match a version with a suffix, such as `-eks`, end the constraint with `-0`.',
    ],
    'zh-cn': [
      `该 chart 要求 Kubernetes 版本 ${value}，而集群不满足。`,
      '请使用支持该集群的 chart 版本。要匹配带后缀（例如 `-eks`）的版本，请让约束以 `-0` 结尾。',
    ],
  }),
  'helm-reused-values': ({ value }) => ({
    en: [
      `A template reads ${value}, which is not set. With \`--reuse-values\`, Helm ignores the defaults that the chart has gained since the last revision.`,
      'Use `--reset-then-reuse-values`, or pass your values again with `-f`.',
    ],
    'zh-cn': [
      `模板读取的 ${value} 没有设置。使用 \`--reuse-values\` 时，Helm 会忽略 chart 在上一个修订版本之后新增的默认值。`,
      '请使用 `--reset-then-reuse-values`，或用 `-f` 重新传入你的值。',
    ],
  }),
  'helm-rolled-back': ({ value }) => ({
    en: [
      `${value} did not become ready in time, and Helm has undone the change, so the cause is no longer in the cluster.`,
      'Read `kubectl get events`, or run the command without `--rollback-on-failure` and `--atomic`, and ask `why` again.',
    ],
    'zh-cn': [
      `${value} 没有及时就绪，Helm 已撤销这次变更，因此集群中已看不到原因。`,
      '请查看 `kubectl get events`，或去掉 `--rollback-on-failure` 和 `--atomic` 后重新运行，再用 `why` 询问。',
    ],
  }),
  'progress-deadline': () => ({
    en: [
      'The rollout has made no progress for `progressDeadlineSeconds`, although no Pod shows a fault. It still goes on.',
      'If the Pods need this long to start, raise `spec.progressDeadlineSeconds` of the Deployment.',
    ],
    'zh-cn': [
      '滚动更新在 `progressDeadlineSeconds` 内没有进展，但没有 Pod 出现故障。更新仍在继续。',
      '如果 Pod 启动确实需要这么久，请调高 Deployment 的 `spec.progressDeadlineSeconds`。',
    ],
  }),
  'min-ready-seconds': ({ value }) => ({
    en: [
      `A new Pod counts as available only after it has been ready for \`minReadySeconds\`, which is ${value}.`,
      'Wait with a longer `--timeout`, or lower `spec.minReadySeconds`.',
    ],
    'zh-cn': [
      `新的 Pod 要保持就绪达到 \`minReadySeconds\`（当前为 ${value}）之后才算可用。`,
      '请用更长的 `--timeout` 等待，或调低 `spec.minReadySeconds`。',
    ],
  }),
  'patch-merge-key': ({ value }) => ({
    en: [
      `A strategic merge patch matches the items of this list by their ${value}, and an item lacks it.`,
      `Add ${value} to the item, with the value that it has in the object.`,
    ],
    'zh-cn': [
      `策略性合并补丁按 ${value} 匹配该列表中的条目，而有一个条目缺少它。`,
      `请给该条目加上 ${value}，取值与对象中的一致。`,
    ],
  }),
  'duplicate-entries': ({ value }) => ({
    en: [
      `A list has two items with ${value}. Server-side apply refuses that, although \`kubectl apply\` accepts it.`,
      'Remove one of them. In a chart, check whether your values repeat an item of the template.',
    ],
    'zh-cn': [
      `列表中有两个条目都是 ${value}。\`kubectl apply\` 可以接受，但服务器端应用会拒绝。`,
      '请删除其中一个。对于 chart，请检查你的值是否重复了模板中已有的条目。',
    ],
  }),
  'lookup-search-domains': ({ command, value }) => ({
    en: [
      `The name ${value} does resolve: ${command} also tried the other search domains, and reports those as errors.`,
      'Nothing needs to change. Use the full name, which ends in `.svc.cluster.local`, to get only the answer.',
    ],
    'zh-cn': [
      `名称 ${value} 可以解析：${command} 还尝试了其他搜索域，并把那些结果报告为错误。`,
      '无需修改。使用以 `.svc.cluster.local` 结尾的完整名称，就只会得到答案。',
    ],
  }),
  'ping-service': ({ value }) => ({
    en: [
      'A Service does not answer `ping`: its cluster IP is virtual, and only connections to its ports are forwarded.',
      `Test a port of the Service instead, for example with \`wget -qO-\` or \`curl\` and ${value}.`,
    ],
    'zh-cn': [
      'Service 不响应 `ping`：它的集群 IP 是虚拟的，只有发往其端口的连接才会被转发。',
      `改为测试 Service 的端口，例如用 \`wget -qO-\` 或 \`curl\` 访问 ${value}。`,
    ],
  }),
  'login-refused': () => ({
    en: [
      'The database is reachable, but it refused the login, because the user name or the password is wrong or missing.',
      'Use the user and the password that the database was given. MySQL and PostgreSQL keep those of their first start in the data directory, even if their variables change later.',
    ],
    'zh-cn': [
      '数据库可以连通，但因为用户名或密码错误或缺失而拒绝了登录。',
      '使用为数据库设置的用户和密码。MySQL 和 PostgreSQL 把首次启动时的设置保存在数据目录中，即使之后变量改变也是如此。',
    ],
  }),
  'lookup-partial-name': ({ command, value }) => ({
    en: [
      `The Service exists, but this ${command} does not add the search domains to a name that contains a dot.`,
      `Look up the full name, ${value}.`,
    ],
    'zh-cn': [`该 Service 存在，但这个 ${command} 不会给含点的名称添加搜索域。`, `查询完整名称 ${value}。`],
  }),
}
