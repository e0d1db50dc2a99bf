// The definitions for cli_fwd.h, for code that declares or parses the command's options.
#pragma once

#include <CLI/CLI.hpp>
