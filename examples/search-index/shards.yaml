apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: shards }
spec:
  chain:
    - { task: tasks.list_new_shards, queue: read, args: [shards] }
    - map:
        each:
          chain:
            - { task: tasks.read_shard, queue: read }
            - { task: tasks.index_shard, queue: embed }
    - { task: tasks.total, queue: save }
