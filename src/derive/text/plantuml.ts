/** A run as a PlantUML sequence diagram. */
import type { TraceStore } from '#model/trace/store.ts'
import { sequence, type SequenceOptions } from './sequence.ts'

/**
 * Prints the lanes of the depth as participants, and each message with its ordinal and the virtual ms of its
 * departure. Ends with a line end.
 */
export function plantuml(trace: TraceStore, options: SequenceOptions): string {
  const { lanes, messages, idOf, nameOf } = sequence(trace, options)
  const lines = ['@startuml', 'hide footbox']
  for (const lane of lanes) lines.push(`participant "${plantumlEscaped(nameOf(lane))}" as ${idOf(lane)}`)
  for (const { ordinal, at, from, to, label, isLost } of messages) {
    lines.push(`${idOf(from)} ${isLost ? '->x' : '->'} ${idOf(to)} : [${ordinal}] ${at} ms ${plantumlEscaped(label)}`)
  }
  lines.push('@enduml')
  return `${lines.join('\n')}\n`
}

/**
 * Special characters of PlantUML, single or doubled (`__`, `**`, `//`, `--`); written as code points they have no
 * effect.
 */
const MARKUP = /[\\"~<>%&$#]|([*_/\-='^])\1+/g

export function plantumlEscaped(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ').replace(MARKUP, (signs) => [...signs].map(codePoint).join(''))
}

function codePoint(sign: string): string {
  return `<U+${sign.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}>`
}
