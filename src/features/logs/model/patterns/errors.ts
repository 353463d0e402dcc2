/** Patterns that mark any line as an error or a warning, and the harmless errors that healthy clusters print too. */
import { linePattern, type LinePattern } from './pattern.ts'

/** MMDD or YYYYMMDD, then the time. Digits are spelled out because patterns are looked up by their literal prefix. */
const GLOG_DATE = '(?:(?:01|02|03|04|05|06|07|08|09|10|11|12)(?:0|1|2|3)\\d|20(?:1|2|3)\\d{5}) \\d\\d:\\d\\d:'

/** The first pattern that matches counts: a harmless error has the group `harmless`. */
export const ERROR_PATTERNS: readonly LinePattern[] = [
  // The peer closed the connection first. Source: process.cpp, socket.hpp.
  '(?:Failed to shutdown socket|Shutdown failed on fd)(?<harmless>)',
  // A program was stopped on request. Source: logging.cpp.
  'Received signal SIGTERM(?<harmless>)',
  // The agent stops collecting the resource usage of a container that has ended. Source: slave.cpp 0.22.
  'Failed to unmonitor container(?<harmless>)',
  // Marathon up to 0.15 asks for the leader before its own candidacy is stored. Source: CandidateImpl.java.
  'is not a candidate for leader(?<harmless>)',
  // The header of glog: severity and date.
  `(?:E|F)${GLOG_DATE}`,
  // A log level, but not the end of a longer word or of TASK_ERROR.
  '(?:ERROR|FATAL|SEVERE)(?<![A-Za-z]\\w{5,7}|TASK_ERROR)\\b',
  '(?:level=|"level":"|"level": ")(?:error|fatal)',
  // Errors that are printed without a logger.
  '(?:EXIT with status \\d|ABORT: \\(|Check failed: |\\*\\*\\* Aborted at |terminate called after)',
  '(?:Exception in thread "|Traceback \\(most recent|panic: |error while loading shared libraries)',
  '(?:: command not found|: not found$|: Permission denied$|: No such file or directory$)',
  // systemd, about a program that ended.
  'code=(?:exited, status=[1-9]|dumped)',
  // Warnings, except glog's own "WARNING: Logging before InitGoogleLogging()".
  `W${GLOG_DATE}`,
  'WARN(?:ING)?\\b(?!: Logging before)',
  // Before 1.0, Mesos prints the reason of an exit without a header: at most syslog's or Compose's prefix is before it.
  '(?:Failed to |Error: )(?<=(?:^|\\d\\]: |\\| )(?:Failed to |Error: ))',
].map((source) => linePattern(/* program */ null, source))
