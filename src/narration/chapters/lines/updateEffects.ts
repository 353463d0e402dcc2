/** Says where an accepted update of an app does something else than it seems to. */
import { asObjects, fieldOf, memberAt } from '#base/json.ts'
import type { FieldChange } from '#model/trace/causes.ts'
import { unique } from '#base/collections.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { EMPTIABLE_KEYS, omittedKeys } from '#model/marathon/omittedKeys.ts'
import type { OverviewContext } from '../context.ts'
import { countsAt, versionCreatedBy } from '../facts.ts'
import { definitionOf } from '../rows/rules.ts'
import type { WorkloadContext } from './workloadStatus.ts'

export function omittedKeysText(context: WorkloadContext): string | false {
  return context.state !== 'requested' && keptKeysText(context, omittedKeys)
}

/** Says that Marathon keeps the keys which `findKeys` picks from the app and the chapter's update. */
export function keptKeysText(context: OverviewContext, findKeys: typeof omittedKeys): string | false {
  const { phrases, chapter } = context
  if (chapter.action?.do !== 'updateApp' || chapter.action['replace'] || !chapter.workload) return false
  const before = definitionOf(context, chapter.workload, chapter.firstOrdinal)
  const keys = findKeys(before, chapter.action['app'])
  if (!keys[0] || embeddedPod(before)) return false
  const example = `"${keys[0]}": ${Array.isArray(fieldOf(before, keys[0])) ? '[]' : '{}'}`
  const text = keys.every((key) => EMPTIABLE_KEYS.includes(key)) ? 'tell.omitted' : 'tell.omitted.replace'
  return phrases.t(text, { keys: phrases.words.list(keys), count: keys.length, example })
}

/** Marathon creates no version for the same definition, whatever `forcePullImage` says. Source: GroupVersioningUtil.scala. */
export function unchangedUpdateText({ phrases, chapter, workload, cursor, counts }: WorkloadContext): string | false {
  if (chapter.action?.do !== 'updateApp' || versionCreatedBy(chapter, cursor)) return false
  const before = countsAt(workload, chapter.firstOrdinal)
  // A forced update takes over the launches and kills of the deployment that it cancels.
  return before?.wanted === counts.wanted && !before.deploying && before.old === 0 && phrases.t('tell.unchanged')
}

/** `container.portMappings.0.hostPort` belongs to `portMappings`, and `container.docker.privileged` to itself. */
const settingOf = ({ path }: FieldChange): string => path.replace(/^container\.|\.\d+(?:\..*)?$/g, '')

function fixedHostPortsOf({ path, from }: FieldChange): readonly unknown[] {
  return (path.endsWith('.hostPort') ? [from] : asObjects(from).map(({ hostPort }) => hostPort)).filter(Boolean)
}

/** An update merges only the top-level keys, so it drops what its `container` omits. Source: AppConversion.scala. */
export function containerLossText({ phrases, chapter, cursor }: WorkloadContext): string | false {
  const container = fieldOf(chapter.root.action?.['app'], 'container')
  if (!container) return false
  const isSent = (setting: string): boolean =>
    [setting, `docker.${setting}`].some((path) => memberAt(container, path.split('.')) !== undefined)
  const lost = (versionCreatedBy(chapter, cursor)?.changes ?? []).filter(
    (change) =>
      change.path.startsWith('container.') &&
      change.from &&
      change.path !== 'container.type' &&
      !isSent(settingOf(change)),
  )
  if (lost.length === 0) return false
  const ports = lost.flatMap(fixedHostPortsOf).map(String)
  const settings = unique(lost.map(settingOf)).map((name) =>
    name === 'portMappings' && ports.length > 0
      ? phrases.t('mappingOfPort', { ports: phrases.words.list(ports), count: ports.length })
      : name,
  )
  return phrases.t('tell.containerLoss', { settings: phrases.words.list(settings) })
}
