apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: tickets }
spec:
  defaultQueue: tickets
  chain:
    - { task: tasks.load, args: [train] }
    - map: { task: tasks.preprocess, batch: 4 } # in parallel, four tickets in each call
    - { task: tasks.train, name: training, kwargs: { epochs: 50 }, timeLimit: 1h }
    - group:
        - task: tasks.evaluate
        - map:
            task: tasks.classify
            over: [I cannot sign in, 404, You billed me too much, The box never came]
            kwargs: { model: { $result: training.model } }
            maxFailures: 1 # 404 is no text, and fails alone
