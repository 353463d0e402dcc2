import type { BothWords } from '#model/lesson.ts'
import { both } from '../events.ts'

export const DRIVER_PATH_NOTES: readonly BothWords[] = [
  both(
    'Point at the lanes: the scheduler and its SchedulerProcess are one OS process, as are the master and its allocator.',
    '指出各列：调度器和它的 SchedulerProcess 在同一个操作系统进程中，管理节点和分配器也是。',
  ),
  both(
    '“Process” means an actor of libprocess here, not an OS process.',
    '这里的 Process 指 libprocess 的 actor，而不是操作系统进程。',
  ),
  both(
    'Callbacks run one at a time: a slow resourceOffers() delays every other callback.',
    '回调逐个执行：resourceOffers() 太慢，会拖延其他所有回调。',
  ),
  both(
    'Ask what happens to the rest of the offer. It returns to the allocator.',
    '提问：邀约中剩余的资源会怎样？它们回到分配器。',
  ),
  both('Select the arrow and show the LAUNCH operation in its body.', '选中这条箭头，展示消息体中的 LAUNCH 操作。'),
  both(
    'Some articles say that the ExecutorProcess fetches the files. It is the agent that does.',
    '有些文章说文件由 ExecutorProcess 下载，实际上是代理节点下载的。',
  ),
  both(
    "Point at the gap above: it is the start of the executor's container.",
    '指出上方的时间间隔：那是执行器容器的启动时间。',
  ),
  both('Count the hops that crossed the network: steps 2, 5 and 6.', '数一数跨主机的消息：第 2、5、6 步。'),
]
