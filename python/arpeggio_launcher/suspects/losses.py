"""Reads from a message's headers how many workers died while they held it, and decides whether it may run again."""

from __future__ import annotations

from typing import Any, Mapping

from billiard.exceptions import WorkerLostError

from .. import shared_with_operator as shared


class PoisonMessage(Exception):
    __module__ = 'arpeggio'


def values_in(headers: Mapping[str, Any], name: str) -> list[Any]:
    """Reads a header of the form `[retries, *values]`. Empty if it is missing, or was written before the last retry."""
    value = headers.get(name)
    return value[1:] if isinstance(value, list) and value[:1] == [headers.get('retries') or 0] else []


def count_in(headers: Mapping[str, Any], name: str) -> int | None:
    return next(iter(values_in(headers, name)), None)


def deaths_in(headers: Mapping[str, Any]) -> int:
    deliveries, deaths = count_in(headers, shared.DELIVERIES_HEADER) or 0, count_in(headers, shared.DEATHS_HEADER)
    # Deliveries beyond the deaths were counted by an older release, which treated each as a death.
    return deliveries if deaths is None else deaths + max(0, deliveries - max(1, deaths))


def marks_of_loss(headers: Mapping[str, Any], death: str, suspects: int, killed: str | None) -> dict[str, Any]:
    """The headers that `markLost` of `core/celery/headers/redelivery.ts` writes. `killed`: if the task ran alone."""
    retries, deaths = headers.get('retries') or 0, deaths_in(headers) + bool(killed)
    marks = {
        'redelivered': True,
        shared.DELIVERIES_HEADER: [retries, max(1, deaths)],
        shared.DEATHS_HEADER: [retries, deaths],
        shared.SUSPECT_HEADER: [retries, death, max(1, suspects // shared.SUSPECT_GROUPS)],
    }
    earlier = values_in(headers, shared.LOST_WITH_HEADER)
    workers = [*earlier, killed] if killed else earlier
    return {**marks, shared.LOST_WITH_HEADER: [retries, *workers[-shared.MAX_DEATHS :]]}


def why_not_run(headers: Mapping[str, Any]) -> Exception | None:
    """The error with which a task fails instead of running again. TypeScript workers use `lossesOf` for this."""
    deliveries = count_in(headers, shared.DELIVERIES_HEADER)
    was_cut_off = headers.get('redelivered') if deliveries is None else deliveries > 0
    if was_cut_off and shared.ON_LOST_HEADER in headers:
        lost: Exception = WorkerLostError('the worker that had it before was lost, and retry.onLost is Fail')
        return lost
    deaths = deaths_in(headers)
    escalates_after = headers.get(shared.MAX_DEATHS_HEADER)
    if deaths < (escalates_after or shared.MAX_DEATHS):
        return None
    workers = 'a worker' if deaths == 1 else f'{deaths} workers'
    then = 'it is tried again in the queue of retry.escalateTo' if escalates_after else 'it is not run again'
    return PoisonMessage(f'{workers} died while they ran this task and no other; {then}')
