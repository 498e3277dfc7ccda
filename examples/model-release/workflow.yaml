# Reuse the preparation, train until the loss is low, wait for an approval, and never release twice at once.
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  name: prepare
spec:
  parameters: [{ name: tenant, type: string }]
  chain:
    - { task: fetch_samples, immutable: true, args: [{ $parameter: tenant }] }
    - { task: start_model }
  finally: # once for each attempt of the step that uses this template
    - { task: close_source, immutable: true, args: [{ $parameter: tenant }] }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  name: model-release
spec:
  parameters: [{ name: tenant, type: string }]
  limit: { key: { $parameter: tenant }, maxRunning: 1, overlap: Wait }
  chain:
    - template: { name: prepare, parameters: { tenant: { $parameter: tenant } } }
      retry: { maxRetries: 2 }
    - name: model
      repeat: { body: { task: train_epoch }, until: result.loss < 0.01, maxTimes: 20 }
    - { wait: sign-off, type: boolean, waitLimit: 48h }
    - { task: release_model, when: result, immutable: true, args: [{ $result: model }] }
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  name: model-release
spec:
  template: { name: model-release, parameters: { tenant: acme } }
