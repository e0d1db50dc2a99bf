"""Two members join, using the system Python and the library in the build tree. Unlike the
pytest tests, it needs nothing from PyPI.
"""

import asyncio

import gossipod


async def main() -> None:
    async with gossipod.Node("anna", port=0) as anna:
        async with gossipod.Node("bert", port=0, seeds=[anna.address]) as bert:
            await bert.send_reliable("anna", b"hello")
            async for event in anna.events():
                if isinstance(event, gossipod.Message):
                    assert event.data == b"hello"
                    break
        assert list(anna.members()) == ["anna"]
    print("anna and bert have met")


asyncio.run(asyncio.wait_for(main(), 30))
