from tasks import app, extract_features


def damaged(*bad):
    """A stand-in for extract_features, which cannot read these files."""
    real = extract_features.run

    def stand_in(files):
        if set(files) & set(bad):
            raise ValueError('a file is damaged')
        return real(files)

    return {'extract_features': stand_in}


def test_the_pipeline_makes_a_good_model(arpeggio):
    run = arpeggio.run('workflow.yaml', app)
    assert run.state == 'Succeeded'
    assert run.result['rows'] == 47
    assert run.result['beatsBaseline']
    assert run.calls_of('train_model')[0].kwargs == {'epochs': 300}


def test_two_damaged_batches_of_a_city_fail_the_pipeline(arpeggio):
    run = arpeggio.run('workflow.yaml', app, tasks=damaged(0, 2))
    assert run.state == 'Failed'
    assert run.failures[0].type == 'TooManyFailures'
    assert run.calls_of('train_model') == []


def test_the_pipeline_waits_for_a_two_hour_training(arpeggio):
    run = arpeggio.start('workflow.yaml', app, durations={'train_model': '2h'})
    run.clock.advance('1h59m')
    assert run.state_of('spec.chain[3].group[0]') == 'Active'
    run.clock.advance('2m')
    assert run.state == 'Succeeded'
