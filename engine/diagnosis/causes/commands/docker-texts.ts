/** The texts of failed `docker` and `podman` commands. */

import type { MisuseText } from '../../text/cause-text.ts'

export type DockerMisuse =
  | 'docker-subcommand'
  | 'docker-no-context'
  | 'docker-no-dockerfile'
  | 'docker-instruction'
  | 'docker-no-from'
  | 'docker-copy-source'
  | 'docker-run-step'
  | 'docker-reference'
  | 'docker-image-not-local'
  | 'docker-image-not-in-registry'
  | 'docker-push-denied'
  | 'docker-push-registry'
  | 'docker-program'

export const DOCKER_TEXTS: Readonly<Record<DockerMisuse, MisuseText>> = {
  'docker-subcommand': ({ command, value }) => ({
    en: [`${command} has no subcommand ${value}.`, '`--help` lists the subcommands.'],
    'zh-cn': [`${command} 没有子命令 ${value}。`, '`--help` 会列出所有子命令。'],
  }),
  'docker-no-context': () => ({
    en: [
      'The build has no context, which is the directory with the files that it may copy.',
      'End the command with that directory. For the current one, that is a dot: `docker build -t NAME .`',
    ],
    'zh-cn': [
      '这次构建没有上下文（context），即存放可复制文件的目录。',
      '在命令末尾写上该目录。当前目录用一个点表示：`docker build -t NAME .`',
    ],
  }),
  'docker-no-dockerfile': ({ value }) => ({
    en: [
      `The build finds no Dockerfile at ${value}.`,
      'Create a file named exactly `Dockerfile` in the context directory, or name another file with `-f`.',
    ],
    'zh-cn': [
      `构建在 ${value} 找不到 Dockerfile。`,
      '在上下文目录中创建名为 `Dockerfile` 的文件，或用 `-f` 指定其他文件。',
    ],
  }),
  'docker-instruction': ({ value }) => ({
    en: [
      `A line of the Dockerfile starts with ${value}, which is not an instruction.`,
      'Correct its spelling. If the line continues the one before it, end that one with a backslash.',
    ],
    'zh-cn': [
      `Dockerfile 中有一行以 ${value} 开头，它不是指令。`,
      '更正拼写。如果这一行是上一行的延续，请在上一行末尾加上反斜杠。',
    ],
  }),
  'docker-no-from': () => ({
    en: [
      'The Dockerfile does not start with a `FROM` instruction.',
      'Name the base image first, as in `FROM nginx`. Only `ARG` and comments may come before it.',
    ],
    'zh-cn': [
      'Dockerfile 没有以 `FROM` 指令开头。',
      '请先指定基础镜像，例如 `FROM nginx`。它前面只能有 `ARG` 和注释。',
    ],
  }),
  'docker-copy-source': ({ value }) => ({
    en: [
      `The Dockerfile copies ${value}, which is not in the build context, or in the stage that \`--from\` names.`,
      'Write the path relative to the context directory, which it cannot leave. Also check that `.dockerignore` does not exclude the file.',
    ],
    'zh-cn': [
      `Dockerfile 要复制 ${value}，但构建上下文（或 \`--from\` 指定的阶段）中没有它。`,
      '路径应相对于上下文目录，且不能超出该目录。另请确认 `.dockerignore` 没有排除该文件。',
    ],
  }),
  'docker-run-step': ({ value }) => ({
    en: [
      `The step ${value} of the Dockerfile has failed, so no image was built.`,
      'Read the output of that step, above the error. It runs in the base image, with only the files that earlier steps have added.',
    ],
    'zh-cn': [
      `Dockerfile 中的步骤 ${value} 失败了，因此没有构建出镜像。`,
      '查看错误信息上方该步骤的输出。它在基础镜像中运行，只能使用此前的步骤添加的文件。',
    ],
  }),
  'docker-reference': () => ({
    en: [
      'The name of the image is not valid.',
      'Write it as `name:tag`, without spaces and with the name in lower case.',
    ],
    'zh-cn': ['镜像名称不合法。', '请写成 `name:tag`，不含空格，名称只用小写字母。'],
  }),
  'docker-image-not-local': ({ value }) => ({
    en: [
      `This workstation has no image named ${value}.`,
      '`docker images` lists the names. To give an image another name, such as that for a registry, run `docker tag OLD NEW`.',
    ],
    'zh-cn': [
      `这台工作站上没有名为 ${value} 的镜像。`,
      '`docker images` 会列出所有名称。要给镜像另起一个名称（例如用于镜像仓库的名称），运行 `docker tag OLD NEW`。',
    ],
  }),
  'docker-image-not-in-registry': ({ value }) => ({
    en: [
      `The simulated registry has no image ${value}.`,
      'Check the name and the tag. If it is your own image, build it first with `docker build -t NAME .`',
    ],
    'zh-cn': [
      `模拟的镜像仓库中没有镜像 ${value}。`,
      '核对名称和标签。如果是你自己的镜像，请先用 `docker build -t NAME .` 构建。',
    ],
  }),
  'docker-push-denied': ({ value }) => ({
    en: [
      `You are logged in as ${value}, and may push only images whose name starts with that account.`,
      `Name the image \`ACCOUNT/NAME:TAG\` with \`docker tag\`, where the account is ${value}, and push that name.`,
    ],
    'zh-cn': [
      `你以 ${value} 的身份登录，只能推送名称以该账号开头的镜像。`,
      `用 \`docker tag\` 把镜像命名为 \`ACCOUNT/NAME:TAG\`（账号为 ${value}），再推送这个名称。`,
    ],
  }),
  'docker-push-registry': ({ value }) => ({
    en: [
      `kubefold does not model the registry ${value}, so the push may work on a real machine.`,
      'To go on here, push to `docker.io`, which every node can pull from.',
    ],
    'zh-cn': [
      `kubefold 没有模拟镜像仓库 ${value}，这次推送在真实机器上可能会成功。`,
      '要在这里继续，请推送到 `docker.io`，所有节点都能从那里拉取。',
    ],
  }),
  'docker-program': ({ value }) => ({
    en: [
      `The container cannot start, because its image has no program ${value} that it may run.`,
      'Use a program of the image, such as `sh`. Options of `docker run` belong before the name of the image.',
    ],
    'zh-cn': [
      `容器无法启动，因为镜像中没有可以运行的程序 ${value}。`,
      '请使用镜像中已有的程序，例如 `sh`。`docker run` 的选项要写在镜像名称之前。',
    ],
  }),
}
