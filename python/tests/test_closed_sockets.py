import socket

from kombu.utils.eventio import READ, _select

from arpeggio_launcher.on_redis.closed_sockets import poll_open_sockets, remember_socket


def polled_descriptors(poller):
    return poll_open_sockets(lambda each, timeout: set(each._rfd), poller, 0)


def test_the_event_loop_does_not_poll_a_closed_socket_whose_file_descriptor_another_socket_has_reused():
    poller = _select()
    with socket.socket() as kept, socket.socket() as closed:
        remember_socket(_select.register, poller, kept, READ)
        fileno = remember_socket(_select.register, poller, closed, READ)
        closed.close()
        with socket.socket() as unrelated:
            assert unrelated.fileno() == fileno
            assert polled_descriptors(poller) == {kept.fileno()}


def test_the_event_loop_polls_the_file_descriptor_of_a_closed_socket_once_it_is_registered_again():
    poller = _select()
    with socket.socket() as closed:
        fileno = remember_socket(_select.register, poller, closed, READ)
    remember_socket(_select.register, poller, fileno, READ)
    assert polled_descriptors(poller) == {fileno}
