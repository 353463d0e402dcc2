/** The dialog that scales an app. */
export default {
  'scale.title': 'Scale an app',
  'scale.app': 'App',
  'scale.instances': 'Instances',
  'scale.force': 'Override a deployment in progress (force)',
  'scale.invalid': 'Enter a whole number from 0 to {max}.',
  'scale.do': 'Scale',
  'scale.none': 'There is no app at this moment. Submit one first.',
} as const
