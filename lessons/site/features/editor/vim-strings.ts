/** The messages of Vim mode, which are loaded with it. */

const EN = {
  unsaved: 'E37: No write since last change. Use :wq to save, or :q! to discard the changes.',
  noArguments: 'File names are not supported here. Save with :w, then copy the file with cp.',
  notModelled: '"{text}" is not modelled and has no effect. :set all lists the options that are.',
  invalid: 'E474: Invalid argument: {text}',
  number: 'E521: Number required after =: {text}',
  positive: 'E487: Argument must be positive: {text}',
  vimrcLine: '~/.vimrc, line {line}: ',
}

export type VimStrings = Readonly<typeof EN>

const ZH_CN: typeof EN = {
  unsaved: 'E37：更改尚未保存。使用 :wq 保存，或使用 :q! 放弃更改。',
  noArguments: '此处不支持指定文件名。请先用 :w 保存，再用 cp 复制文件。',
  notModelled: '未模拟“{text}”，它不会生效。:set all 可列出已支持的选项。',
  invalid: 'E474：无效的参数：{text}',
  number: 'E521：= 后面需要数字：{text}',
  positive: 'E487：参数必须是正数：{text}',
  vimrcLine: '~/.vimrc 第 {line} 行：',
}

export const VIM_STRINGS = { en: EN, 'zh-cn': ZH_CN } as const
