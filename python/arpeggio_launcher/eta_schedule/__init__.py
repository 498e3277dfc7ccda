"""Keeps messages with a future eta in a schedule in Redis, not in worker memory
(`io/brokers/redis/schedule.lua`).
"""
