apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: summaries }
spec:
  defaultQueue: prompts
  map:
    task: tasks.summarize
    over:
      - The parcel came a week late, and the box was wet.
      - I was billed twice in March, and would like one payment back.
      - Since the update, the app closes whenever I open the camera.
