/** Key in `localStorage` that is set if there are stored workspaces. */
export const HAS_WORKSPACES_KEY = 'mesoscope.kept'
/** Legacy key, under which an earlier release stored its single workspace. It is read, never written. */
export const LEGACY_WORKSPACE_KEY = 'mesoscope.branches'
