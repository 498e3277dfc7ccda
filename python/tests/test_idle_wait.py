from unittest.mock import Mock

from arpeggio_launcher.on_redis.idle_wait import IdleWait


def watched_after(*replies):
    watch = Mock()
    wait = IdleWait(watch, 'p:', ['', ':3', ':6'], ':3')
    for facts in replies:
        wait.on_reply(facts, {})
    wait.block(['a'])
    return watch.watch.call_args[0][0], [key for key in sorted(wait.keys_to_poll(['a'])) if 'used' in key]


def test_a_worker_blocks_on_the_default_priority_and_polls_whether_others_are_in_use():
    assert watched_after({'isIdle': True}) == (['p:a:3'], ['p:arp:used:a', 'p:arp:used:a:6'])


def test_a_list_stays_in_use_until_an_idle_reply_omits_it():
    assert watched_after({'inUse': ['a:6']}, {}) == (['p:a:3', 'p:a:6'], ['p:arp:used:a'])
    assert watched_after({'inUse': ['a:6']}, {'isIdle': True})[0] == ['p:a:3']


def test_a_worker_on_standby_blocks_only_on_the_standby_list_until_it_gets_a_message():
    standby = {'isIdle': True, 'standby': 'p:standby'}
    assert watched_after(standby) == (['p:standby'], [])
    assert watched_after(standby, {})[0] == ['p:a:3']
