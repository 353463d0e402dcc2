export default {
  view: '视图',
  panels: '面板',
  views: '其他视图',
  close: '关闭：{name}',
  break: '制造故障',
  'embed.again': '重新开始本课',
  'embed.fullPage': '打开完整页面',
}
