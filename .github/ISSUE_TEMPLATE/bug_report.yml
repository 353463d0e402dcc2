name: Bug report
description: Something is broken, or Mesoscope says something that is not true.
labels: [bug]
body:
  - type: textarea
    id: link
    attributes:
      label: Share link
      description: >-
        Go to the moment that shows the bug, click Share, then Copy link. A localhost link is fine.
        The link replaces possible secrets, but keeps host names, app ids and images.
        For a command line bug, paste the command and its input instead.
    validations:
      required: true
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: If the real Mesos, Marathon or bk-bcs behaves differently, include its version.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Mesoscope version
      description: See Help, or run `mesoscope --version`.
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Browser or Node.js version, and operating system
