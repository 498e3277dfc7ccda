"""Fetches and caches temporary AWS credentials for the pod's identity, from STS or the container credentials endpoint.

`object_store.py` signs its requests with them. `io/values/s3/temporary-credentials.ts` does the same.
"""

from __future__ import annotations

import re
import time
from datetime import datetime
from typing import Mapping, NamedTuple
from urllib.error import HTTPError
from urllib.parse import urlencode, urlsplit
from urllib.request import ProxyHandler, Request, build_opener

from ..shared_with_operator import AWS_DOMAINS, ISSUER_WAYS_OUT, NO_IDENTITY, RENEW_KEYS_BEFORE_MS, USUAL_AWS_DOMAIN
from .store import StoreRefused

TIMEOUT_SECONDS = 10


class Keys(NamedTuple):
    access_key: str
    secret_key: str
    session_token: str = ''
    expires_at: float = 0


class TemporaryKeys:
    def __init__(self, env: Mapping[str, str]) -> None:
        self._env = env
        self._known = Keys('', '')

    def now(self) -> Keys:
        if self._known.expires_at - time.time() > RENEW_KEYS_BEFORE_MS / 1000:
            return self._known
        try:
            self._known = _fetch(self._request())
        except OSError:
            if self._known.expires_at <= time.time():  # The old keys outlast a short failure of their issuer.
                raise
        return self._known

    def _request(self) -> Request:
        """A node's metadata service is never asked: its role is not the pod's."""
        env = self._env
        if env.get('AWS_ROLE_ARN') and env.get('AWS_WEB_IDENTITY_TOKEN_FILE'):
            region = env.get('AWS_REGION') or env.get('AWS_DEFAULT_REGION') or 'us-east-1'
            call = {
                'Action': 'AssumeRoleWithWebIdentity',
                'Version': '2011-06-15',
                'RoleArn': env['AWS_ROLE_ARN'],
                'RoleSessionName': env.get('AWS_ROLE_SESSION_NAME') or 'arpeggio',
                'WebIdentityToken': _text_of(env['AWS_WEB_IDENTITY_TOKEN_FILE']),
            }
            return Request(env.get('AWS_ENDPOINT_URL_STS') or aws_url_of('sts', region), urlencode(call).encode())
        if not env.get('AWS_CONTAINER_CREDENTIALS_FULL_URI'):
            raise StoreRefused(NO_IDENTITY)
        token_file = env.get('AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE')
        token = _text_of(token_file) if token_file else env.get('AWS_CONTAINER_AUTHORIZATION_TOKEN')
        return Request(env['AWS_CONTAINER_CREDENTIALS_FULL_URI'], headers={'Authorization': token} if token else {})


def aws_url_of(service: str, region: str) -> str:
    """The endpoint of a service in a region, as `core/connection/aws-hosts.ts` builds it."""
    domain = next((each for start, each in AWS_DOMAINS.items() if region.startswith(start)), USUAL_AWS_DOMAIN)
    return f'https://{service}.{region}.{domain}'


def _text_of(path: str) -> str:
    """The kubelet replaces the token in its file every few hours."""
    with open(path, encoding='utf-8') as file:
        return file.read().strip()


def _fetch(request: Request) -> Keys:
    why = f"{urlsplit(request.full_url).netloc} returned no AWS credentials for this pod's identity"
    try:
        # As for the store itself, no proxy is used. The endpoint of a container is on its own node.
        with build_opener(ProxyHandler({})).open(request, timeout=TIMEOUT_SECONDS) as response:
            text = response.read().decode()
    except HTTPError as error:
        code = _field(error.read().decode(errors='replace'), 'Code')
        advice = advice_for_issuer(error.code, code)
        raise OSError(f'{why}: it responded with {code or error.code}; {advice}') from None
    except OSError as error:
        raise OSError(f'{why}: {error}') from None
    found = [_field(text, name) for name in ('AccessKeyId', 'SecretAccessKey', '(?:Session)?Token', 'Expiration')]
    try:
        expires_at = datetime.strptime(re.sub(r'\.\d+', '', found[3]), '%Y-%m-%dT%H:%M:%S%z').timestamp()
    except ValueError:
        expires_at = 0
    if not (all(found) and expires_at):
        raise OSError(f'{why}: the response contains no credentials')
    return Keys(found[0], found[1], found[2], expires_at)


def advice_for_issuer(status: int, code: str) -> str:
    return ISSUER_WAYS_OUT.get(code) or ISSUER_WAYS_OUT['busy' if status >= 500 or status == 429 else 'other']


def _field(text: str, name: str) -> str:
    """The token service answers in XML, and the endpoint of a container in JSON."""
    found = re.search(f'(?:<{name}>|"{name}"\\s*:\\s*")([^<"]+)', text, re.IGNORECASE)
    return found[1].replace('\\/', '/') if found else ''
