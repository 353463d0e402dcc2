export default {
  'palette.title': '命令',
  'palette.label': '查找命令',
  'palette.none': '没有匹配的命令。',
}
