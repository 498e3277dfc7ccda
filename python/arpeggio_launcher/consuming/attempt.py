"""Defines `Attempt`: the latest event of one attempt of a call, which `attempts/record.py` writes for the operator."""

from __future__ import annotations

from typing import Any

from .. import shared_with_operator as shared

BRIEF_MS = shared.EVENT_TTL_MS['Begun']
LATEST_MS = 2**53
# After these states, another message continues under the same task id.
CONTINUING_STATES = ('Retrying', 'Requeued', 'Replaced')


class Attempt:
    is_end_written = False
    is_marked_early = False
    traceback: str | None = None

    def __init__(self, event: dict[str, Any], step: str | None, replaced_step: str | None) -> None:
        self.event = event
        self.step = step
        self.replaced_step = replaced_step
        works_for = replaced_step or step
        if works_for and works_for != event['id']:
            event['stepId'] = works_for
        # When the attempt was last reported to the operator as running.
        self.reported_at: float | None = None

    def step_to_report(self) -> str | None:
        """The Workflow step that needs the current event because no stored result conveys it, or None."""
        state = self.event['attempt']
        is_decisive = shared.EVENT_TTL_MS[state] > BRIEF_MS
        if self.replaced_step:
            # The step stays Replaced until a part of its replacement ends in a way after which no result can come.
            is_inner_without_result = state == 'Unstored' and self.step != self.replaced_step
            return self.replaced_step if is_decisive and state != 'Replaced' and not is_inner_without_result else None
        must_report = is_decisive or state == 'Retrying' or self.reported_at is not None
        return self.step if must_report else None

    def order(self) -> int:
        """Of two events of a step, the higher order wins. A replacement is always last, whatever the clocks say."""
        return LATEST_MS if self.replaced_step else int(self.event['beganAtMs'])

    def is_due(self, now: float) -> bool:
        """Whether it is time to report, or to report again, that this attempt is running."""
        if self.reported_at is None:
            return bool(now * 1000 - self.event['beganAtMs'] >= shared.REPORT_BEGUN_AFTER_MS)
        return abs(now - self.reported_at) * 1000 >= shared.REPEAT_BEGUN_MS
