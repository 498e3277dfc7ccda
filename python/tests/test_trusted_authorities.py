import os
from pathlib import Path

from arpeggio_launcher.connections.certificate_rules import TrustedAuthorities


def test_the_ca_bundle_has_the_public_cas_and_the_latest_ca_from_the_secret(tmp_path, monkeypatch):
    public, own = tmp_path / 'public.crt', tmp_path / 'ca.crt'
    public.write_text('public')
    monkeypatch.setenv('SSL_CERT_FILE', str(public))
    monkeypatch.setattr('tempfile.tempdir', str(tmp_path))
    authorities = TrustedAuthorities(str(own))
    for text in ('old', 'new'):
        own.write_text(text)
        assert Path(os.fspath(authorities)).read_text() == f'public\n{text}'
