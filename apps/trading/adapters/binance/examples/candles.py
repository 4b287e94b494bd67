#!/usr/bin/env python3
"""Draws a market's candles in the terminal. It needs Python alone.

    python3 candles.py BTCUSD 1m
    LOCKSTEP_URL=http://127.0.0.1:8080 python3 candles.py ETHUSD 1h
"""

import json
import os
import sys
import urllib.parse
import urllib.request

URL = os.environ.get("LOCKSTEP_URL", "http://127.0.0.1:8080")
ROWS = 16


def read_candles(symbol, interval, limit):
    query = urllib.parse.urlencode({"symbol": symbol, "interval": interval, "limit": limit})
    with urllib.request.urlopen(f"{URL}/api/v3/klines?{query}") as answer:
        return [tuple(float(price) for price in candle[1:5]) for candle in json.load(answer)]


def draw(candles):
    highest = max(high for _, high, _, _ in candles)
    lowest = min(low for _, _, low, _ in candles)
    step = (highest - lowest) / ROWS or 1

    def cell(candle, price):
        opened, high, low, closed = candle
        if min(opened, closed) <= price + step and price <= max(opened, closed):
            return "█" if closed >= opened else "░"
        return "│" if low <= price + step and price <= high else " "

    for row in reversed(range(ROWS)):
        price = lowest + row * step
        print(f"{price:12.2f} " + "".join(cell(candle, price) for candle in candles))


def main():
    symbol = sys.argv[1] if len(sys.argv) > 1 else "BTCUSD"
    interval = sys.argv[2] if len(sys.argv) > 2 else "1m"
    candles = read_candles(symbol, interval, 60)
    if not candles:
        sys.exit(f"{symbol} has not traded yet")
    draw(candles)
    print(f"{symbol}, {interval}, last {candles[-1][3]:.2f}: █ up, ░ down")


main()
