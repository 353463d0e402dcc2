/** The decisions at the end of the lessons on the driver and on BCS. */
import type { LessonAction, LessonDecision } from '#model/lesson.ts'
import { gameProcess } from '../scenarios/bcs.ts'
import { arrived, both, task } from './events.ts'

const nextTask = (cpus: number): LessonAction => ({
  do: 'submitTasks',
  framework: 'batch',
  tasks: [{ id: 'next', cpus, mem: 128, runMs: null }],
})

const lobby = (simulate: Readonly<Record<string, unknown>>): LessonAction => ({
  do: 'submitProcess',
  framework: 'bcs',
  process: {
    ...gameProcess({ process: { startGracePeriod: 1 }, simulate }),
    metadata: { name: 'lobby', namespace: 'play' },
  },
})

export const SOURCE_DECISIONS: Readonly<Record<string, LessonDecision>> = {
  'driver-path': {
    ask: both('The framework gets a second task. How large is it?', '框架又有了第二个任务。它有多大？'),
    choices: [
      {
        text: both('1 CPU', '1 个 CPU'),
        does: [nextTask(1)],
        shows: arrived('launchTask'),
        outcome: both(
          'It takes the same eight steps, but faster: its executor is already running.',
          '它同样经过八个步骤，但更快，因为执行器已经在运行。',
        ),
      },
      {
        text: both('8 CPUs', '8 个 CPU'),
        does: [nextTask(8)],
        shows: arrived('declineOffer'),
        outcome: both(
          'The path ends after step 3: the task fits no offer, so the scheduler calls declineOffer().',
          '路径在第 3 步之后中断：没有邀约放得下这个任务，调度器于是调用 declineOffer()。',
        ),
      },
    ],
  },
  'bcs-process': {
    ask: both('You submit a second process. What does its start command do?', '你提交第二个进程。它的启动命令会怎样？'),
    choices: [
      {
        text: both('It succeeds', '执行成功'),
        does: [lobby({})],
        shows: task('TASK_RUNNING', 'scheduler'),
        outcome: both(
          'The process runs under a new process-executor and the same process-daemon.',
          '进程由一个新的 process-executor 和同一个 process-daemon 管理，正常运行。',
        ),
      },
      {
        text: both('It exits with code 1', '以退出码 1 结束'),
        does: [lobby({ startExitCode: 1 })],
        shows: task('TASK_FAILED', 'scheduler'),
        outcome: both(
          'InspectProcessStatus finds that the process has stopped, and the executor reports TASK_FAILED.',
          'InspectProcessStatus 查到进程已停止，执行器上报 TASK_FAILED。',
        ),
      },
    ],
  },
}
