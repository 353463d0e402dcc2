import type en from '../en/handout.ts'
import type { Translation } from '../words.ts'

export default {
  title: '讲义',
  print: '打印',
  close: '关闭',
  answers: '附答案',
  name: '姓名',
  date: '日期',
  open: '打开本课',
  openRun: '打开这次运行',
  lines: '附笔记横线',
  turn: '轮到你了。',
  saw: '你看到了什么？',
  noQr: '链接太长，无法生成二维码。请向讲师索取链接。',
  local: '此链接只能在打印它的电脑上打开。',
  part: '第 {n} 部分',
  question: '问题 {n}',
  goal: '目标',
  questions: '思考题',
  answersTitle: '答案',
  words: '术语',
  none: '这里无法画出本课的运行。',
  drawingOf: '正在绘制第 {n} 张图，共 {of} 张…',
  moment: '{s} 秒，事件 {event}',
} satisfies Translation<typeof en>
