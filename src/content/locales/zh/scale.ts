export default {
  'scale.title': '扩缩应用',
  'scale.app': '应用',
  'scale.instances': '实例数',
  'scale.force': '即使正在部署也执行（force）',
  'scale.invalid': '请输入 0 到 {max} 之间的整数。',
  'scale.do': '扩缩',
  'scale.none': '此刻没有应用。请先提交一个。',
}
