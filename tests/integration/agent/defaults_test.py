"""defaults_test.py [PART OF A NAME]: the agent's defaults are safe, and lose nothing."""

import sys

from admission_cases import Admission
from result_cases import Results
from rotation_cases import AbsentMembers, KeysOnTheHost, StoredKeys
from stored_tag_cases import StoredTags
from support.runner import run

if __name__ == "__main__":
    sys.exit(run([AbsentMembers, StoredKeys, KeysOnTheHost, StoredTags, Admission, Results], 8,
                 *sys.argv[1:]))
