"""Connects to the broker and the result store, also through outages, failovers and credential rotation."""
