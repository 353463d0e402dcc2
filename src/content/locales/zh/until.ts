import type en from '../en/until.ts'
import type { Translation } from '../words.ts'

export default {
  'until.what': '运行直到',
  'until.running': '有任务运行',
  'until.declined': '有邀约被拒绝',
  'until.share': '主导份额超过',
  'until.broken': '有不变量被破坏',
  'until.message': '有消息包含',
  'until.task': '应用或任务',
  'until.framework': '框架',
  'until.any': '任意',
  'until.above': '阈值（占集群的百分比）',
  'until.text': '名称、发送方、接收方或字段中的文本',
  'until.brokenHint': '计算运行时会检查不变量：资源守恒、邀约只处于一种状态、状态更新等待其确认。',
  'until.do': '运行',
  'until.stop': '停止',
  'until.looking': '已查看 {n} 条记录，直到 {s} 秒。',
  'until.bound': '在 {n} 条记录之内（直到 {s} 秒）没有发生。',
  'until.ended': '在运行于 {s} 秒结束之前不会发生。',
  'until.never': '不会发生：{s} 秒之后这次运行不再有新事件。',
  'until.stopped': '已在 {s} 秒处停止。',
  'until.further': '继续查找',
  'until.kind': '消息类型',
} satisfies Translation<typeof en>
