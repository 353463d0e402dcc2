import type en from '../en/scale.ts'
import type { Translation } from '../words.ts'

export default {
  'scale.title': '扩缩应用',
  'scale.app': '应用',
  'scale.instances': '实例数',
  'scale.force': '即使正在部署也执行（force）',
  'scale.do': '扩缩',
  'scale.none': '此刻没有应用。请先提交一个。',
  'kill.title': '终止任务，或让它失败、完成',
  'kill.none': '此刻没有任务在运行。',
  'kill.task': '任务',
  'kill.after': '终止之后',
  'kill.after.again': 'Marathon 再次启动它',
  'kill.after.scale': '实例数减一（scale）',
  'kill.after.wipe': '删除该实例及其预留和卷（wipe）',
  'kill.kill': '终止',
  'kill.fail': '让它失败',
  'kill.finish': '让它完成',
  'kill.note': '终止由调度器发起；失败和完成由进程自身决定。',
} satisfies Translation<typeof en>
