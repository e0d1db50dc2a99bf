#!/usr/bin/env python3
"""tools/doc_tables.py: the output for each kind of source, and the errors for bad input."""

import tempfile
import unittest
from pathlib import Path

import doc_tables

ROOT = Path(__file__).resolve().parent.parent.parent
METRICS = """
constexpr CounterRow counter_table[] = {
    // --- Probes
    //
    // Each is
    // one.

    {Counter::probes, "probes", "times", "probes started"},
    // A bad link; see
    // `x`.
    {Counter::lost, "lost", "times",
     "probes that were "
     "lost"},
    {Counter::late, "late", "turns", "late ones"},

    // --- Drops

    {Counter::crc, "crc", "drops", "dropped: damaged"},
    {Counter::label, "label", "drops", "dropped: of others"},
};
constexpr GaugeRow gauge_table[] = {
    // --- Gauges

    {&Stats::health, "health", "", "health"},
};
"""
FACTS = """
    // info: by (a name. Any), who. It failed.
    died = 1,
    // error. It ended (`with_watch_connections`).
    ended = 2,
"""
LIMITS = """
// --- Packet overhead

// bytes: a constant in an unlisted section.
inline constexpr std::size_t one = 1;

// --- Names

// bytes: an unlisted constant.
inline constexpr std::size_t packet_bytes = 20;
// bytes: of a name. If exceeded:
// `too_large`.
inline constexpr std::size_t name_max = one << packet_bytes;
// : twice that. It fits.
inline constexpr std::uint32_t twice = 0x1'0u - 2 * name_max
                                       + 2 * name_max;
static_assert(name_max < twice);
"""


class Tables(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name)
        self.write(doc_tables.METRICS, METRICS)
        self.write(doc_tables.FACTS, FACTS)
        self.write(doc_tables.LIMITS, LIMITS)

    def write(self, path, text):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text, encoding="utf-8")

    def expect(self, name, *lines):
        self.assertEqual("\n".join(lines) + "\n", doc_tables.generate(name, self.root))

    def expect_error(self, name, path, text, what):
        self.write(path, text)
        with self.assertRaisesRegex(doc_tables.Trouble, what):
            doc_tables.generate(name, self.root)

    def test_counters(self):
        self.expect("counters", "### Probes", "", "Each is one.", "",
                    "| counter | description | notes |", "| --- | --- | --- |",
                    "| `probes` | probes started | |",
                    "| `lost` | probes that were lost | A bad link; see `x` |",
                    "| `late` | late ones | |", "", "### Drops", "",
                    "| counter | description |", "| --- | --- |", "| `crc` | damaged |",
                    "| `label` | of others |")
        self.expect_error("counters", doc_tables.METRICS, METRICS.replace('"late",', '"lat",'),
                          "late: not")

    def test_gauges(self):
        self.expect("gauges", "| gauge | description |", "| --- | --- |", "| `health` | health |")
        self.expect_error("gauges", doc_tables.METRICS, "", "nothing matches")

    def test_facts(self):
        self.expect("facts", "| record | level | fields | description |",
                    "| --- | --- | --- | --- |",
                    "| `died` | info | by (a name. Any), who | It failed |",
                    "| `ended` | error | | It ended (`watch_connections`) |")
        self.expect_error("facts", doc_tables.FACTS, FACTS + "    more = 3,\n",
                          "more: the comment above")

    def test_limits(self):
        self.expect("limits", "## Names", "", "| limit | value | applies to | if exceeded |",
                    "| --- | --- | --- | --- |", "| `name_max` | 1 MiB | of a name | `too_large` |",
                    "| `twice` | 16 | twice that. It fits | |")
        self.expect_error("limits", doc_tables.LIMITS, LIMITS.replace("0x1'0u", "size()"),
                          "value of")
        self.expect_error("limits", doc_tables.LIMITS, LIMITS.replace("// bytes:", "//"),
                          "name_max: the")

    def test_unlisted_limits_exist(self):
        text = (ROOT / doc_tables.LIMITS).read_text(encoding="utf-8")
        found = doc_tables.sections(text, doc_tables.LIMIT)
        names = {item.name for section in found for item in section.items}
        self.assertEqual(set(), doc_tables.UNLISTED - names - {each.title for each in found})

    def test_pages(self):
        text = "# A\n<!-- table {} by x -->\nold\n<!-- end of table -->\nkept\n"
        for page in doc_tables.PAGES:
            self.write(page, text.format("gauges"))
        self.assertEqual(set(doc_tables.PAGES), set(doc_tables.outdated(self.root)))
        for page, new in doc_tables.outdated(self.root).items():
            self.assertNotIn("old", new)
            self.assertTrue(new.startswith("# A\n<!-- table gauges by x -->\n\n| gauge"))
            self.assertTrue(new.endswith("\n<!-- end of table -->\nkept\n"))
            self.write(page, new)
        self.assertEqual({}, doc_tables.outdated(self.root))
        self.write(doc_tables.PAGES[0], "no table\n")
        with self.assertRaisesRegex(doc_tables.Trouble, "no line"):
            doc_tables.outdated(self.root)


if __name__ == "__main__":
    unittest.main()
