export default {
  running: '{name} 没有在等待：在 {at}，{running}/{wanted} 个实例在运行。',
  waiting: '{name} 从 {since}起一直在等待：在 {at}，{running}/{wanted} 个实例在运行。',
  waitingUnready: '{name} 从 {since}起一直在等待：在 {at}，{all}/{wanted} 个实例在运行，其中 {running} 个健康且就绪。',
  old: '另有 {count} 个旧实例仍在运行。',
  missing: '在 {at}，{name} 未部署。',
  deleting: '在 {at}，{name} 仍在删除中。',
  ofBlocker: '以下改动针对 {name}。',
  fixes: '以下改动有效，每一项都在这次运行上试过：',
  fix: '{fix}：{effect}',
  noFix: '试过的 {count} 项改动都不能让缺少的实例运行。',
  skipped: '还有 {count} 项改动没有尝试；可以用 --thorough 尝试。',
}
