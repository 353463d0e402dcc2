import { healthCheck, submitApp } from '#content/appActions.ts'
import type { Answer, LessonAction, LessonRequest } from '#model/lesson/document.ts'
import type { Bilingual } from '#model/lesson/text.ts'
import type { Action, JsonDocument } from '#model/scenario/document.ts'
import { both, highlight, lesson, prediction } from './parts.ts'
import { DECLINE_REASONS, GET_DEPLOYMENTS, getApp, getQueue } from './requests.ts'

/** An action, and the request that performs it on a real cluster. */
interface Change {
  readonly action: LessonAction
  readonly request?: LessonRequest
}

function update(id: string, body: JsonDocument, { force = false } = {}): Required<Change> {
  return {
    action: { do: 'updateApp', framework: 'marathon', app: { id, ...body }, ...(force && { force }) },
    request: { method: 'PUT', path: `/v2/apps${id}`, ...(force && { query: { force: 'true' } }), body },
  }
}

const at = (atMs: number, { action }: Change) => ({ atMs, ...action }) as Action

/** Runs in place of the right fix, which is the scenario's next action. */
function wrongFix({ action, request }: Change, afterMs: number): Omit<Answer, 'text'> {
  return {
    correct: false,
    actions: [action],
    skipsLaterActions: true,
    ...(request && { request }),
    moment: { afterMs },
  }
}

/** Plays the lesson's own run to the next part. */
function rightFix(request: LessonRequest | undefined, afterMs: number): Omit<Answer, 'text'> {
  return { correct: true, ...(request && { request }), moment: { afterMs } }
}

/** The three places to look, each with what its reply means. */
function choices(...options: [queue: Option, app: Option, deployments: Option]): LessonRequest[] {
  const labels = [both('Queue', '队列'), both('App', '应用'), both('Deployments', '部署')]
  return options.map(([request, text], n) => ({ label: labels[n] as Bilingual, ...request, text }))
}
type Option = readonly [LessonRequest, Bilingual]

const app = (id: string, keys: JsonDocument) => ({
  id,
  cmd: './serve',
  cpus: 0.5,
  mem: 512,
  acceptedResourceRoles: ['*'],
  ...keys,
})
const privateAgent = (id: string, cpus: number, mem: number) => ({
  id,
  resources: `cpus:${cpus};mem:${mem};ports:[31000-32000]`,
})
const checked = (changes: JsonDocument = {}) => ({
  healthChecks: [{ ...healthCheck({ maxConsecutiveFailures: 3 }), ...changes }],
})
const failureOf = (id: string) => getApp(id, 'tasksRunning', 'lastTaskFailure.state', 'lastTaskFailure.message')

const WAIT_15_MINUTES = { inactiveAfterSeconds: 900, expungeAfterSeconds: 900 }
const PUBLIC_ROLE = { acceptedResourceRoles: ['slave_public'] }
const ACCEPT_ROLE = update('/proxy', PUBLIC_ROLE)
const FORCE_ROLE = update('/proxy', PUBLIC_ROLE, { force: true })
const MORE_MEMORY = update('/report', { mem: 1024 })
const LONGER_GRACE = update('/api', checked({ gracePeriodSeconds: 60 }), { force: true })
const ROLL_BACK: Change = {
  action: { do: 'cancelDeployment', framework: 'marathon', app: '/proxy' },
  request: { method: 'DELETE', path: '/v2/deployments/2b839f01-3e28-457b-9ade-c30a3798824b' },
}
const RESET_DELAY: Change = {
  action: { do: 'resetDelay', framework: 'marathon', app: '/report' },
  request: { method: 'DELETE', path: '/v2/queue/report/delay' },
}
const RESTART: Change = {
  action: { do: 'restartApp', framework: 'marathon', app: '/mailer' },
  request: { method: 'POST', path: '/v2/apps/mailer/restart' },
}
const CUT_LINK = ['master', 'agent-1'] as const
const YOU = highlight('lane', 'client')

/** Four tickets, each diagnosed from Marathon's replies. `on-call.test.ts` checks its texts against the replies. */
export const ON_CALL = lesson({
  id: 'on-call',
  title: both('On call', '值班'),
  subtitle: both('What do I type when an app is stuck?', '应用卡住了，我该敲什么命令？'),
  summary: both(
    'Four tickets. Ask Marathon, find the cause in its reply, and choose the fix.',
    '四张工单。向 Marathon 查询，从响应中找出原因，再选择修复方法。',
  ),
  scenario: {
    version: 1,
    title: both('Lesson: on call', '课程：值班'),
    seed: 0,
    agents: [
      privateAgent('agent-1', 1, 2048),
      privateAgent('agent-2', 2, 4096),
      { id: 'public-1', resources: 'cpus(slave_public):4;mem(slave_public):4096;ports(slave_public):[31000-32000]' },
    ],
    frameworks: [{ id: 'marathon', kind: 'marathon', role: 'slave_public' }],
    actions: [
      submitApp(3000, app('/mailer', { cpus: 1, unreachableStrategy: WAIT_15_MINUTES })),
      submitApp(14_000, app('/proxy', { cpus: 3 })),
      at(22_000, ACCEPT_ROLE),
      at(24_000, FORCE_ROLE),
      submitApp(40_000, app('/report', { env: { MESOSCOPE_MEMORY: '900' }, backoffSeconds: 5, backoffFactor: 1.5 })),
      at(61_000, MORE_MEMORY),
      submitApp(105_000, app('/api', { env: { MESOSCOPE_HEALTHY_AFTER: '40' }, ...checked() })),
      at(146_000, LONGER_GRACE),
      { atMs: 205_000, do: 'cutLink', between: CUT_LINK },
      { atMs: 350_000, do: 'healLink', between: CUT_LINK },
    ],
  },
  view: { figure: 'flow' },
  parts: [
    {
      moment: { atMs: 12_000 },
      subject: YOU,
      title: both('You are on call', '今天你值班'),
      text: both(
        'A real cluster has no picture like this one. You have curl, and Marathon’s address in $MARATHON. An app is stuck if tasksRunning stays below instances, or its deployment never ends.',
        '真实的集群没有这样的图。你只有 curl，以及保存在 $MARATHON 中的 Marathon 地址。如果 tasksRunning 一直小于 instances，或者部署一直完成不了，应用就是卡住了。',
      ),
      requests: [
        {
          path: '/v2/apps',
          fields: ['apps.id', 'apps.instances', 'apps.tasksRunning', 'apps.deployments'],
          text: both(
            'Real replies are much longer. Search them for the fields shown here.',
            '真实的响应要长得多，请在其中搜索这里显示的字段。',
          ),
        },
      ],
      button: both('Open ticket 1', '打开工单 1'),
      notes: both(
        'Every reply comes from the simulated Marathon. Real replies are much longer: pipe them through jq, or search for the field’s name.',
        '每个响应都来自模拟的 Marathon。真实的响应要长得多：可以交给 jq 处理，或者搜索字段名。',
      ),
    },
    {
      moment: { atMs: 21_000 },
      subject: YOU,
      progress: both('Ticket 1 comes in', '工单 1 来了'),
      title: both('“/proxy never starts”', '“/proxy 一直起不来”'),
      text: both('It needs 3 CPUs, and public-1 has 4 free.', '它需要 3 个 CPU，而 public-1 有 4 个空闲。'),
      requests: choices(
        [DECLINE_REASONS, both('These are the reasons for declining each host.', '这些是拒绝每台主机的原因。')],
        [
          getApp('/proxy', 'cpus', 'acceptedResourceRoles', 'tasks', 'lastTaskFailure'),
          both(
            'It has no task and no lastTaskFailure, so it was never launched. This reply does not say why.',
            '既没有任务，也没有 lastTaskFailure，说明它从未启动过。这个响应没有说明原因。',
          ),
        ],
        [
          GET_DEPLOYMENTS,
          both(
            'A deployment is waiting for /proxy, but does not say why.',
            '有一个部署在等待 /proxy，但没有说明原因。',
          ),
        ],
      ),
      question: prediction({
        text: both('Why does Marathon decline public-1?', 'Marathon 为什么拒绝 public-1？'),
        answers: [
          both('Other apps are using its CPUs', '它的 CPU 被其他应用占用了'),
          both('It is reserved for a role', '它被预留给了某个角色'),
          both('It has too little memory', '它的内存太少'),
        ],
        correct: 1,
      }),
      notes: both(
        'Let the room choose the request, and read the unhelpful replies too: they rule out a crash.',
        '让大家选择请求。没有直接给出原因的响应也要读：它们排除了崩溃的可能。',
      ),
    },
    {
      subject: highlight('agent', 'public-1'),
      title: both('Never launched? Ask the queue', '从未启动？查队列'),
      text: both(
        'Read the first reason of the host that should fit. public-1 is reserved for the role slave_public, but /proxy accepts only unreserved resources (“*”), so it finds no CPUs or memory there.',
        '找到本该放得下的主机，读它的第一个原因。public-1 预留给了角色 slave_public，而 /proxy 只接受未预留的资源（“*”），所以它在那里找不到 CPU 和内存。',
      ),
      requests: [
        {
          ...DECLINE_REASONS,
          text: both(
            'In the full reply, scroll past the summary: it names every possible reason.',
            '读完整的响应时请跳过汇总：它列出了所有可能的原因。',
          ),
        },
      ],
      button: both('Let /proxy accept that role', '让 /proxy 接受这个角色'),
      notes: both(
        'DC/OS reserves the hosts that face the internet in this way. Other common reasons are UnfulfilledConstraint and InsufficientPorts. If the list stays empty, Marathon is getting no offers.',
        'DC/OS 就是这样预留面向公网的主机的。其他常见原因还有 UnfulfilledConstraint 和 InsufficientPorts。如果列表一直为空，说明 Marathon 收不到邀约。',
      ),
    },
    {
      moment: { atMs: 23_000 },
      subject: YOU,
      progress: both('You send the change', '你发出了修改'),
      title: both('Marathon refuses your fix', 'Marathon 拒绝了你的修改'),
      text: both(
        'The deployment that is waiting for /proxy locks it. You can override that deployment, or roll it back.',
        '正在等待 /proxy 的那个部署锁住了它。你可以强制覆盖这个部署，也可以回滚它。',
      ),
      requests: [ACCEPT_ROLE.request],
      question: {
        text: both('What gets /proxy running?', '怎样才能让 /proxy 运行起来？'),
        answers: [
          {
            text: both('Wait, and send the change again', '等一会儿，再发一次修改'),
            ...wrongFix(ACCEPT_ROLE, 32_000),
            delayMs: 30_000,
            explanation: both(
              'A deployment has no timeout. This one can never finish, so the lock stays.',
              '部署没有超时。这个部署永远完成不了，所以锁一直都在。',
            ),
          },
          {
            text: both('Roll the deployment back', '回滚这个部署'),
            ...wrongFix(ROLL_BACK, 5000),
            explanation: both(
              'A rollback restores the state before the deployment. /proxy did not exist then, so it is deleted.',
              '回滚会恢复到部署之前的状态。那时还没有 /proxy，所以它被删除了。',
            ),
          },
          {
            text: both('Send it with force=true', '加上 force=true 再发'),
            ...rightFix(FORCE_ROLE.request, 12_000),
            explanation: both(
              'That cancels the stuck deployment, which had nothing else to do, and starts yours.',
              '这会取消卡住的部署（它没有别的事要做），并开始你的部署。',
            ),
          },
        ],
      },
      notes: both(
        'Ask why force=true does not belong in a deploy script: it would cancel a colleague’s healthy upgrade halfway.',
        '提问：为什么不该把 force=true 写进部署脚本？它会把同事正常进行的升级中途取消。',
      ),
    },
    {
      moment: { atMs: 35_000 },
      subject: highlight('agent', 'public-1'),
      progress: both('You send it with force=true', '你加上 force=true 再发一次'),
      title: both('Look before you force', '强制之前先看一眼'),
      text: both(
        '/proxy is running. But both ways out have a risk. force=true abandons the deployment halfway, for all its affectedApps. A rollback undoes all of it, and deletes the apps that it created.',
        '/proxy 已经运行。但两种办法都有风险：force=true 会中途放弃部署，波及它的所有 affectedApps；回滚会撤销整个部署，并删除它创建的应用。',
      ),
      requests: [
        {
          ...GET_DEPLOYMENTS,
          text: both(
            'None is left now. Next time, read affectedApps here before you force.',
            '现在已经没有部署了。下次强制之前，先在这里查看 affectedApps。',
          ),
        },
      ],
      button: both('Open ticket 2', '打开工单 2'),
      notes: both(
        'After a bad upgrade, a rollback is the safe choice if you do not know the cause yet: the old version is known to work.',
        '升级出了问题而原因还不清楚时，回滚是稳妥的选择：旧版本是确定能用的。',
      ),
    },
    {
      moment: { atMs: 60_000 },
      subject: YOU,
      progress: both('Ticket 2 comes in', '工单 2 来了'),
      title: both('“/report keeps restarting”', '“/report 不停地重启”'),
      text: both('It asks for 512 MB, and its host has 4 GB free.', '它申请了 512 MB，而它的主机有 4 GB 空闲。'),
      requests: choices(
        [
          getQueue('app.id', 'delay', 'lastUnusedOffers.reason'),
          both(
            'A launch delay means that its tasks keep failing. Marathon waits longer after each failure.',
            '有启动延迟，说明它的任务在反复失败。每失败一次，Marathon 就等得更久。',
          ),
        ],
        [
          failureOf('/report'),
          both(
            'The message says why the last task ended. The executor adds 32 MB to the app’s request.',
            'message 说明了上一个任务结束的原因。执行器会在应用的申请量上再加 32 MB。',
          ),
        ],
        [
          GET_DEPLOYMENTS,
          both(
            'Nothing is locked. Without a health check, the deployment ended when the first task started.',
            '没有应用被锁住。没有健康检查时，第一个任务一启动，部署就结束了。',
          ),
        ],
      ),
      question: {
        text: both('What stops the restarts?', '怎样才能让它不再重启？'),
        answers: [
          {
            text: both('Raise the app’s mem to 1024', '把应用的 mem 提高到 1024'),
            ...rightFix(MORE_MEMORY.request, 30_000),
            delayMs: 999, // Sent with the scenario's action, so that its reply names the version in the next part.
            explanation: both(
              'What an app asks for is also its limit. No deployment was in progress, so you needed no force.',
              '应用的申请量同时也是它的上限。当时没有进行中的部署，所以不需要 force。',
            ),
          },
          {
            text: both('Add a host with 16 GB', '增加一台 16 GB 的主机'),
            ...wrongFix({ action: { do: 'addAgent', agent: privateAgent('agent-3', 2, 16_384) } }, 14_000),
            explanation: both(
              'It fails again. The limit is what the app asked for, on any host.',
              '它又失败了。不论在哪台主机上，上限都是应用的申请量。',
            ),
          },
          {
            text: both('Reset the launch delay', '重置启动延迟'),
            ...wrongFix(RESET_DELAY, 10_000),
            explanation: both(
              'It only fails again sooner. The delay is a symptom, not the cause.',
              '它只是更快地再次失败。延迟是症状，不是原因。',
            ),
          },
        ],
      },
      notes: both(
        'Ask what the message would be after an ordinary crash: only an exit status. The cause is then in the task’s stderr, in its sandbox on the agent.',
        '提问：普通的崩溃会给出什么 message？只有退出码。这时原因在任务的 stderr 里，位于代理节点上的沙箱中。',
      ),
    },
    {
      moment: { atMs: 90_000 },
      subject: highlight('agent', 'agent-2'),
      progress: both('/report gets 1024 MB', '/report 得到 1024 MB'),
      title: both('Launched, but gone? Ask the app', '启动后又没了？查应用'),
      text: both(
        '/report hit its memory limit, so the agent ended it. That is TASK_FAILED, like any crash, because Marathon did not ask for it. If the message has only an exit status, read the task’s stderr.',
        '/report 达到内存上限，被代理节点终止了。这不是 Marathon 要求的，所以和普通崩溃一样是 TASK_FAILED。如果 message 里只有退出码，就去看任务的 stderr。',
      ),
      requests: [
        {
          ...getApp('/report', 'tasksRunning', 'version', 'lastTaskFailure.version'),
          text: both(
            'lastTaskFailure stays after a fix. This one belongs to the old version.',
            '修复之后 lastTaskFailure 仍会保留。这一条属于旧版本。',
          ),
        },
      ],
      button: both('Open ticket 3', '打开工单 3'),
      notes: both(
        'An old lastTaskFailure is a common false lead. Always compare its version or timestamp.',
        '过时的 lastTaskFailure 常常把人引错方向。一定要核对它的 version 或 timestamp。',
      ),
    },
    {
      moment: { atMs: 145_000 },
      subject: YOU,
      progress: both('Ticket 3 comes in', '工单 3 来了'),
      title: both('“The deployment never ends”', '“部署一直完成不了”'),
      text: both('/api takes 40 seconds to warm up, and never crashes.', '/api 需要 40 秒预热，而且从不崩溃。'),
      requests: choices(
        [
          DECLINE_REASONS,
          both(
            'Nothing is waiting for an offer, so resources are not the problem.',
            '没有应用在等待邀约，所以问题不在资源。',
          ),
        ],
        [
          getApp(
            '/api',
            'tasksHealthy',
            'healthChecks.gracePeriodSeconds',
            'healthChecks.timeoutSeconds',
            'lastTaskFailure.state',
            'lastTaskFailure.message',
          ),
          both('TASK_KILLED means that the kill was requested.', 'TASK_KILLED 表示任务是应请求被终止的。'),
        ],
        [
          GET_DEPLOYMENTS,
          both(
            'It is waiting for a healthy instance. It affects only /api, so you can safely override it.',
            '它在等待一个健康的实例。它只涉及 /api，所以可以放心地强制覆盖。',
          ),
        ],
      ),
      question: {
        text: both('Which change lets the deployment finish?', '哪项修改能让部署完成？'),
        answers: [
          {
            text: both('Give the health check a longer timeout', '延长健康检查的超时'),
            ...wrongFix(update('/api', checked({ timeoutSeconds: 4 }), { force: true }), 30_000),
            explanation: both(
              'It is killed again. The check did not time out: /api answered at once, with 503.',
              '它又被终止了。检查并没有超时：/api 立刻就返回了 503。',
            ),
          },
          {
            text: both('Raise the grace period to 60 s', '把宽限期延长到 60 秒'),
            ...rightFix(LONGER_GRACE.request, 55_000),
            explanation: both(
              'Marathon now ignores failed checks until /api has warmed up.',
              '现在，在 /api 预热完成之前，Marathon 会忽略失败的检查。',
            ),
          },
          {
            text: both('Give /api more memory', '给 /api 更多内存'),
            ...wrongFix(update('/api', { mem: 1024 }, { force: true }), 30_000),
            explanation: both(
              'It is killed again. A task that exceeds its memory is TASK_FAILED, not TASK_KILLED.',
              '它又被终止了。超出内存的任务是 TASK_FAILED，而不是 TASK_KILLED。',
            ),
          },
        ],
      },
      notes: both(
        'Ask who ends the tasks before anyone votes. All three changes need force=true, so look at the deployments first.',
        '表决之前先问：是谁结束了这些任务？三项修改都需要 force=true，所以要先查看部署。',
      ),
    },
    {
      moment: { atMs: 200_000 },
      subject: highlight('lane', 'marathon'),
      progress: both('/api gets 60 seconds to warm up', '/api 有了 60 秒的预热时间'),
      title: both('Running is not healthy', '运行不等于健康'),
      text: both(
        'Marathon itself was killing /api. Failed checks counted after a grace period of only 5 seconds, so no task lived long enough to pass one. A deployment waits until its instances are healthy.',
        '终止 /api 的正是 Marathon。宽限期只有 5 秒，之后失败的检查就开始计数，所以没有一个任务能活到通过检查。部署会一直等到实例健康为止。',
      ),
      requests: [
        {
          ...getApp('/api', 'tasksRunning', 'tasksHealthy', 'deployments'),
          text: both(
            'An app without a health check always has tasksHealthy 0.',
            '没有健康检查的应用，tasksHealthy 始终是 0。',
          ),
        },
      ],
      button: both('Open ticket 4', '打开工单 4'),
      notes: both(
        'The grace period ends at the first passed check, so a generous one does not slow a deployment down.',
        '第一次检查通过时宽限期就结束了，所以把它设得宽裕些并不会拖慢部署。',
      ),
    },
    {
      moment: { atMs: 320_000 },
      subject: YOU,
      progress: both('Ticket 4 comes in', '工单 4 来了'),
      title: both('“/mailer shows 0 of 1 running”', '“/mailer 的运行数是 0”'),
      text: both(
        'It sends bills, so it must never run twice. The network team is restarting a switch.',
        '它负责发账单，绝不能同时运行两份。网络组正在重启一台交换机。',
      ),
      requests: choices(
        [DECLINE_REASONS, both('Marathon is not trying to replace it yet.', 'Marathon 还没有打算替换它。')],
        [
          getApp('/mailer', 'tasksRunning', 'tasks.host', 'tasks.state', 'unreachableStrategy.inactiveAfterSeconds'),
          both(
            'The master has lost contact with that host. Marathon waits at least 900 seconds before it replaces the task.',
            '管理节点与这台主机失去了联系。Marathon 至少会等 900 秒才替换这个任务。',
          ),
        ],
        [GET_DEPLOYMENTS, both('Nobody is changing the app.', '没有人在修改这个应用。')],
      ),
      question: {
        text: both('Do you act, or wait?', '你是动手，还是等待？'),
        answers: [
          {
            text: both('Restart /mailer', '重启 /mailer'),
            ...wrongFix(RESTART, 15_000),
            explanation: both(
              'Now two are sending bills. Marathon starts a new one, but cannot reach the old one to kill it.',
              '现在有两份在发账单。Marathon 启动了新实例，却无法终止联系不上的旧实例。',
            ),
          },
          {
            text: both('Mark the agent as gone', '把代理节点标记为永久下线'),
            ...wrongFix({ action: { do: 'markAgentGone', agent: 'agent-1' } }, 15_000),
            explanation: both(
              'Now two are sending bills. The master takes your word for it, but the host is still running /mailer.',
              '现在有两份在发账单。管理节点相信了你的话，可那台主机上的 /mailer 还在运行。',
            ),
          },
          {
            text: both('Wait for the network', '等待网络恢复'),
            ...rightFix(undefined, 55_000),
            explanation: both(
              'The switch is back, and so is the same task. It never stopped.',
              '交换机恢复了，原来的任务也回来了。它一直没有停过。',
            ),
          },
        ],
      },
      notes: both(
        'Ask what would change the answer: proof that the host is off, or an app that may run twice. The picture shows that /mailer is alive, but no reply does.',
        '提问：什么情况下答案会不同？确认主机已经关机，或者应用允许运行两份。图上能看到 /mailer 还活着，但任何响应都看不出来。',
      ),
    },
    {
      moment: { atMs: 375_000 },
      subject: highlight('agent', 'agent-1'),
      progress: both('You wait for the network', '你在等待网络恢复'),
      title: both('Unreachable is not dead', '不可达不等于已结束'),
      text: both(
        'A cut link and a dead host give the same reply, so check the host itself. If it is off for good, mark the agent as gone, and Marathon replaces its tasks at once.',
        '链路中断和主机宕机得到的响应完全一样，所以要去检查主机本身。如果它确实回不来了，就把代理节点标记为永久下线，Marathon 会立刻替换它的任务。',
      ),
      requests: [getApp('/mailer', 'tasksRunning', 'tasks.host', 'tasks.state')],
      button: both('Get the runbook', '领取排障手册'),
      notes: both(
        'The call is MARK_AGENT_GONE, in the master’s operator API. It cannot be undone: the agent is shut down if it returns.',
        '对应的调用是管理节点运维 API 中的 MARK_AGENT_GONE。它无法撤销：代理节点即使回来也会被关闭。',
      ),
    },
  ],
  runbook: [
    {
      symptom: both('Some or all instances never start', '部分或全部实例一直起不来'),
      request: getQueue('app.id', 'lastUnusedOffers.reason'),
      fix: both(
        'Read the first reason of a host that should fit. UnfulfilledRole: check acceptedResourceRoles. UnfulfilledConstraint: constraints. InsufficientPorts: requirePorts and hostPort. Otherwise: cpus, mem or disk. The master’s /slaves lists each host’s attributes and resources. If lastUnusedOffers stays empty, the cluster is full, or another framework is holding the offers.',
        '找到本该放得下的主机，读它的第一个原因。UnfulfilledRole：检查 acceptedResourceRoles。UnfulfilledConstraint：检查 constraints。InsufficientPorts：检查 requirePorts 和 hostPort。其他：检查 cpus、mem 或 disk。管理节点的 /slaves 列出了每台主机的属性和资源。如果 lastUnusedOffers 一直为空，说明集群已满，或者别的框架占着邀约。',
      ),
    },
    {
      symptom: both('It keeps restarting', '应用不停地重启'),
      request: getApp('/my-app', 'lastTaskFailure.message'),
      fix: both(
        'Memory limit: raise mem. Exit status: read the task’s stderr, in its sandbox on the agent.',
        '超出内存上限：提高 mem。只有退出码：到代理节点的沙箱里查看任务的 stderr。',
      ),
    },
    {
      symptom: both('All instances run, but the deployment never ends', '所有实例都在运行，部署却一直完成不了'),
      request: getApp('/my-app', 'tasksHealthy', 'healthChecks', 'readinessChecks', 'lastTaskFailure.message'),
      fix: both(
        'A health or readiness check has not passed, even if no failure is listed. Correct its port or path, or raise gracePeriodSeconds for a slow start.',
        '有健康检查或就绪检查没有通过，即使没有列出任何失败。改正它的端口或路径；如果只是启动慢，就提高 gracePeriodSeconds。',
      ),
    },
    {
      symptom: both('It has a task, but that is not running', '有任务，却没有在运行'),
      request: getApp('/my-app', 'tasks.state', 'tasks.host'),
      fix: both(
        'TASK_STAGING: read the agent’s log on that host for a slow or failing download. TASK_UNREACHABLE: check the host. If it is dead, send MARK_AGENT_GONE to the master. If it is alive, wait, but Marathon starts a second copy after inactiveAfterSeconds.',
        'TASK_STAGING：查看该主机上代理节点的日志，看下载是否缓慢或失败。TASK_UNREACHABLE：检查主机。确已宕机，就向管理节点发送 MARK_AGENT_GONE；还活着就等待，但过了 inactiveAfterSeconds，Marathon 会再启动一份。',
      ),
    },
    {
      symptom: both('You know what to change', '已经知道该改什么'),
      request: update('/my-app', { mem: 1024 }).request,
      fix: both(
        'Send only the fields that change. A list, such as constraints or healthChecks, is replaced as a whole. Then check that the deployment ends.',
        '只发送要修改的字段。constraints、healthChecks 这样的列表会被整个替换。然后确认部署已经完成。',
      ),
    },
    {
      symptom: both('Your change gets HTTP 409', '你的修改得到 HTTP 409'),
      request: { ...GET_DEPLOYMENTS, fields: ['id', 'affectedApps'] },
      fix: both(
        'Wait if the deployment is making progress. Otherwise resend with ?force=true, which abandons it halfway, or roll it back with DELETE /v2/deployments/ID, which deletes apps that it created.',
        '部署仍有进展就等待。否则加上 ?force=true 重发（会中途放弃该部署），或者用 DELETE /v2/deployments/ID 回滚（会删除它创建的应用）。',
      ),
    },
  ],
  takeaways: [
    both(
      'First ask whether a task was launched. If not, ask the queue. If so, ask the app.',
      '先弄清任务是否启动过。没有，就查队列；启动过，就查应用。',
    ),
    both('Find the cause before you force, restart or replace anything.', '先找到原因，再去强制、重启或替换。'),
  ],
  review: [
    {
      text: both(
        'An app has no task and no lastTaskFailure. Which request do you send, and which field do you read?',
        '一个应用既没有任务，也没有 lastTaskFailure。你会发哪个请求，看哪个字段？',
      ),
      explanation: both(
        'GET /v2/queue?embed=lastUnusedOffers. Read the first reason of the host that should fit.',
        'GET /v2/queue?embed=lastUnusedOffers。看本该放得下的那台主机的第一个 reason。',
      ),
    },
    {
      text: both(
        'One app’s last failure is TASK_FAILED, and another’s is TASK_KILLED. Where do you look next for each?',
        '一个应用最近的失败是 TASK_FAILED，另一个是 TASK_KILLED。接下来分别查哪里？',
      ),
      explanation: both(
        'TASK_FAILED: the message, then the task’s stderr. TASK_KILLED: the health check and its grace period.',
        'TASK_FAILED：先看 message，再看任务的 stderr。TASK_KILLED：看健康检查和它的宽限期。',
      ),
    },
    {
      text: both(
        'Your change gets HTTP 409. Name both ways out, and the risk of each.',
        '你的修改得到了 HTTP 409。说出两种解决办法，以及各自的风险。',
      ),
      explanation: both(
        'force=true abandons the other deployment halfway, for all its apps. A rollback undoes all of it, and deletes the apps that it created.',
        'force=true 会中途放弃另一个部署，波及它的所有应用。回滚会撤销整个部署，并删除它创建的应用。',
      ),
    },
  ],
})
