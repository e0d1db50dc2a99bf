"""The harness does not disturb the processes that it observes."""

import contextlib
import sys
import unittest

from support.harness import Process

LINES = 50_000
WRITER = f"import os\nfor number in range({LINES}): os.write(2, b'%d\\n' % number)"


class ProcessLog(unittest.TestCase):
    def test_reading_the_log_while_it_is_written_loses_no_line(self):
        with contextlib.closing(Process([sys.executable, "-c", WRITER], "writer")) as writer:
            while writer.running():
                writer.stderr()
            expected = [str(number) for number in range(LINES)]
            self.assertTrue(writer.stderr().splitlines() == expected, "lines were overwritten")


if __name__ == "__main__":
    unittest.main()
