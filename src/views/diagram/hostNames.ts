/** The names that an operator would see on the host: `mesos-docker-executor`, `docker pull nginx`, `201 Created`. */
import { asText, fieldOf } from '#base/json.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { reportedState } from '#model/trace/messageParts.ts'
import { launchInfoOf, usesDockerExecutor } from '#facts/history/launches.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { LabelContext } from './labels.ts'
import { tasksOf, workOf } from './work.ts'

const MAX_FILE_NAMES = 2

const HTTP_REASONS: Readonly<Record<string, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  409: 'Conflict',
  422: 'Unprocessable Entity',
  503: 'Service Unavailable',
}

const fileNameOf = (uri = ''): string => maskCredentials(uri).split(/[?# ]/, 1)[0]?.split('/').at(-1) ?? ''

/** How the newest task of an executor, a container or a process was launched. */
export function launchOf(run: RunIndex, machine: TraceParticipant, record: number) {
  const task = tasksOf(run, machine, record).at(-1)
  const { info, executor } = (task && launchInfoOf(run.trace, task)) ?? {}
  return { info, executor, isDocker: task && usesDockerExecutor(run, task), isPod: executor?.type === 'DEFAULT' }
}

/** A message's real name, where the trace has a simpler one. */
export function hostNameOf(
  { run, words }: { run: RunIndex; words: FeatureWords<'arrows'> },
  sent: number,
): string | undefined {
  const name = run.trace.nameAt(sent)
  if (HTTP_REASONS[name]) return `${name} ${HTTP_REASONS[name]}`
  // In BCS it is often a script that exits, while the process lives on.
  const script = name === 'exit' ? asText(fieldOf(run.trace.body(sent), 'of')) : undefined
  if (script?.endsWith('Cmd')) return words.t('scriptExits', { script })
  if (name !== 'fork' && name !== 'SIGTERM' && name !== 'SIGKILL') return undefined
  const { isDocker, isPod } = launchOf(run, run.to(sent), sent)
  if (isDocker) return { fork: 'docker run', SIGTERM: 'docker stop (SIGTERM)', SIGKILL: words.t('killByDocker') }[name]
  if (!isPod) return undefined
  return name === 'fork' ? words.t('viaAgent') : words.t('signalViaAgent', { signal: name })
}

/** The name of an executor's program, of a pod's container, or else "container" or "process". */
export function programName({ run, words }: LabelContext, machine: TraceParticipant, record: number): string {
  const { info, executor, isDocker, isPod } = launchOf(run, machine, record)
  if (machine.kind !== 'executor') return (isPod && info?.name) || words.t(isDocker ? 'of.container' : 'of.process')
  if (isDocker || isPod) return isPod ? 'mesos-default-executor' : 'mesos-docker-executor'
  return info && !executor ? 'mesos-executor' : fileNameOf(executor?.command?.value) || words.t('of.executor')
}

/** The name of the bar whose timer a record arms. */
export function workName({ run, words }: LabelContext, armed: number): string {
  const name = workOf(run, armed)?.name
  // The update manager forwards the update just before it arms the timer.
  if (name === 'ack') return words.t('work.ack', { state: reportedState(run.trace, armed - 1) ?? '' })
  if (name !== 'pull' && name !== 'fetch') return words.maybe(`work.${name}`, {}, '')
  const machine = run.from(armed)
  const { info, executor, isDocker } = launchOf(run, machine, armed)
  const { container, command } = (machine.kind === 'executor' && executor) || info || {}
  const image = maskCredentials(container?.image ?? '')
  if (name === 'pull') return isDocker ? `docker pull ${image}` : words.t('work.pull', { image })
  const files = command?.uris?.map((uri) => fileNameOf(uri)) ?? []
  if (files.length > MAX_FILE_NAMES) return words.t('work.fetchMany', { count: files.length })
  return words.t('work.fetch', { files: words.series(files) })
}
