"""The parts of bench/run.py and bench/regress.py. bench/README.md lists them."""
