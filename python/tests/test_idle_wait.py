from unittest.mock import Mock

from arpeggio_launcher.on_redis.idle_wait import IdleWait


def watched_after(*replies):
    watch = Mock()
    wait = IdleWait(watch, 'p:', ['', ':3', ':6'], ':3')
    for facts in replies:
        wait.on_reply(facts, {})
    wait.block(['a'])
    return watch.watch.call_args[0][0], [key for key in sorted(wait.keys_to_poll(['a'])) if 'used' in key]


def test_an_idle_worker_blocks_on_the_redis_list_of_the_default_priority_and_polls_for_use_of_other_priorities():
    assert watched_after({'isIdle': True}) == (['p:a:3'], ['p:arp:used:a', 'p:arp:used:a:6'])


def test_a_worker_keeps_blocking_on_the_list_of_a_priority_until_redis_no_longer_reports_it_as_in_use():
    assert watched_after({'inUse': ['a:6']}, {}) == (['p:a:3', 'p:a:6'], ['p:arp:used:a'])
    assert watched_after({'inUse': ['a:6']}, {'isIdle': True})[0] == ['p:a:3']


def test_an_idle_worker_on_standby_blocks_on_a_standby_list_instead_of_its_queues_until_it_gets_a_message():
    standby = {'isIdle': True, 'standby': 'p:standby'}
    assert watched_after(standby) == (['p:standby'], [])
    assert watched_after(standby, {})[0] == ['p:a:3']
