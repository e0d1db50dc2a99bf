"""Every output format escapes names and tags as untrusted text."""

import json

from support.http_agent import HttpCase
from support.http_wire import strict_json
from support.stand_ins import metadata
from target_cases import META

ODD = [b'q"\\', b"a\n\nevent: dead\r", b"a\0b", b"<script>", "\u202eé🌍".encode(), b"\x1b[2J",
       b"a\xffb\xc3", b"a/b?c#d%41+ &", b"n" * 255]
FULL = {"v": "x" * 505}


def shown(text):
    return text.decode(errors="replace")


class OddText(HttpCase):
    def setUp(self):
        self.a = self.agent("a", "-sd-port=1", "-sd-file=t.json")
        self.stream = self.enterContext(self.a.events())
        self.others = self.stand_ins(self.a, {text: {"v": text} for text in ODD})

    def test_members_and_events(self):
        wanted = {shown(text): {"v": shown(text)} for text in ODD}
        streamed = [self.stream.next_of("join").data["member"] for _ in ODD]
        for members in (streamed, self.a.get("/v1/members")["members"]):
            self.assertEqual({each["name"]: each["tags"] for each in members
                              if each["name"] != "a"}, wanted)
        for text in ODD:
            self.others.user_event(text, text)
            is_text = shown(text).encode() == text
            payload = {"payload": shown(text)} if is_text else {"payload_hex": text.hex()}
            self.assert_has(self.stream.next_of("user").data, name=shown(text), **payload)
        self.assertEqual(self.a.call("GET", "/v1/members/%22%0A%00%FF").outcome(),
                         "404 unknown_member")

    def test_odd_metadata(self):
        self.assertEqual(len(metadata(FULL)), 512)
        self.others.join({"full": FULL, "torn": b"\xff\x85\xa1",
                          "keys": {b'"\n': "1", b"\xfe": "2", b"\xff": "2"}})
        self.assert_has(self.a.get("/v1/members/full"), tags=FULL)
        self.assert_has(self.a.get("/v1/members/torn"), meta_hex="ff85a1")
        self.assert_has(self.a.get("/v1/members/keys"), tags={'"\n': "1", "\ufffd": "2"})

    def test_targets(self):
        groups = self.a.get("/sd/prometheus")
        self.assertEqual(
            {group["labels"][META + "name"]: group["labels"].get(META + "tag_v")
             for group in groups}, {"a": None} | {shown(text): shown(text) for text in ODD})
        path = self.a.folder / "t.json"
        self.wait_for_equal(lambda: path.exists() and strict_json(path.read_bytes()), groups)

    def test_commands_escape_terminal_control_characters(self):
        for text in ODD:
            self.others.join({"b": {}})
            self.assertEqual(self.others.fail("b", by=text)["by"], shown(text))
        history = json.loads(self.a.ask("explain", "-format=json", "b").stdout)["history"]
        self.assertEqual([step["by"] for step in history if step["kind"] == "dead"],
                         list(map(shown, ODD)))
        names = [shown(ODD[number]) for number in (1, 3, 4, 5)]
        for words in (["explain", "b"], ["reach", "a", *names]):
            text = self.a.ask(*words, check=False).stdout
            self.assertIn("<script>", text)
            self.assertNotRegex(text, "[\0\x1b\u202e]|\nevent")
