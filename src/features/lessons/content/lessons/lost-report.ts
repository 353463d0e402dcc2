/** Opened by the story's "Crash the master": its run, with a crash while the first status update is on its way. */
import { FIRST_APP } from '#content/scenarios/first-app.ts'
import { CURRENT_ROW, highlight, lastRowOf, lesson } from './parts.ts'

const { untilMs: _untilMs, actions = [], ...cluster } = FIRST_APP

export const LOST_REPORT = lesson({
  title: { en: 'Crash the master', zh: '让管理节点崩溃' },
  scenario: {
    ...cluster,
    actions: [...actions, { atMs: 9050, do: 'crashMaster' }, { atMs: 14_050, do: 'restartMaster' }],
  },
  // Each part pauses the run at its `moment`, which is sought after the previous part, and points at its `subjects`.
  parts: [
    {
      moment: { type: 'lost', where: { name: 'StatusUpdateMessage', to: 'master' } },
      subjects: [CURRENT_ROW, highlight('lane', 'master')],
      showsIncident: true,
      title: { en: 'The report is lost', zh: '报告丢了' },
      text: {
        en: 'The master crashes just as the agent reports on /my-app. The process is running, but neither the master nor Marathon knows it. The agent keeps the report until it is acknowledged.',
        zh: '代理节点正在报告 /my-app 的状态时，管理节点崩溃了。进程已经在运行，管理节点和 Marathon 却都不知道。代理节点会保留这份报告，直到收到确认。',
      },
    },
    {
      moment: { type: 'delivered', where: { name: 'SlaveReregisteredMessage' } },
      subjects: [lastRowOf({ type: 'state', where: { of: 'marathon', to: 'abdicating' } }), CURRENT_ROW],
      showsIncident: true,
      title: { en: 'A new master takes over', zh: '新的管理节点接手' },
      text: {
        en: 'The new master knows no tasks. It learns about /my-app from the agent, which registers again. Marathon exits on purpose when the master changes, and is restarted 15 s later.',
        zh: '新的管理节点不知道任何任务。代理节点重新注册，它才得知 /my-app 的存在。管理节点变更时 Marathon 会主动退出，15 秒后被重启。',
      },
    },
    {
      moment: { type: 'task', where: { state: 'TASK_RUNNING', seenBy: 'client' } },
      subjects: [CURRENT_ROW, highlight('app', '/my-app'), highlight('track', '/my-app')],
      showsIncident: true,
      title: { en: 'Late, but not lost', zh: '报告迟到了，但没有丢' },
      text: {
        en: 'The agent sent its reports again, and at {time} Marathon knows that /my-app is running. The process never stopped.',
        zh: '代理节点重发了报告，到 {time}，Marathon 得知 /my-app 正在运行。进程从未中断。',
      },
    },
  ],
})
