"""Continues worker-driven runs: small canvases whose workers send each next step, as in Celery
(`core/runs/worker-driven/`).
"""
