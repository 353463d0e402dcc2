import type en from '../en/work.ts'
import type { Translation } from '../words.ts'

export default {
  'title.job': '提交作业',
  'title.process': '提交进程',
  'about.job': '批处理框架会在资源足够的邀约上启动作业的任务。',
  'about.process': 'BCS 在主机上运行普通进程：由 process-executor 请求 process-daemon 启动。',
  newFramework: '此场景中没有接收作业的框架，因此会添加批处理框架“{name}”。',
  framework: '框架',
  name: '名称',
  cpus: 'CPU',
  mem: '内存（MB）',
  'count.job': '任务数',
  'count.process': '实例数',
  seconds: '运行时长（秒，留空表示一直运行）',
  more: '更多…',
  'error.name': '名称须以字母开头，且只能包含字母、数字和连字符。',
  'error.taken': '该名称已被使用，请换一个。',
  'error.cpus': 'CPU 须为不小于 0.01 的数。',
  'error.mem': '内存须为不小于 32 MB 的整数。',
  'error.count': '数量须为 1 到 1,000 之间的整数。',
  'error.seconds': '运行时长须为大于 0 的秒数，或留空。',
} satisfies Translation<typeof en>
