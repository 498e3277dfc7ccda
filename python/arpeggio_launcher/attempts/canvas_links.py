"""Reads a task's place in a native canvas from its message, so that the data API can show the whole job.

It takes only task names and ids, never arguments. The format is that of `core/tasks/attempts/jobs/canvas-links.ts`, and
`core/tasks/attempts/jobs/message-links.ts` reads messages that no worker has taken yet in the same way.
"""

from __future__ import annotations

from typing import Any

from ..shared_with_operator import MAX_OUTLINE_GROUPS, MAX_OUTLINE_LIST, MAX_OUTLINE_STEPS


def add_canvas_links(event: dict[str, Any], headers: Any, embed: Any, is_acked_early: bool) -> None:
    """`embed` is the third part of the message's body."""
    chain, chord = (embed.get('chain'), embed.get('chord')) if isinstance(embed, dict) else (None, None)
    group, parent_id = headers.get('group'), headers.get('parent_id')
    if not (chain or chord or group or parent_id or is_acked_early):
        return
    outliner = _Outliner(group)
    links: dict[str, Any] = {}
    try:
        if chain or chord:
            links['next'] = outliner.outline(outliner.following(chain, chord))
    except Exception:  # A signature can be any object. Celery reports one that it cannot send.
        links['next'] = [1]
    if outliner.groups:
        links['groups'] = outliner.groups[:MAX_OUTLINE_GROUPS]
    if headers.get('root_id') not in (None, headers.get('id'), parent_id):
        links['rootId'] = str(headers['root_id'])
    if is_acked_early:
        links['isAckedEarly'] = True
    if links:
        event['canvas'] = links
    if group and headers.get('group_index') is not None:
        event['groupIndex'] = headers['group_index']


class _Outliner:
    def __init__(self, group: str | None) -> None:
        self.groups = [group] if group else []
        self._remaining = MAX_OUTLINE_STEPS

    def following(self, chain: Any, chord: Any) -> list[Any]:
        """The signatures that follow a task, in order. The last of them may have further ones in its options."""
        signatures: list[Any] = []
        for _ in range(MAX_OUTLINE_STEPS):
            signatures += reversed(chain or ())
            if chord:
                signatures.append(chord)
            options, end = _options_of(signatures[-1]), _options_of(_end_of(signatures[-1]))
            self._add_group(end.get('group_id'))
            chain, chord = options.get('chain'), options.get('chord') or end.get('chord')
            if not (chain or chord):
                break
        return signatures

    def outline(self, signatures: Any) -> list[Any]:
        """Of a long list, the first signatures and the last. A client's result has the id of the last."""
        last = len(signatures) - 1
        steps: list[Any] = []
        while len(steps) < min(last, MAX_OUTLINE_LIST - 1) and self._remaining > 0:
            steps.append(self._step_of(signatures[len(steps)]))
        if len(steps) < last:
            steps.append(last - len(steps))
        if signatures:
            steps.append(self._step_of(signatures[last]))
        return steps

    def _step_of(self, signature: Any) -> Any:
        self._remaining -= 1
        kind, task_id = signature.get('subtask_type'), _options_of(signature).get('task_id')
        if kind == 'chain':
            return {'chain': self.outline(signature['kwargs']['tasks'])}
        if kind == 'group':
            self._add_group(task_id)
            return {'group': self.outline(_members_of(signature))}
        if kind == 'chord':
            parts = signature['kwargs']
            return {'chain': [{'group': self.outline(_members_of(parts['header']))}, self._step_of(parts['body'])]}
        # Celery sends the tasks of `chunks` with new ids.
        return [signature['task'], str(task_id)] if task_id and kind != 'chunks' else 1

    def _add_group(self, group: str | None) -> None:
        if group and group not in self.groups:
            self.groups.append(group)


def _options_of(signature: Any) -> Any:
    return signature.get('options') or {}


def _members_of(group: Any) -> Any:
    """The header of a chord is a group or a list, and so are the tasks of a group."""
    while isinstance(group, dict):
        if group.get('subtask_type') != 'group':
            return [group]
        group = group['kwargs']['tasks']
    return group


def _end_of(signature: Any) -> Any:
    """The innermost signature whose end is the end of this one."""
    while True:
        kind = signature.get('subtask_type')
        if kind == 'chord':
            signature = signature['kwargs']['body']
        elif kind == 'chain' and signature['kwargs']['tasks']:
            signature = signature['kwargs']['tasks'][-1]
        else:
            return signature
