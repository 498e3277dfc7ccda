apiVersion: v2
name: arpeggio
description: Celery's canvas — chain, group, chord — as Kubernetes resources, over warm workers that scale on queue depth
type: application
version: 0.12.0
appVersion: 0.12.0
# The admission policy needs 1.30, selecting Workflows by state 1.31; -0 lets the versions of vendors match.
kubeVersion: ">=1.31.0-0"
keywords: [celery, workflow, queue, gpu, autoscaling, redis]
annotations:
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Basic Install
  artifacthub.io/prerelease: "true"
  artifacthub.io/category: integration-delivery
