import type en from '../en/condition.ts'
import type { Translation } from '../words.ts'

export default {
  schedulerGone: '{framework} 已停止',
  unreachable: '代理节点不可达',
  unhealthy: '健康检查失败',
  unchecked: '尚未检查',
  notReady: '未就绪',
  tasks: '{running}/{wanted} 个任务运行中',
} satisfies Translation<typeof en>
