import type en from '../en/storyboard.ts'
import type { Translation } from '../words.ts'

export default {
  title: '故事板',
  note: '转到运行中的某个时刻，把它加进来：这里会出现它的图片和标题。它们与这个分支一起保存在本机。',
  list: '选中的时刻',
  count: '{count} 个时刻',
  add: '加入此刻',
  addTip: '加入屏幕上的这一刻',
  allSteps: '全部 12 个步骤',
  someSteps: '本次运行的 {count} 个步骤',
  present: '演示',
  place: '第 {n} 个，共 {count} 个',
  handout: '打印',
  caption: '第 {n} 幅的说明',
  earlier: '把第 {n} 幅左移',
  later: '把第 {n} 幅右移',
  remove: '移除第 {n} 幅',
  goTo: '跳到第 {n} 幅的时刻',
  more: '保存或清空故事板',
  svg: '保存为一张 SVG 图片',
  png: '保存为一张 PNG 图片',
  clear: '移除所有图片',
} satisfies Translation<typeof en>
