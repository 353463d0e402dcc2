export default {
  'gallery.note': '这些都是 Mesos 和 Marathon 的真实事故。规则允许的都可以改，结果由模拟器判定。',
  'gallery.progress': '已解决 {solved}/{total}',
  'gallery.easy': '简单',
  'gallery.medium': '中等',
  'gallery.hard': '困难',
  'gallery.explained': '更多事故讲解',
  'gallery.solved': '已解决',
  'gallery.report': '原始报告（可能透露原因）',
  'gallery.source': '来源',
}
