apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: index }
spec:
  chain:
    - { task: tasks.list_documents, queue: read, args: [documents] }
    - map:
        maxFailures: 100
        each:
          chain:
            - { task: tasks.read, queue: read }
            - { task: tasks.embed, queue: embed }
            - { task: tasks.save, queue: save }
