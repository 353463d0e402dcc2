/**
 * The code that tells about workloads and diagnoses their waits. A run without a workload never calls it, so the page
 * loads it after a link's first chapter, and holds back later records until then. `tools/workloadCode.mjs` reads this
 * list, and makes these modules a file of their own.
 */
import '../history/waits.ts'
import '../text/factText.ts'
import '../text/whyText.ts'
import '#model/demand.ts'
import '../why/batchTasks.ts'
import '../why/explain.ts'
import '../why/failures.ts'
import '../why/instances.ts'
import '../why/processDemand.ts'
import '../why/rejectedSubmission.ts'
import '../why/taskReality.ts'
import './lines/versions.ts'
import './lines/why.ts'
import './lines/workloadLine.ts'
import './lines/workloadStatus.ts'
import './rows/endings.ts'
