apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: answers }
spec:
  defaultQueue: answers
  map:
    task: tasks.answer
    over: ['What is the capital of France?', 'What is the capital of Japan?', 'What is the capital of Italy?']
