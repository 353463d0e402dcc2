export default {
  'allocation.run': '第 {run} 轮，{s} 秒',
  'allocation.previous': '上一轮',
  'allocation.nextRun': '下一轮',
  'allocation.none': '还没有进行过分配。',
  'allocation.nothing': '没有代理节点有可提供的资源，因此没有做出决定。',
  'allocation.offered': '获得邀约 {what}',
}
