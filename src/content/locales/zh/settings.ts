import type en from '../en/settings.ts'
import type { Translation } from '../words.ts'

export default {
  'settings.title': '设置',
  'settings.language': '语言',
  'settings.theme': '主题',
  'settings.theme.system': '系统',
  'settings.theme.light': '浅色',
  'settings.theme.dark': '深色',
  'settings.motion': '动画',
  'settings.motion.system': '系统',
  'settings.motion.on': '开',
  'settings.motion.off': '关',
  'settings.dialect': '消息标签',
  'settings.dialect.figure': '示意图',
  'settings.dialect.driver': '驱动',
  'settings.dialect.http': 'HTTP',
  'settings.density': '行高',
  'settings.density.comfortable': '宽松',
  'settings.density.compact': '紧凑',
  'settings.density.presentation': '演示',
  'settings.scale': '时间',
  'settings.scale.gaps': '压缩空白',
  'settings.scale.true': '真实时间',
  'settings.scale.order': '事件顺序',
} satisfies Translation<typeof en>
