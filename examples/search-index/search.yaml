apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: search }
spec:
  task: tasks.search
  queue: read # one question needs no GPU
  args: ['Why does my loaf not rise?']
