// The part of Boost 1.74 that gossipod reads before it rejects that version.
#pragma once
#define BOOST_VERSION 107400
