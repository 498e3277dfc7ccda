import pytest
from django.contrib.auth.models import Group


@pytest.mark.django_db
@pytest.mark.parametrize('name', ['first', 'second'])
def test_the_pytest_fixture_runs_tasks_in_the_django_database_transaction_of_the_test(arpeggio, name):
    Group.objects.create(name='old')
    run = arpeggio.run({'task': 'site_of_django.tasks.rename', 'args': ['old', name]}, 'site_of_django')
    assert (run.result, len(run.calls), Group.objects.get().name) == (1, 1, name)
    run.clock.advance('2m')
    assert run.calls[-1].result == 1
