import { submitApp } from '../appActions.ts'
import type { Lesson } from '#model/lesson.ts'
import { acted, arrived, both, filtered, task, told } from './events.ts'

const ROOM = 'cpus:8;mem:8192;ports:[31000-32000]'

/** Causes that Marathon's own counters do not show: a role's limit, an agent that is away. Source: docs/reference/mesos.md#quota-and-reservations; docs/reference/marathon.md#unreachable-instances. */
export const OUTSIDE_MARATHON: Lesson = {
  id: 'outside-marathon',
  title: both('Look behind Marathon', '看看 Marathon 背后'),
  question: both('What if Marathon cannot tell why?', 'Marathon 说不出原因时怎么查？'),
  summary: both('A limit that cuts offers, and a node that is gone.', '削减邀约的上限，以及失联的节点。'),
  faces: [],
  opensAt: arrived('DECLINE'),
  scenario: {
    version: 1,
    title: both('Lesson 11: look behind Marathon', '第 11 课：看看 Marathon 背后'),
    seed: 11,
    roles: { dev: { quota: { limits: 'cpus:2;mem:4096' } } },
    agents: [
      { id: 'agent-1', resources: ROOM },
      { id: 'agent-2', resources: ROOM, startAtMs: 15_000 },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon', role: 'dev' }],
    actions: [submitApp(3000, { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128, instances: 3 })],
  },
  steps: [
    {
      ...told(
        null,
        both('Eight CPUs are free, three are wanted.', '八个 CPU 空闲，只需要三个。'),
        both(
          'Marathon works for the role dev. An operator has given this role a quota. Will three instances run?',
          'Marathon 以角色 dev 工作，运维人员为这个角色设置了配额。三个实例都能运行吗？',
        ),
      ),
      depth: 1,
    },
    told(
      task('TASK_RUNNING', 'scheduler'),
      both('The first ones run.', '最先的实例运行了。'),
      both(
        'So the app is valid, the agent is well, and its image, if it had one, could be pulled. Whatever stops the third instance is something else.',
        '说明应用有效，代理节点正常，镜像（如果有）也能拉取。让第三个实例停住的是别的原因。',
      ),
    ),
    {
      ...told(
        filtered('marathon', 'dev/agent-1'),
        both('An offer without a CPU.', '没有 CPU 的邀约。'),
        both(
          'Six CPUs are idle, and the offer has memory and ports only: the allocator cuts offers to what the limit of the role leaves. Marathon can but say “insufficient CPUs”. Open Why: it names the role.',
          '六个 CPU 空闲，邀约里却只有内存和端口：分配器把邀约削减到角色上限允许的部分。Marathon 只能说“CPU 不足”。打开“为什么”：它会说出这个角色。',
        ),
      ),
      goal: {
        text: both('Raise the limit of role dev to 4 CPUs.', '把角色 dev 的上限提高到 4 个 CPU。'),
        hint: both(
          'An operator does it at the master: write cpus:4;mem:4096 for limits, and leave guarantees empty.',
          '由运维人员在管理节点上设置：上限写 cpus:4;mem:4096，保证量留空。',
        ),
        event: acted('setQuota', { role: 'dev' }),
        solution: { do: 'setQuota', role: 'dev', guarantees: '', limits: 'cpus:4;mem:4096' },
      },
    },
    {
      ...told(
        task('TASK_RUNNING', 'scheduler'),
        both('The third one runs.', '第三个实例运行了。'),
        both(
          'The filters did not matter: they hide offers like those that were declined, and one with CPUs is another offer. Now let a node die and see who notices.',
          '过滤器并不碍事：它们只挡住与被拒绝的邀约相同的邀约，而带有 CPU 的是另一份。现在让一个节点失联，看看谁会发现。',
        ),
      ),
      goal: {
        text: both('Cut the link between Agent 1 and the master.', '断开代理节点 1 与管理节点之间的链路。'),
        hint: both('The menu of its column has “{act}”.', '在它那一列的菜单中选择“{act}”。'),
        event: acted('cutLink', { 'between.*': 'agent-1' }),
        solution: { do: 'cutLink', between: ['agent-1', 'master'] },
      },
    },
    told(
      task('TASK_UNREACHABLE', 'scheduler'),
      both('Marathon learns it last.', 'Marathon 最后才知道。'),
      both(
        'For more than a minute Marathon called the app running, for nobody had told it otherwise. The Apps panel said “agent unreachable” at once: it looks at the link, not at Marathon.',
        '一分多钟里，Marathon 一直说应用在运行，因为没有人告诉它别的。应用面板却立刻显示“代理节点不可达”：它看的是链路，而不是 Marathon。',
      ),
    ),
    told(
      task('TASK_RUNNING', 'scheduler'),
      both('Replaced on the other agent.', '在另一个代理节点上被替换。'),
      both(
        'What the lost agent held no longer counts towards the limit, so there is room again. Free play: heal the link and see what becomes of the old instances, or give the app a health check and cut the agent off once more.',
        '失联代理节点占用的资源不再计入上限，于是又有了空间。自由操作：恢复链路，看看旧实例会怎样；或者给应用加上健康检查，再断开一次。',
      ),
    ),
  ],
}
