"""Stands in for certifi under `lockstep run`. ccxt and others trust only certifi's CAs, whatever the environment says."""
import os
import sys

__version__ = "9999.1.1"


def where():
    return os.path.normpath(os.path.join(os.path.dirname(__file__), "..", "..", "ca.pem"))


def contents():
    with open(where()) as pem:
        return pem.read()


core = sys.modules[__name__ + ".core"] = sys.modules[__name__]
