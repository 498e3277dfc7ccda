"""Emulates `self.request.chain`, `.callbacks` and `.chord` in Workflow steps.

The operator's side is `core/celery/headers/continuation-placeholders.ts`.

The message of a step lacks these fields, because the operator sends the next steps.
"""
