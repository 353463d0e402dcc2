/** Log patterns for Marathon refusing an app or declining offers. A row is [pattern, source file, example line]. */
import { guessedCause, provenCause, type CausePattern } from './pattern.ts'

/** Each group names a cause and the program that logs it. pattern.ts defines placeholders such as `<APP>`. */
export const OFFER_PATTERNS: readonly CausePattern[] = [
  ...provenCause('app-refused', 'scheduler', [
    [
      // An access log line with a 4xx status. `subject` captures the id in the path, if there is one.
      '(?:POST|PUT) (?:/v2/|//)\\S{0,200}?(?:apps|pods|groups)(?:/{0,2}(?<subject>/\\w[\\w./-]{0,500}?)(?:/restart|/)?(?=[? ]))?\\S* HTTP/[\\d.]+" (?:400|401|403|409|422)',
      'JettyRequestLog.scala',
      '"POST /v2/apps HTTP/1.1" 422 120',
    ],
  ]),
  ...provenCause('constraint-unmet', 'scheduler', [
    [
      'Constraints for (?:run spec|app) <APP>\\]? not satisfied',
      'ResourceMatcher.scala',
      'Offer [O1]. Constraints for run spec [/shop] not satisfied.',
    ],
    [
      'did not satisfy constraints for app <APP>',
      'TaskBuilder.scala 0.8',
      'Offer did not satisfy constraints for app [/shop].',
    ],
  ]),
  ...provenCause('port-unavailable', 'scheduler', [
    [
      "(?:Couldn't find host port|Cannot find range with host port)(?:.{0,200} for (?:run spec|app) <APP>)?",
      'PortsMatcher.scala',
      "Couldn't find host port 80 (of 80) in any offered range for run spec [/shop]",
    ],
    [
      "(?:Couldn't find \\d+|Insufficient) ports in offer(?: for (?:run spec|app) <APP>)?",
      'PortsMatcher.scala',
      "Couldn't find 2 ports in offer for run spec [/shop]",
    ],
    ['App ports are not available in the offer', 'TaskBuilder.scala 0.8', 'App ports are not available in the offer.'],
  ]),
  ...provenCause('insufficient-resources', 'scheduler', [
    [
      '(?:Not all basic resources satisfied| NOT SATISFIED)',
      'ResourceMatcher.scala',
      'Not all basic resources satisfied: cpus NOT SATISFIED (8.0 > 2.0)',
    ],
    ['(?:cpus|cpu|mem|disk|gpus) not in offer', 'ResourceMatcher.scala 0.15', 'Offer [O1]. cpu not in offer'],
  ]),
  // Despite its wording, Marathon goes on to match the offer after this warning.
  ...guessedCause('insufficient-resources', 'scheduler', [
    [
      'Will never match for <APP>\\. ',
      'InstanceOpFactoryImpl.scala',
      'Will never match for /shop. The runSpec is not configured to accept unreserved resources.',
    ],
  ]),
  // Marathon prints these after any mismatch.
  ...guessedCause('insufficient-resources', 'scheduler', [
    [
      'Insufficient (?:resources for|for) <APP>\\]? \\(need',
      'TaskBuilder.scala 0.15',
      'Offer [O1]. Insufficient resources for [/shop] (need cpus=9.0',
    ],
    ['No matching offer for <APP>', 'TaskBuilder.scala 0.8', 'No matching offer for /shop (need cpus=9.0)'],
  ]),
  ...provenCause('agent-in-maintenance', 'scheduler', [
    [
      'Agent \\[.{0,200} on host \\[[^\\]]{1,200}\\] unavailable',
      'ResourceMatcher.scala',
      'Offer [O1]. Agent [S1] on host [node-1] unavailable.',
    ],
    // The agent's id ends with a line break, so this is usually a line of its own.
    ['on host \\[[^\\]]{1,200}\\] unavailable', 'ResourceMatcher.scala', 'on host [node-1] unavailable.'],
  ]),
  ...provenCause('offer-timeout', 'scheduler', [
    [
      'Could not process offer .{1,200} (?:in time|within \\d+)',
      'OfferProcessorImpl.scala 1.4',
      "Could not process offer 'O1' in time. (See --offer_matching_timeout)",
    ],
    [
      'did not respond with a matching result in time',
      'OfferMatcherManagerActor.scala',
      'Matchers m did not respond with a matching result in time for offer O1.',
    ],
  ]),
  ...provenCause('backoff', 'scheduler', [
    [
      'Task launch delay for <APP>.{0,200}(?:is now|is set to| to) \\[?<NONZERO>',
      'RateLimiter.scala',
      'Task launch delay for [/shop - v] is set to 4 seconds',
    ],
  ]),
]
