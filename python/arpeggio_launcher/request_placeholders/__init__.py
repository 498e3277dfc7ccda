"""Stands in for the chain, callbacks and chord that the message of a step lacks (`core/celery/continuation-placeholders.ts`)."""
