import type { BothWords } from '#model/lesson.ts'
import { both } from '../events.ts'

export const BCS_PROCESS_NOTES: readonly BothWords[] = [
  both(
    'Announce two interfaces with five methods each: Executor and Manager.',
    '预告两个接口，各有五个方法：Executor 和 Manager。',
  ),
  both(
    'The lane before process-executor is its client of the executor HTTP API.',
    'process-executor 左边那一列是它的执行器 HTTP API 客户端。',
  ),
  both('Select the arrow to show the fields of ProcessInfo.', '选中这条箭头，展示 ProcessInfo 的字段。'),
  both(
    'Ask how old a status can be: the daemon checks every five seconds, the executor asks every second.',
    '提问：状态最多会滞后多久？process-daemon 每五秒检查一次，执行器每秒查询一次。',
  ),
  both('This acknowledgement comes from the agent, not from the scheduler.', '这个确认来自代理节点，而不是调度器。'),
  both(
    "The interval of 30 seconds is the simulator's choice; the design names none.",
    '30 秒的间隔是模拟器选定的，设计文档中没有规定。',
  ),
  both(
    'Framework messages are not acknowledged: a lost reload is simply lost.',
    '框架消息没有确认机制：重新加载的消息丢了就是丢了。',
  ),
  both(
    'Compare with Marathon, which replaces instances for any change.',
    '与 Marathon 对比：它对任何变更都要替换实例。',
  ),
  both(
    'Ask whether the process could move to another host this way. It cannot.',
    '提问：这样能把进程迁到别的主机吗？不能。',
  ),
  both('The scheduler learns of the restart only through status updates.', '调度器只能通过状态更新得知重启的结果。'),
  both(
    'With the default of 5 seconds, a slow stop ends as a failed task.',
    '若使用默认的 5 秒，停止得慢的任务会以失败告终。',
  ),
  both("The timeout is the grace period in the process's kill policy.", '这个超时就是进程 killPolicy 中的宽限期。'),
  both(
    'List the ten methods again, and ask which program implements each.',
    '再列一遍十个方法，提问每个方法由哪个程序实现。',
  ),
]
