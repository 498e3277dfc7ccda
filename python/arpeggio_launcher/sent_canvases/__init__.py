"""Continues the canvases of worker-driven runs, whose steps travel in Celery's own fields (`core/sent-canvases/`)."""
