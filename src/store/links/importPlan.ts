/** Apps that were imported together; the plan view shows the outcome of each. */
import type { AppError } from '#model/import/validateApps.ts'
import { createStore } from 'zustand/vanilla'

export interface RefusedApp {
  readonly id: string
  /** Name of the imported file. */
  readonly name: string
  /** JSON text of the app, for the Submit dialog. */
  readonly text: string
  readonly problems: readonly AppError[]
}

/** A file that is neither an app nor a group of apps. */
export interface UnknownFile {
  readonly name: string
  /** Translation key of the file's description, `foreign.…`. */
  readonly what: string
}

export interface ImportPlan {
  /** Ids of apps that were submitted. */
  readonly apps: readonly string[]
  readonly refused: readonly RefusedApp[]
  /** Id of the refused app that the user has last chosen to correct. */
  readonly correctedId: string | null
  readonly unknownFiles: readonly UnknownFile[]
  /** Apps of `apps` that were already running and were updated, and the time of the update. */
  readonly changed: ReadonlySet<string>
  readonly changedAtMs: number
  /** Opens the same apps in a new DC/OS cluster; null if they are already in one. */
  readonly openInNewCluster: (() => void) | null
}

export const importPlanStore = createStore<ImportPlan>(() => ({
  apps: [],
  refused: [],
  correctedId: null,
  unknownFiles: [],
  changed: new Set(),
  changedAtMs: 0,
  openInNewCluster: null,
}))
