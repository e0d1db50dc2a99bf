"""Compares output with a pattern that tolerates added fields."""

NUMBER = (int, float)


def mismatches(value, pattern, path):
    if isinstance(pattern, dict) and isinstance(value, dict):
        for key, item in pattern.items():
            if key in value:
                yield from mismatches(value[key], item, f"{path}.{key}")
            else:
                yield f"{path}.{key} is missing"
    elif isinstance(pattern, list) and isinstance(value, list) and len(pattern) == len(value):
        for index, item in enumerate(pattern):
            yield from mismatches(value[index], item, f"{path}[{index}]")
    elif isinstance(pattern, tuple):
        if all(any(mismatches(value, item, path)) for item in pattern):
            yield f"{path} is {value!r}, expected one of {pattern!r}"
    elif type(value) is not pattern and (type(value), value) != (type(pattern), pattern):
        yield f"{path} is {value!r}, expected {pattern!r}"


def expect(value, pattern):
    """A dict matches a superset, a list item by item, a type its instances, and a tuple any of its
    items. Anything else must be equal.
    """
    found = list(mismatches(value, pattern, "value"))
    assert not found, "\n".join([*found, f"in {value!r:.2000}"])
