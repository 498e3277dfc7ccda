import json
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from arpeggio_launcher.large_values.object_store import ObjectStore, failure_of
from arpeggio_launcher.large_values.store import StoreRefused
from arpeggio_launcher.large_values.temporary_keys import TemporaryKeys, advice_for_issuer

CASES = json.loads((Path(__file__).parents[2] / 'test/unit/connection/aws-cases.json').read_text())


@pytest.mark.parametrize(('region', 'domain'), CASES['domains'].items())
def test_s3_and_sts_endpoints_use_the_domain_of_their_region(tmp_path, region, domain):
    store = ObjectStore(urlsplit(f's3://bucket?region={region}'), None)
    assert store._server.geturl() == f'https://s3.{region}.{domain}'
    token = tmp_path / 'token'
    token.write_text('token')
    keys = TemporaryKeys({'AWS_ROLE_ARN': 'role', 'AWS_WEB_IDENTITY_TOKEN_FILE': str(token), 'AWS_REGION': region})
    assert keys._request().full_url == f'https://sts.{region}.{domain}'


@pytest.mark.parametrize(('status', 'code', 'is_refusal', 'advice'), CASES['storeErrors'])
def test_an_s3_error_is_reported_with_advice_that_fits_its_error_code(status, code, is_refusal, advice):
    failure = failure_of('store', status, f'<Code>{code}</Code>'.encode())
    assert isinstance(failure, StoreRefused) == is_refusal
    assert advice in str(failure).split(f'responded with {code}: ')[1]


@pytest.mark.parametrize(('status', 'code', 'advice'), CASES['issuerErrors'])
def test_a_failed_request_for_temporary_aws_credentials_gets_advice_that_fits_its_error_code(status, code, advice):
    assert advice in advice_for_issuer(status, code)
