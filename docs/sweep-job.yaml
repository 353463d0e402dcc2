# A sweep as a Kubernetes Indexed Job: each pod takes one shard (docs/sweep.md). completions is the number of shards.
apiVersion: batch/v1
kind: Job
metadata:
  name: mesoscope-sweep
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimit: 4
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels:
        app: mesoscope-sweep
    spec:
      restartPolicy: Never
      containers:
        - name: sweep
          # The target `command` of the Dockerfile.
          image: mesoscope-command:latest
          env:
            - name: SHARDS
              value: '16'
          # Indexes count from 0, shards from 1.
          command: ['sh', '-c']
          args:
            - >-
              mesoscope sweep /scenario/scenario.json
              --seeds 1..16000 --find 'waits(/web) > 30s'
              --shard "$((JOB_COMPLETION_INDEX + 1))/$SHARDS"
          volumeMounts:
            - name: scenario
              mountPath: /scenario
              readOnly: true
          resources:
            requests:
              cpu: '1'
              memory: 512Mi
            limits:
              memory: 1Gi
      volumes:
        - name: scenario
          configMap:
            name: mesoscope-scenario
