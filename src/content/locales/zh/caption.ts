export default {
  tryNext: '接下来试试',
  brokenVersion: '发布一个有问题的版本',
  brokenVersionOf: '给 {name} 发布一个有问题的版本',
  cutLink: '断开 {name} 与管理节点的连接',
  weight: '把 {name} 的权重提高到 {amount}',
  limit: '把 {name} 限制在 {amount}',
  addAgent: '再给它们一个代理节点',
  compare: '与之前对比',
  compareWithout: '与没有故障的运行对比',
  withoutFaults: '没有故障',
  compete: '让两个团队竞争',
} as const
