"""Builds the endpoint URL of an AWS service in a region, as `core/connection/aws-hosts.ts` does."""

from ..shared_with_operator import AWS_DOMAINS, USUAL_AWS_DOMAIN


def aws_url_of(service: str, region: str) -> str:
    domain = next((each for start, each in AWS_DOMAINS.items() if region.startswith(start)), USUAL_AWS_DOMAIN)
    return f'https://{service}.{region}.{domain}'
