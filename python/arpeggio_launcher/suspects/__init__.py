"""Tasks that may have killed a worker. The operator marks their messages (`core/celery/redelivery.ts`)."""
