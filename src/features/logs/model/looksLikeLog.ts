/** Tells logs of Mesos, Marathon or the OOM killer from other texts that a user opens. */
import { matchLine } from './matchLine.ts'

const SAMPLE_LENGTH = 65_536
const YAML_SAMPLE_LENGTH = 2000

const LOG_MARKERS = [
  // A source file of Mesos: "master.cpp:100]".
  /\b(?:master|slave|sched|exec|executor|hierarchical|containerizer|fetcher)\.[ch]pp:\d+\]/,
  // Any header of glog: "I0101 10:00:00.000000  4711 group.cpp:100]".
  /\b[IWEF]\d{4,8} [\d:.]{15} +\d+ \w+\.[ch]pp:\d+\]/,
  // A class or an actor of Marathon.
  /mesosphere\.(?:marathon|chaos)\.|akka:\/\/marathon/,
  // A time, then a Java class of Mesos or a tag of syslog: "10:00:00 host mesos-agent[7]: ".
  /\d\d:\d\d:\d\d.{1,80}(?:org\.apache\.mesos\.|(?:mesos-(?:master|slave|agent)|marathon)\[\d+\]: )/,
]
const JSON_START = /^\s*(?:\[\s*)?\{\s*["/}]/
/** The first line has a key of Marathon's events, or of the JSON logs of Docker, journald or Logstash. */
const JSON_LOG = /^.{0,4000}"(?:eventType|log|MESSAGE|@timestamp)"/
const YAML_KEY = /^[ -]{0,20}(?:id|agents|apps): /m

/** Whether the line matches a known cause of failure, or a known event that does not merely confirm a cause. */
function isKnownLine(line: string): boolean {
  const { step, cause } = matchLine(line) ?? {}
  return Boolean(cause ?? (step && step.pattern.kind !== 'confirmation'))
}

/** Rejects JSON or YAML that quotes log lines. With `mayFollowDocument` (a mail, an issue), a log may come after it. */
export function looksLikeLog(text: string, { mayFollowDocument = false } = {}): boolean {
  const head = text.slice(0, SAMPLE_LENGTH)
  const isJsonDocument = JSON_START.test(head) && !JSON_LOG.test(head.trimStart())
  if (isJsonDocument && !mayFollowDocument) return false
  if (LOG_MARKERS.some((marker) => marker.test(head))) return true
  const isYamlDocument = YAML_KEY.test(head.slice(0, YAML_SAMPLE_LENGTH)) && !head.includes('"eventType"')
  if (isYamlDocument && !mayFollowDocument) return false
  return head.split('\n').some(isKnownLine)
}
