"""defaults_test.py [PART OF A NAME]: an agent with default settings keeps its keys and tags."""

import sys

from admission_cases import Admission
from rotation_cases import AbsentMembers, KeysOnTheHost, StoredKeys
from stored_tag_cases import StoredTags
from support.runner import run

if __name__ == "__main__":
    sys.exit(run([AbsentMembers, StoredKeys, KeysOnTheHost, StoredTags, Admission], 8,
                 *sys.argv[1:]))
