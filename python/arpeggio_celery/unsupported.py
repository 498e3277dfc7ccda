"""The exceptions that make a canvas run natively in Celery instead of through Arpeggio."""


class UnsupportedCanvas(Exception):
    """The canvas cannot go through Arpeggio, and nothing of it was sent. The text says why."""


class OptedOut(Exception):
    """A part of the canvas has the option `arpeggio=False`."""
