import pytest

from arpeggio_launcher.connections.certificate_rules import describe_refusal


@pytest.mark.parametrize(
    ('reason', 'remedy'),
    [
        ('unable to get local issuer certificate', 'put its CA certificate in the key ca.crt'),
        ('Missing Authority Key Identifier', 'put its CA certificate in the key ca.crt'),
        ('certificate has expired', 'renew the certificate'),
        ('certificate is not yet valid', 'correct the clock'),
        ('EE certificate key too weak', 'give the server a certificate whose chain has stronger keys'),
        ('unsuitable certificate purpose', 'give the server a certificate whose extended key usage'),
        ("Hostname mismatch, certificate is not valid for 'a'", 'rename, or give the server a certificate for a'),
    ],
)
def test_a_failed_tls_certificate_check_is_reported_with_advice_that_fits_the_reason(reason, remedy):
    error = OSError(f'[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: {reason} (_ssl.c:1000)')
    assert describe_refusal(error, 'Redis', 'rename').startswith(
        f'the certificate of Redis is refused ({reason}): {remedy}'
    )
