"""What the Python tests share. The folder `tests` must be on PYTHONPATH; ctest sets it."""
